package io.vertxraft.app.impl.compat;

/**
 * A behaviour that all members of a group adopt at the same log entry, the one that raises the
 * group's format version. Until then they behave like the earlier release, which may be a member.
 */
public enum ModelCapability {
  /** Calls and timers are numbered apart from events. Before, all share one counter. */
  SEPARATE_COUNTERS(1),

  /** Maps and sets keep their order in writes and replies. Before, those of a write are sorted. */
  ORDERED_VALUES(1),

  /** A JSON state has a checksum. Earlier releases compute another, which cannot be compared. */
  STATE_CHECKSUM(1),

  /** Every snapshot describes its model. Before, a load function may not expect that file. */
  MODEL_FILE(1),

  /** Snapshots of a JSON state have references, for cycles and heavily shared objects. */
  LINKS(2),

  /** The sorted containers of a write arrive sorted. Before, they arrive as linked ones. */
  SORTED_INPUTS(2),

  /** The checksum covers entries and the details of values. */
  DETAILED_CHECKSUM(2),

  /** Snapshots of a JSON state hold null keys. Before, a state that has one cannot be saved. */
  NULL_KEYS(3),

  /** A conversion keeps the containers that it does not write. Before, it empties them. */
  KEPT_CONTAINERS(4);

  /** The newest format version. */
  public static final int FORMAT_VERSION = values()[values().length - 1].formatVersion;

  private final int formatVersion;

  ModelCapability(int formatVersion) {
    this.formatVersion = formatVersion;
  }

  /** Returns whether a group with this format version has the capability. */
  public boolean isIn(int groupFormat) {
    return groupFormat >= formatVersion;
  }

  /** Returns the end of a message about a state that lacks the capability to be saved. */
  public String remedy() {
    return "format version "
        + formatVersion
        + ": upgrade all members, and run raftctl finalize-upgrade, which applies from the next write";
  }

  /** Returns the newest format version, up to that of a group, that lacks the capability. */
  public int withheldFrom(int groupFormat) {
    return Math.min(groupFormat, formatVersion - 1);
  }

  /** Returns whether a group compares checksums, but without details. */
  public static boolean hasPlainChecksum(int groupFormat) {
    return STATE_CHECKSUM.isIn(groupFormat) && !DETAILED_CHECKSUM.isIn(groupFormat);
  }
}
