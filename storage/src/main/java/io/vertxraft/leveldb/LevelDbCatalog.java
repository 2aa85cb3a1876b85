package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.leveldb.impl.archive.ClusterImport;
import io.vertxraft.leveldb.impl.directory.IdentityFile;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord.State;
import io.vertxraft.spi.BootstrapFile;
import io.vertxraft.spi.EventStore;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.Room;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The catalogue of a {@link LevelDbStorage}. Each change runs on the writer thread. */
final class LevelDbCatalog implements ClusterImport.Catalog {
  private final LevelDbStorage storage;
  private final Executor context;
  private final List<Replica> replicas;
  private final List<Tombstone> tombstones;
  private final byte[] hostRecord;

  /** Creates the catalogue. Call on the writer thread. */
  LevelDbCatalog(LevelDbStorage storage, OpenStorage opened, Executor context) {
    this.storage = storage;
    this.context = context;
    List<ReplicaRecord> records =
        opened.groups().records().stream()
            .sorted(Comparator.comparing(ReplicaRecord::groupId))
            .toList();
    this.replicas =
        records.stream().filter(at -> at.state() == State.LIVE).map(at -> replica(at)).toList();
    this.tombstones =
        records.stream().filter(at -> at.state().isTombstone()).map(at -> tombstone(at)).toList();
    this.hostRecord = opened.directory().catalog().hostRecord();
  }

  private static Replica replica(ReplicaRecord record) {
    return new Replica(
        record.groupId(), record.incarnation(), record.record(), record.groupIdentity());
  }

  private static Tombstone tombstone(ReplicaRecord record) {
    return new Tombstone(
        record.groupId(), record.incarnation(), record.record(), record.state() == State.DELETED);
  }

  @Override
  public List<Replica> replicas() {
    return replicas;
  }

  @Override
  public List<Tombstone> tombstones() {
    return tombstones;
  }

  @Override
  public byte[] hostRecord() {
    return hostRecord;
  }

  @Override
  public EventStore events() {
    // Group numbers start at 1.
    return storage.events().of(0, context);
  }

  @Override
  public Optional<BootstrapFile> bootstrapFile() {
    return Optional.of(storage.bootstrapFile(context));
  }

  @Override
  public Future<Replica> create(String groupId, byte[] record) {
    return create(groupId, record, IdentityFile.draw());
  }

  @Override
  public Future<Replica> create(String groupId, byte[] record, long incarnation) {
    return storage.change(
        null,
        context,
        opened ->
            replica(
                opened
                    .groups()
                    .create(id(groupId), GroupCatalog.requireRecord(record), incarnation)));
  }

  @Override
  public Future<Void> update(String groupId, byte[] record) {
    return change(groupId, State.LIVE, record);
  }

  @Override
  public Future<Void> bury(String groupId, byte[] tombstone) {
    return change(groupId, State.BURIED, tombstone);
  }

  private Future<Void> change(String groupId, State state, byte[] record) {
    return storage.change(
        null,
        context,
        opened -> {
          opened.groups().change(id(groupId), state, GroupCatalog.requireRecord(record));
          return null;
        });
  }

  @Override
  public Future<Void> putHostRecord(byte[] record) {
    return storage.change(
        null,
        context,
        opened -> {
          opened.directory().catalog().putHostRecord(GroupCatalog.requireRecord(record));
          return null;
        });
  }

  @Override
  public Future<Void> delete(String groupId) {
    return storage
        .deletions()
        .run(
            context,
            opened -> {
              ReplicaRecord record = opened.groups().find(closed(groupId));
              if (record != null && record.state() == State.LIVE) {
                throw new IllegalStateException(
                    format("group '%s' has a replica: bury it first", groupId));
              }
              return record;
            });
  }

  @Override
  public Future<Void> discard(String groupId) {
    return storage
        .deletions()
        .run(
            context,
            opened -> {
              ReplicaRecord record = opened.groups().find(closed(groupId));
              if (record == null || record.state() == State.BURIED) {
                return null;
              }
              return record.state() == State.LIVE
                  ? opened.groups().change(groupId, State.DISCARDED, new byte[0])
                  : record;
            });
  }

  @Override
  public Future<Void> scrub() {
    return storage.scrub(context);
  }

  @Override
  public long stalledNanos() {
    return storage.stalledNanos();
  }

  @Override
  public Room room() {
    return storage.room();
  }

  @Override
  public long reserveBytes() {
    return storage.reserveBytes();
  }

  @Override
  public long volumeBytes() {
    return storage.volumeBytes();
  }

  private static String id(String groupId) {
    return GroupIdentity.requireId("groupId", groupId);
  }

  private String closed(String groupId) {
    if (storage.isOpen(id(groupId))) {
      throw new IllegalStateException(format("group '%s' is open: close it first", groupId));
    }
    return groupId;
  }
}
