/**
 * Watches a member's leader, its peers and its process, and runs the periodic checks of all alarms.
 * Every other alarm belongs to the package of its feature. {@code MemberMonitor} is the entry.
 *
 * <p>May call {@code calls}, {@code command}, {@code context}, {@code events}, {@code hosting},
 * {@code meters} and {@code peers}.
 */
package io.vertxraft.runtime.health;
