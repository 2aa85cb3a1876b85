package io.vertxraft.coordination.impl.format;

/**
 * A behaviour that the voters adopt at the log entry that raises the group's format version, and a
 * client when it learns of that. Until then they behave like the earlier release.
 */
public enum Capability {
  /** The group records each run of a job. Before, a client can only claim a due time. */
  JOB_RUNS(1),

  /** The leaders of elections can be watched, in a map with a reserved name. */
  PUBLISHED_LEADERS(1),

  /**
   * Revisions skip ahead in each term, and the group records the gaps. Before, a client moves the
   * revision beyond those that it has seen, and must poll to detect a restore.
   */
  EPOCHS(1),

  /** The operations that are marked as {@code Op.OfFormat1}. A voter stops at an unknown one. */
  FURTHER_OPERATIONS(1),

  /** The reply to a hello names its sender. */
  NAMED_HELLO(1),

  /** A large map is deleted in slices. Before, one command deletes all of it. */
  SLICED_DELETION(1),

  /** Nodes, consumers, locks and jobs have a reserve beyond the limit of the state. */
  CONTROL_RESERVE(1);

  /** The format version of a group without any of these. */
  public static final int FIRST_FORMAT = 0;

  /** The newest format version. An existing group gets it when its upgrade is finalized. */
  public static final int FORMAT_VERSION = values()[values().length - 1].formatVersion;

  private final int formatVersion;

  Capability(int formatVersion) {
    this.formatVersion = formatVersion;
  }

  /** Returns the format version that has added the capability. */
  public int formatVersion() {
    return formatVersion;
  }

  /** Returns whether a group with this format version has the capability. */
  public boolean isIn(int groupFormat) {
    return groupFormat >= formatVersion;
  }
}
