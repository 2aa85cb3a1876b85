package io.vertxraft.spi;

import io.vertx.core.Future;
import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.LogEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Stores the log and hard state of one group.
 *
 * <p>All methods are called on the group's context, where all futures complete. Changes ({@link
 * #write}, {@link #truncatePrefix}, {@link #healed}, {@link #discardDamaged}) take effect, become
 * durable and complete strictly in call order.
 *
 * <p><b>Failures.</b> The first failed change is final, and every later change fails with the same
 * cause, because the disk's content is unknown after a failed fsync. The failure affects all groups
 * in the storage.
 *
 * <p>The exception is {@link StorageException.Kind#DISK_FULL}, which guarantees that neither this
 * change nor a later one reached the disk. It invalidates only this handle, whose owner's in-memory
 * state is now ahead of the disk. Close the group and {@link RaftStorage#open reopen} it once
 * {@link #room()} is no longer low; it then has its state from before the rejected change. No
 * process restart is needed. Alternatively, a storage may delay changes until space is available,
 * and fail them with {@code DISK_FULL} only if the group is closed meanwhile; {@link #room()}
 * reports the reason for the delay.
 */
public interface GroupStorage {
  /** The key of the {@linkplain #metadata() metadata} that is 1 in the storage of a witness. */
  String WITNESS = "witness";

  /** Returns the state that was recovered when the group was opened. */
  RecoveredLog recovered();

  /**
   * Persists the initial voters of a new group, or checks them against the persisted ones.
   *
   * @param voters the ids of all initial voters
   * @return completes when the voters are persisted or match. Fails with {@link
   *     StorageException.Kind#WRONG_OWNER} and changes nothing if they differ
   */
  Future<Void> requireVoters(Set<String> voters);

  /**
   * Returns the random id assigned to the storage or to this replica at creation, which
   * distinguishes it from a wiped storage, another node's, or a deleted replica of the same group.
   *
   * @return 0 if there is none; the group then assumes that disks are never wiped or restored
   */
  default long incarnation() {
    return 0;
  }

  /**
   * Returns a lower bound on the time since the group's previous user stopped. For the first
   * opening since the storage was locked, this is at least the time since locking. Timed promises
   * that the member made before its restart, such as lease promises, are at least this old.
   *
   * @return nanoseconds up to now; 0 if unknown
   */
  default long idleNanos() {
    return 0;
  }

  /** Returns the identity stored by {@link #rememberGroup}; 0 if there is none. */
  default long groupIdentity() {
    return 0;
  }

  /**
   * Persists the identity of the group that the data belongs to, because two groups may have the
   * same ids.
   *
   * @param identity the random number assigned to the group at bootstrap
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
   * Returns a mark that was passed to {@link #markCommitted} before the group was opened; the last
   * one if the storage was closed since.
   *
   * <p>The member never discards the entries up to the mark, which protects them from directories
   * that were rolled back. A storage that keeps none, which is the default, protects only the
   * entries of its snapshots across a restart.
   */
  default CommitMark commitMark() {
    return CommitMark.NONE;
  }

  /**
   * Stores the commit mark without an fsync. Called at most once a second, and before {@link
   * #close}. Returns immediately and reports no failure, because an older mark is still true.
   */
  default void markCommitted(CommitMark mark) {}

  /**
   * Writes atomically and durably: after a crash, either all of {@code write} is present or none of
   * it.
   *
   * @return completes after fsync. A write that is not contiguous with the log is rejected with an
   *     {@link IllegalArgumentException} and changes nothing
   */
  Future<Void> write(StorageWrite write);

  /**
   * Compacts the log by deleting the entries before {@code firstIndex}, which a snapshot covers.
   * The term of the last deleted entry is kept as {@link RecoveredLog#prevTerm()}. Has no effect if
   * the log already starts at or after that index. Disk space may be reclaimed later.
   *
   * @param firstIndex the new first index; at most one past the last entry
   * @return completes when the new start is durable. A larger index is rejected with an {@link
   *     IllegalArgumentException} and changes nothing
   */
  Future<Void> truncatePrefix(long firstIndex);

  /**
   * Deletes what remains of the entries and snapshots before an index, including unfinished and
   * corrupt snapshots. The caller has compacted the log beyond that index, and has deleted the
   * earlier snapshots that are listed. Their bytes may stay in shared files until {@link #scrub}.
   *
   * @return false if some of it is still in use, so that the call must be repeated. By default it
   *     fails, because only the storage knows where it keeps copies
   */
  default Future<Boolean> purge(long index) {
    return Future.failedFuture(new UnsupportedOperationException("its storage cannot purge"));
  }

  /**
   * Rewrites or deletes every file of the whole storage that may hold bytes of deleted entries or
   * events, of any group. By default it fails.
   */
  default Future<Void> scrub() {
    return Future.failedFuture(new UnsupportedOperationException("its storage cannot purge"));
  }

  /**
   * Records that the member has recovered every entry that its {@linkplain RecoveredLog.Health
   * corrupt} log had lost. Until this is durable, every opening reports the corruption again, even
   * if the log looks intact. Has no effect on a healthy group.
   *
   * @return completes when the corruption marker is durably cleared
   */
  Future<Void> healed();

  /**
   * Discards the whole log because the snapshot that it continues is lost. The log becomes empty
   * and starts at index 1, term and vote are kept, and the group is marked as {@linkplain
   * RecoveredLog.Health corrupt} until {@link #healed}.
   *
   * @param detail a human-readable description of the loss, its location and the remedy
   * @return completes when the change is durable
   */
  Future<Void> discardDamaged(String detail);

  /**
   * Returns the group's snapshot storage, the same object on every call; {@link
   * SnapshotStorage#none()} if snapshots are unsupported.
   */
  SnapshotStorage snapshots();

  /**
   * Reads durable entries in index order and verifies their checksums.
   *
   * @param fromIndex the first index; must be in the log
   * @param toIndex the last index, inclusive; must be in the log and durable
   * @param bytesMax the maximum encoded size; the first entry is returned even if it is larger
   * @return a non-empty contiguous run that starts at {@code fromIndex}
   */
  Future<List<LogEntry>> read(long fromIndex, long toIndex, long bytesMax);

  /**
   * Returns the store for the member's event history. The default discards all events.
   *
   * @return the same object on every call
   */
  default EventStore events() {
    return EventStore.NONE;
  }

  /** Returns the file that requests a bootstrap. By default there is none. */
  default Optional<BootstrapFile> bootstrapFile() {
    return Optional.empty();
  }

  /**
   * Returns the last measured free space. The storage measures it before writing, and about once a
   * second while idle.
   */
  Room room();

  /**
   * Returns how many more bytes of entries can be stored, even while {@link #room()} is low. A full
   * witness, or a member whose storage has a {@link Room#budget()}, uses them for the entries that
   * elect a leader and replace a member.
   */
  default long reserveBytes() {
    return room().low() ? 0 : room().usableBytes();
  }

  /**
   * Returns the size of the volume on which the state can keep files, or of its quota if that is
   * smaller; {@link Long#MAX_VALUE} if neither is known. It is 0, the default, for a storage
   * without such working files, whose state stays on the heap. Only the library's own storages have
   * them, and a member ignores this size if {@link #snapshots()} is another's or a wrapper.
   */
  default long volumeBytes() {
    return 0;
  }

  /**
   * Sets the handler that is called on the group's context when {@link Room#low()} changes, and
   * when the headroom of the {@link Room#budget()} has shrunk considerably. It is still called
   * after a change was rejected for lack of space, until the group is closed.
   *
   * @param handler replaces the previous handler; must not throw
   */
  void roomHandler(Consumer<Room> handler);

  /**
   * Sets the handler that is called on the group's context once the storage has failed permanently,
   * so that a member learns of it without a write. By default it is never called.
   *
   * @param handler replaces the previous handler; must not throw
   */
  default void failureHandler(Consumer<Throwable> handler) {}

  /** Finishes pending changes and releases the group. Idempotent. */
  Future<Void> close();
}
