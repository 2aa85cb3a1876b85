package io.vertxraft.spi;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * The durable list of the replicas in a storage and of the tombstones of former replicas.
 *
 * <p>All methods that are not thread-safe are called on the context that was given to {@link
 * RaftStorage#catalog}, where all futures complete. The changes of one group take effect in call
 * order. Changes are durable when their future completes, and share their syncs with concurrent
 * ones. A change that does not fit the state of its group fails with an {@link
 * IllegalStateException}, and an invalid id or an oversized record with an {@link
 * IllegalArgumentException}; both change nothing. Other failures are {@link StorageException}s. The
 * catalogue is closed with its storage.
 *
 * <p>Records are opaque to the storage. Neither side modifies an array after passing it on.
 */
public interface GroupCatalog {
  /** The maximum size of the record of a replica, a tombstone or the host. */
  int RECORD_BYTES_MAX = 1 << 20;

  /**
   * A replica that {@link RaftStorage#open} can open.
   *
   * @param incarnation the value of {@link GroupStorage#incarnation()} for this replica
   * @param record the host's record; empty for a group that a plain node has written
   * @param groupIdentity the value of {@link GroupStorage#groupIdentity()} for this replica
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Replica(String groupId, long incarnation, byte[] record, long groupIdentity) {
    /** Creates a replica for which no group identity is stored. */
    public Replica(String groupId, long incarnation, byte[] record) {
      this(groupId, incarnation, record, 0);
    }
  }

  /**
   * The permanent trace of a former replica. A group id has one per buried incarnation.
   *
   * @param incarnation the incarnation of the former replica
   * @param record the record that was given to {@link #bury}
   * @param deleted whether {@link #delete} has completed; if not, the host must call it again
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Tombstone(String groupId, long incarnation, byte[] record, boolean deleted) {}

  /** Returns the replicas at the time the catalogue was opened, ordered by group id. */
  List<Replica> replicas();

  /** Returns the tombstones at the time the catalogue was opened, by group id, oldest first. */
  List<Tombstone> tombstones();

  /** Returns the host's record at the time the catalogue was opened; empty if there was none. */
  byte[] hostRecord();

  /** Returns the store for the host's last-alive mark. By default the mark is discarded. */
  default EventStore events() {
    return EventStore.NONE;
  }

  /** Returns the file that requests the bootstrap of a cluster. By default there is none. */
  default Optional<BootstrapFile> bootstrapFile() {
    return Optional.empty();
  }

  /**
   * Creates an empty replica with a new random incarnation.
   *
   * @return fails if the group has a replica, or if {@link #delete} or {@link #discard} has not
   *     completed for its former one
   */
  Future<Replica> create(String groupId, byte[] record);

  /**
   * Replaces the record of a replica.
   *
   * @return fails if the group has no replica
   */
  Future<Void> update(String groupId, byte[] record);

  /** Replaces the host's record. */
  Future<Void> putHostRecord(byte[] record);

  /**
   * Atomically replaces a replica by a tombstone. A handle that is open works until it is closed.
   * From then on, {@link RaftStorage#open} refuses the group id with {@link
   * StorageException.Kind#WRONG_OWNER} until {@link #create} has made a new replica.
   *
   * @return fails if the group has no replica
   */
  Future<Void> bury(String groupId, byte[] tombstone);

  /**
   * Deletes the log, hard state, snapshots, events and metadata of a buried replica, and marks its
   * tombstone as {@linkplain Tombstone#deleted() deleted}. Has no effect if there is no such data.
   *
   * @return fails if the group has a replica, or if its handle has not finished closing
   */
  Future<Void> delete(String groupId);

  /**
   * Removes a replica that was never started, and leaves no tombstone. Has no effect if the group
   * has no replica.
   *
   * @return fails if the replica is open
   */
  Future<Void> discard(String groupId);

  /**
   * Returns the age of the storage's oldest unfinished write. Thread-safe.
   *
   * @return 0 if there is none; {@link Long#MAX_VALUE} after the storage has failed
   */
  long stalledNanos();

  /** Does what {@link GroupStorage#scrub} does. Fails while a replica is being deleted. */
  default Future<Void> scrub() {
    return Future.failedFuture(new UnsupportedOperationException("its storage cannot purge"));
  }

  /** Returns the free space, as {@link GroupStorage#room()} does. Thread-safe. */
  default Room room() {
    return Room.UNLIMITED;
  }

  /**
   * Returns how many bytes can still be appended while space is {@linkplain Room#low() low}. A host
   * uses them to destroy groups and to move replicas away. Thread-safe.
   */
  default long reserveBytes() {
    return 0;
  }

  /** Returns the size of the volume, as {@link GroupStorage#volumeBytes()} does. Thread-safe. */
  default long volumeBytes() {
    return 0;
  }

  /**
   * Checks the size of a record.
   *
   * @return the record
   * @throws IllegalArgumentException if it is null or larger than {@link #RECORD_BYTES_MAX}
   */
  static byte[] requireRecord(byte[] record) {
    if (record == null || record.length > RECORD_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a catalogue record must have 0 to "
              + RECORD_BYTES_MAX
              + " bytes, but is "
              + (record == null ? "null" : record.length + " bytes long"));
    }
    return record;
  }
}
