/**
 * Detects replicas whose state has diverged, isolates them, and repairs them. {@code ReplicaChecks}
 * is the entry.
 *
 * <p>May call {@code apply}, {@code calls}, {@code command}, {@code context}, {@code events},
 * {@code hosting}, {@code meters}, {@code peers} and {@code snapshot}.
 *
 * <p><b>Each member judges its own replica</b> from its peers' status, so a diverged leader does
 * not decide. A replica check is a no-op with a payload, and needs no feature negotiation. Reply
 * checksums cover only the range between two checks, because a newer application may encode
 * replayed replies differently. A diverged member's checksum counts against no other, so isolation
 * cannot spread to the whole group.
 *
 * <p><b>A repair only moves forward.</b> The member stops applying, then requests the source's
 * snapshot through the log. The snapshot is therefore ahead of the replaced state, and log and
 * quorum stay intact. A console repairs only its own member, and only if it has diverged or the
 * request names it, so a wrong URL cannot overwrite a healthy replica.
 *
 * <p>Replies are compared only over equal ranges of the log, which excludes the first check after a
 * member has loaded a snapshot. A member that lags by more than eight checks is not compared for
 * the older ones. With the default interval, the leader also waits 200 times as long as its last
 * state checksum has taken.
 *
 * <p>A member that is repaired gives up the leadership first, and deletes its own older snapshots
 * last.
 */
package io.vertxraft.runtime.divergence;
