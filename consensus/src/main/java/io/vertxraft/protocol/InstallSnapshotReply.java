package io.vertxraft.protocol;

/**
 * The reply to {@link InstallSnapshot}.
 *
 * @param term the follower's term
 * @param installed whether the follower durably holds all entries up to {@code lastIndex}, in a
 *     snapshot or as committed entries; false while it is fetching
 * @param lastIndex if installed, the last index held; otherwise the last index of the snapshot
 *     being fetched, or 0 if there is none
 * @param bytesDone bytes received
 * @param bytesTotal size of the snapshot; 0 while it is not known
 */
public record InstallSnapshotReply(
    long term, boolean installed, long lastIndex, long bytesDone, long bytesTotal)
    implements Message.AfterDurable {

  /** Returns an acknowledgement that all entries up to {@code lastIndex} are durable. */
  public static InstallSnapshotReply installed(long term, long lastIndex) {
    return new InstallSnapshotReply(term, true, lastIndex, 0, 0);
  }

  /** Returns a progress report. */
  public static InstallSnapshotReply underWay(
      long term, long lastIndex, long bytesDone, long bytesTotal) {
    return new InstallSnapshotReply(term, false, lastIndex, bytesDone, bytesTotal);
  }
}
