package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StorageException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * One life's catalogue on a {@link SimDisk}. Its changes pass through the disk's write-ahead log,
 * so a power cut loses those that are not synced.
 */
final class SimCatalog implements GroupCatalog {
  private final SimDisk disk;
  private final SimStorage storage;
  private final long epoch;
  private final Executor context;
  private final CatalogImage opened;
  private final CatalogImage accepted;

  /** The groups whose data is being removed. */
  private final Set<String> removing = new TreeSet<>();

  SimCatalog(SimDisk disk, SimStorage storage, long epoch, Executor context) {
    this.disk = disk;
    this.storage = storage;
    this.epoch = epoch;
    this.context = context;
    this.opened = disk.catalog().copy();
    this.accepted = opened.copy();
  }

  /** Lists a group that is opened without a record, as the next opening of the catalogue would. */
  void adopt(String groupId) {
    if (!hasReplica(groupId)) {
      disk.adoptGroups();
      accepted.replicas.put(groupId, disk.replica(groupId));
    }
  }

  /** Returns the content with all changes so far, synced or not. */
  CatalogImage accepted() {
    return accepted;
  }

  @Override
  public List<Replica> replicas() {
    return opened.replicas.values().stream()
        .map(
            at ->
                new Replica(
                    at.groupId(),
                    at.incarnation(),
                    at.record(),
                    disk.image(at.groupId()).groupIdentity()))
        .toList();
  }

  @Override
  public List<Tombstone> tombstones() {
    return opened.tombstones();
  }

  @Override
  public byte[] hostRecord() {
    return opened.hostRecord;
  }

  @Override
  public Future<Replica> create(String groupId, byte[] record) {
    try {
      GroupIdentity.requireId("groupId", groupId);
      GroupCatalog.requireRecord(record);
    } catch (IllegalArgumentException e) {
      return SimStorage.failed(e, context);
    }
    if (hasReplica(groupId) || accepted.hasRemains(groupId) || removing.contains(groupId)) {
      return misfit(groupId, "has a replica, or the data of a former one");
    }
    Replica replica = new Replica(groupId, disk.newReplicaIncarnation(), record);
    return change("create " + groupId, image -> image.replicas.put(groupId, replica), null)
        .map(replica);
  }

  @Override
  public Future<Void> update(String groupId, byte[] record) {
    return hasReplica(groupId)
        ? store("update " + groupId, record, image -> image.update(groupId, record))
        : misfit(groupId, "has no replica");
  }

  @Override
  public Future<Void> putHostRecord(byte[] record) {
    return store("host record", record, image -> image.hostRecord = record);
  }

  @Override
  public Future<Void> bury(String groupId, byte[] tombstone) {
    return hasReplica(groupId)
        ? store("bury " + groupId, tombstone, image -> image.bury(groupId, tombstone))
        : misfit(groupId, "has no replica");
  }

  @Override
  public Future<Void> delete(String groupId) {
    if (hasReplica(groupId) || storage.isOpen(groupId)) {
      return misfit(groupId, "has a replica, or is open");
    }
    return accepted.hasRemains(groupId)
        ? remove("delete ", groupId, image -> image.deleted(groupId))
        : change("delete nothing", image -> {}, null);
  }

  @Override
  public Future<Void> discard(String groupId) {
    if (storage.isOpen(groupId)) {
      return misfit(groupId, "is open");
    }
    return hasReplica(groupId)
        ? remove("discard ", groupId, image -> image.replicas.remove(groupId))
        : change("discard nothing", image -> {}, null);
  }

  @Override
  public long stalledNanos() {
    return storage.hasFailed() ? Long.MAX_VALUE : disk.stalledNanos();
  }

  @Override
  public Room room() {
    return disk.room();
  }

  @Override
  public long reserveBytes() {
    return disk.freeBytes();
  }

  private boolean hasReplica(String groupId) {
    return accepted.replicas.containsKey(groupId);
  }

  private Future<Void> store(String text, byte[] record, Consumer<CatalogImage> edit) {
    try {
      GroupCatalog.requireRecord(record);
    } catch (IllegalArgumentException e) {
      return SimStorage.failed(e, context);
    }
    return change(text, edit, null);
  }

  private Future<Void> remove(String verb, String groupId, Consumer<CatalogImage> edit) {
    removing.add(groupId);
    return change(verb + groupId, edit, groupId).andThen(done -> removing.remove(groupId));
  }

  /**
   * @param erased the group whose data goes when the change is durable, or null
   */
  private Future<Void> change(String text, Consumer<CatalogImage> edit, String erased) {
    return disk.call(
        epoch,
        () -> {
          StorageException refusal = storage.refusal();
          if (refusal != null) {
            return SimStorage.failed(refusal, context);
          }
          edit.accept(accepted);
          Runnable durable =
              () -> {
                edit.accept(disk.catalog());
                if (erased != null) {
                  disk.erase(erased);
                }
              };
          return disk.submit(null, new DiskChange.Catalog(text, durable), context).promise.future();
        });
  }

  private <T> Future<T> misfit(String groupId, String state) {
    return SimStorage.failed(
        new IllegalStateException(format("group '%s' %s", groupId, state)), context);
  }
}
