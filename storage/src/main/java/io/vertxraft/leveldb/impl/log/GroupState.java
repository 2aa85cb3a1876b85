package io.vertxraft.leveldb.impl.log;

import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.StorageException;

/** The writer's state of a group, open or not. Confined to the writer thread. */
public final class GroupState {
  public final int number;
  public final String groupId;

  /** The meta record after the last committed write. */
  public GroupMeta meta;

  /** The term and vote in the watermark. */
  public WatermarkEntry.Promise promise;

  /** Why the group cannot be opened; null if it can. */
  public StorageException refusal;

  /** The log as recovered at startup; null once the group has been opened. */
  public RecoveredLog found;

  /** The first index for which all preceding runs have been deleted. */
  public long trimmedFor;

  /** The runs deleted since the last compaction, and the bytes that they took in the database. */
  public int deletedRuns;

  public long deletedBytes;

  /**
   * The index before which the database holds no deleted runs. It starts at 0, because a crash may
   * have prevented a compaction.
   */
  public long compactedTo;

  public GroupState(int number, String groupId, GroupMeta meta) {
    this.number = number;
    this.groupId = groupId;
    this.meta = meta;
    this.promise = new WatermarkEntry.Promise(groupId, meta.sequence(), meta.hardState());
    // A log that was never compacted or truncated to nothing has no obsolete runs.
    boolean whole = meta.first() == 1 && (meta.last() > 0 || meta.sequence() == 0);
    this.trimmedFor = whole ? 1 : 0;
  }
}
