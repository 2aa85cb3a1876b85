package io.vertxraft.tools.verification.host;

import io.vertx.core.Future;
import io.vertxraft.spi.DelegatingGroupStorage;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.SnapshotStorage;
import java.util.List;
import java.util.concurrent.Executor;

/** Reports the replicas that a node opens and deletes. */
final class ObservedStorage implements RaftStorage {
  private final RaftStorage storage;
  private final SimHost host;
  private final DeletionOracle deletions;

  ObservedStorage(RaftStorage storage, SimHost host, DeletionOracle deletions) {
    this.storage = storage;
    this.host = host;
    this.deletions = deletions;
  }

  @Override
  public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
    return storage
        .open(identity, context)
        .map(
            opened -> {
              host.opened(identity.groupId(), opened.incarnation());
              return host.volumeBytes().isEmpty() ? opened : onVolume(opened);
            });
  }

  private GroupStorage onVolume(GroupStorage opened) {
    SnapshotStorage snapshots =
        host.hidesWorkingFiles() ? opened.snapshots() : new SnapshotsWithFiles(opened.snapshots());
    return new DelegatingGroupStorage(opened) {
      @Override
      public SnapshotStorage snapshots() {
        return snapshots;
      }

      @Override
      public long volumeBytes() {
        return host.volumeBytes().orElseThrow();
      }
    };
  }

  @Override
  public Future<GroupCatalog> catalog(String clusterId, String nodeId, Executor context) {
    return storage.catalog(clusterId, nodeId, context).map(ObservedCatalog::new);
  }

  @Override
  public Future<Void> close() {
    return storage.close();
  }

  private final class ObservedCatalog implements GroupCatalog {
    private final GroupCatalog catalog;

    ObservedCatalog(GroupCatalog catalog) {
      this.catalog = catalog;
    }

    @Override
    public List<GroupCatalog.Replica> replicas() {
      return catalog.replicas();
    }

    @Override
    public List<GroupCatalog.Tombstone> tombstones() {
      return catalog.tombstones();
    }

    @Override
    public byte[] hostRecord() {
      return catalog.hostRecord();
    }

    @Override
    public Future<GroupCatalog.Replica> create(String groupId, byte[] record) {
      return catalog.create(groupId, record);
    }

    @Override
    public Future<Void> update(String groupId, byte[] record) {
      return catalog.update(groupId, record);
    }

    @Override
    public Future<Void> putHostRecord(byte[] record) {
      return catalog.putHostRecord(record);
    }

    @Override
    public Future<Void> bury(String groupId, byte[] tombstone) {
      deletions.burying(host, groupId);
      return catalog.bury(groupId, tombstone);
    }

    @Override
    public Future<Void> delete(String groupId) {
      deletions.deleting(host, groupId);
      return catalog.delete(groupId);
    }

    @Override
    public Future<Void> discard(String groupId) {
      deletions.discarding(host, groupId);
      return catalog.discard(groupId);
    }

    @Override
    public long stalledNanos() {
      return catalog.stalledNanos();
    }

    @Override
    public Room room() {
      return catalog.room();
    }

    @Override
    public long reserveBytes() {
      return catalog.reserveBytes();
    }

    @Override
    public long volumeBytes() {
      return host.volumeBytes().orElseGet(catalog::volumeBytes);
    }
  }
}
