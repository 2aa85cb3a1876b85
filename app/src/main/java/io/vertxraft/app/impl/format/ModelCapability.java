package io.vertxraft.app.impl.format;

/**
 * A behaviour that all members of a group adopt at the same log entry, the one that raises the
 * group's format version. The log before that entry replays with the earlier behaviour. Format
 * version 3 has only changed JSON states.
 */
public enum ModelCapability {
  /** Calls and timers are numbered apart from events. Before, all share one counter. */
  SEPARATE_COUNTERS(1),

  /** Maps and sets keep their order in writes and replies. Before, those of a write are sorted. */
  ORDERED_VALUES(1),

  /** Every snapshot describes its model. Before, a load function may not expect that file. */
  MODEL_FILE(1),

  /** The sorted containers of a write arrive sorted. Before, they arrive as linked ones. */
  SORTED_INPUTS(2),

  /** A conversion keeps the containers that it does not write. Before, it empties them. */
  KEPT_CONTAINERS(4),

  /** Every leader records attempts and obeys the keys of tasks. Before, one may do neither. */
  TASK_OPTIONS(5),

  /** Every leader reads exact idempotency keys, and erases replies. Before, one may do neither. */
  EXACT_KEYS(5),

  /** Every member applies freezes, and loads snapshots with layers. Before, one may do neither. */
  LAYERS(5),
  /** Every member discards retained events and cached replies for a purge. Before, one may not. */
  PURGE(5);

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

  /** Returns the end of a message about a group that lacks the capability. */
  public String remedy() {
    return "format version "
        + formatVersion
        + ": upgrade all members, and run raftctl finalize-upgrade, which applies from the next write";
  }

  /** Returns the newest format version, up to that of a group, that lacks the capability. */
  public int withheldFrom(int groupFormat) {
    return Math.min(groupFormat, formatVersion - 1);
  }
}
