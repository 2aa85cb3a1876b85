/**
 * Membership changes: forwards requests to the leader, and completes them once their outcome is
 * committed. {@code MembershipSubsystem} is the entry.
 *
 * <p>May call {@code calls}, {@code context}, {@code events}, {@code health}, {@code hosting},
 * {@code meters} and {@code peers}.
 */
package io.vertxraft.runtime.membership;
