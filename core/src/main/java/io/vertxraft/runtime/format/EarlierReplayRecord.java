package io.vertxraft.runtime.format;

/**
 * The checksum of replies that 0.0.4 has recorded for its next start. It includes the wording of
 * refusals, so it has a basis of its own, and that release ignores today's records.
 */
public final class EarlierReplayRecord {
  /** Stands in for the position of a difference. */
  public static final String WHERE = "the record of the earlier release does not locate the write";

  private EarlierReplayRecord() {}

  /** Returns whether a replay contradicts such a record; unknown, so false, after a refusal. */
  public static boolean differs(int recorded, long replayedSum, boolean hasRefusal) {
    return !hasRefusal && recorded != Long.hashCode(replayedSum);
  }
}
