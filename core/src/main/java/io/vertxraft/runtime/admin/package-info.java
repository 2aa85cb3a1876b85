/**
 * An operator's calls to a member: leadership transfers, elections, the bootstrap, skipped entries
 * and runtime options, also between peers. {@code AdminSubsystem} is the entry.
 *
 * <p>May call {@code apply}, {@code calls}, {@code command}, {@code context}, {@code events},
 * {@code hosting}, {@code meters} and {@code peers}.
 */
package io.vertxraft.runtime.admin;
