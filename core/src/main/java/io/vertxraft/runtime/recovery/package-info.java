/**
 * Opens a member's storage before the member exists: checks the log and the snapshots, decides
 * where the replay begins, and owns the directory's metadata. {@code MemberRecovery} is the entry.
 *
 * <p>May call {@code apply}, {@code calls}, {@code command}, {@code context}, {@code events},
 * {@code hosting}, {@code meters} and {@code peers}.
 */
package io.vertxraft.runtime.recovery;
