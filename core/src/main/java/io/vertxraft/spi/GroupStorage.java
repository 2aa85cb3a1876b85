package io.vertxraft.spi;

import io.vertx.core.Future;
import io.vertxraft.protocol.LogEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Log and hard state of one group.
 *
 * <p>All methods are called from the group's context, and all futures complete there. Changes
 * ({@link #write}, {@link #truncatePrefix}, {@link #healed}, {@link #discardDamaged}) take effect,
 * become durable and complete strictly in the order of the calls.
 *
 * <p><b>When a change fails.</b> The first one that fails is final: every later change fails with
 * the same cause, because a failed sync tells nothing about what reached the disk. The failure
 * concerns all groups of the storage, with one exception: {@link StorageException.Kind#DISK_FULL}
 * says that nothing of the change, nor of any later one, was given to the disk. It ends only this
 * handle, whose owner has gone ahead of the disk in memory. Close the group and, once {@link
 * #room()} is no longer low, {@link RaftStorage#open open} it again: it is found as it was before
 * the refused change. No restart is needed. A storage may also let changes wait until there is
 * room, and fail them with {@code DISK_FULL} only if the group is closed meanwhile; {@link #room()}
 * says what they wait for.
 */
public interface GroupStorage {
  /** What was found when the group was opened. */
  RecoveredLog recovered();

  /**
   * Remembers durably with which voters a new group begins, and knows them again ever after.
   *
   * @param voters ids of all voters
   * @return completes when they are remembered, or are those remembered; fails with {@link
   *     StorageException.Kind#WRONG_OWNER} if others are, and changes nothing
   */
  Future<Void> requireVoters(Set<String> voters);

  /**
   * The random number that the storage got when it was created, by which it is told from one that
   * was emptied or belongs to somebody else.
   *
   * @return 0 if it has none: the group then trusts that no disk is ever emptied or put back
   */
  default long incarnation() {
    return 0;
  }

  /**
   * For how long nobody can have used the group, before whoever has opened it: at least since the
   * storage was locked, if it is the first one since then. What an earlier life of the member has
   * promised for a time is as old as that.
   *
   * @return nanoseconds up to now; 0 if that is not known
   */
  default long idleNanos() {
    return 0;
  }

  /** The group that {@link #rememberGroup} was told of; 0 if it was told of none. */
  default long groupIdentity() {
    return 0;
  }

  /**
   * Remembers durably to which group the data belongs: ids and names may be the same in two.
   *
   * @param identity the random number that the group got when it was founded
   */
  default Future<Void> rememberGroup(long identity) {
    return Future.succeededFuture();
  }

  /**
   * Returns the values that {@link #putMetadata} had stored when the group was opened, by key.
   *
   * <p>A member keeps a few numbers there that must outlive a restart: that its group exists, that
   * another group has claimed it, and the length of its lease promise. A storage that keeps none,
   * which is the default, protects against a second bootstrap only until the next restart.
   */
  default Map<String, Long> metadata() {
    return Map.of();
  }

  /**
   * Stores one value of the {@linkplain #metadata() metadata} atomically. It is durable no later
   * than any {@link #write} that is called afterwards.
   *
   * @return completes when the value is durable
   */
  default Future<Void> putMetadata(String key, long value) {
    return Future.succeededFuture();
  }

  /**
   * Writes atomically and durably: after a crash either all of {@code write} is there or none of
   * it.
   *
   * @return completes when the write is synced; a write that does not follow the log is refused
   *     with an {@link IllegalArgumentException}, and changes nothing
   */
  Future<Void> write(StorageWrite write);

  /**
   * Removes the entries before {@code firstIndex}, which a snapshot has replaced. The term of the
   * last one removed is kept as {@link RecoveredLog#prevTerm()}. Does nothing if the log starts
   * there or later already. Room on disk comes back some time after.
   *
   * @param firstIndex where the log starts from now on; at most one beyond its last entry
   * @return completes when the new start is durable; an index beyond the log is refused with an
   *     {@link IllegalArgumentException}, and changes nothing
   */
  Future<Void> truncatePrefix(long firstIndex);

  /**
   * Says that the member has been given all that its {@linkplain RecoveredLog.Health damaged} log
   * had lost. Until this is durable, every opening reports the damage again, however whole the log
   * looks by then. Does nothing for a group that is not damaged.
   *
   * @return completes when the damage is forgotten durably
   */
  Future<Void> healed();

  /**
   * Gives up the whole log, because the snapshot it builds on is lost: it is empty and starts at
   * index 1, term and vote stay, and the group is {@linkplain RecoveredLog.Health damaged} until
   * {@link #healed}.
   *
   * @param detail for people: what was lost, where, and what will help
   * @return completes when that is durable
   */
  Future<Void> discardDamaged(String detail);

  /**
   * The group's snapshots; the same object each time, {@link SnapshotStorage#none()} if the storage
   * keeps none.
   */
  SnapshotStorage snapshots();

  /**
   * Reads durable entries in index order, checksums verified.
   *
   * @param fromIndex first index wanted; must be in the log
   * @param toIndex last index wanted, inclusive; must be in the log and durable
   * @param bytesMax stop before this many encoded bytes are exceeded, but return at least one entry
   * @return a non-empty contiguous run that starts at {@code fromIndex}
   */
  Future<List<LogEntry>> read(long fromIndex, long toIndex, long bytesMax);

  /**
   * Where the member may remember what happened to it; by default nowhere.
   *
   * @return the same object each time
   */
  default EventStore events() {
    return EventStore.NONE;
  }

  /**
   * The room there is, as last seen: the storage looks before it writes, and about once a second
   * while it has nothing to write.
   */
  Room room();

  /**
   * Sets who is told when {@link Room#low()} changes, on the group's context. Also told after a
   * change was refused for want of room, until the group is closed.
   *
   * @param handler replaces an earlier one; must not throw
   */
  void roomHandler(Consumer<Room> handler);

  /** Finishes pending changes and releases the group. Idempotent. */
  Future<Void> close();
}
