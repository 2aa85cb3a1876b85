package io.vertxraft.impl.memory;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupCatalog.Replica;
import io.vertxraft.spi.GroupCatalog.Tombstone;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/** The replicas and tombstones of an in-memory storage. Not thread-safe. */
final class MemoryGroups {
  /** The data of one replica. */
  static final class Stored {
    final MemoryLog log = new MemoryLog();
    final MemorySnapshots.Files files = new MemorySnapshots.Files();
    final long incarnation;
    private byte[] record;

    private Stored(long incarnation, byte[] record) {
      this.incarnation = incarnation;
      this.record = record;
    }
  }

  private final Map<String, Stored> replicas = new TreeMap<>();
  private final Map<String, List<Tombstone>> tombstones = new TreeMap<>();

  /** The incarnation of groups that are created by opening them. */
  private long incarnation = draw();

  byte[] hostRecord = {};

  private static long draw() {
    return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
  }

  /** Returns a replica, and creates it unless its id has a tombstone. */
  Stored open(String groupId) {
    if (!replicas.containsKey(groupId) && tombstones.containsKey(groupId)) {
      throw StorageException.buried(format("group '%s' in this in-memory storage", groupId));
    }
    return replicas.computeIfAbsent(groupId, id -> new Stored(incarnation, new byte[0]));
  }

  List<Replica> replicas() {
    return replicas.entrySet().stream()
        .map(
            at ->
                new Replica(
                    at.getKey(),
                    at.getValue().incarnation,
                    at.getValue().record,
                    at.getValue().log.groupIdentity()))
        .toList();
  }

  List<Tombstone> tombstones() {
    return tombstones.values().stream().flatMap(List::stream).toList();
  }

  Replica create(String groupId, byte[] record) {
    GroupIdentity.requireId("groupId", groupId);
    GroupCatalog.requireRecord(record);
    if (replicas.containsKey(groupId) || undeleted(groupId) != null) {
      throw new IllegalStateException(
          format("group '%s' already has data in this storage: bury and delete it first", groupId));
    }
    Stored stored = new Stored(draw(), record);
    replicas.put(groupId, stored);
    return new Replica(groupId, stored.incarnation, record);
  }

  void update(String groupId, byte[] record) {
    GroupCatalog.requireRecord(record);
    require(groupId).record = record;
  }

  void bury(String groupId, byte[] record) {
    GroupCatalog.requireRecord(record);
    Tombstone tombstone = new Tombstone(groupId, require(groupId).incarnation, record, false);
    tombstones.computeIfAbsent(groupId, id -> new ArrayList<>()).add(tombstone);
    replicas.remove(groupId);
  }

  void delete(String groupId) {
    if (replicas.containsKey(GroupIdentity.requireId("groupId", groupId))) {
      throw new IllegalStateException(format("group '%s' has a replica: bury it first", groupId));
    }
    Tombstone last = undeleted(groupId);
    if (last != null) {
      List<Tombstone> all = tombstones.get(groupId);
      all.set(all.size() - 1, new Tombstone(groupId, last.incarnation(), last.record(), true));
    }
  }

  void discard(String groupId) {
    replicas.remove(GroupIdentity.requireId("groupId", groupId));
    // If the id is opened again, it must not pass for the discarded replica.
    incarnation = draw();
  }

  private Tombstone undeleted(String groupId) {
    List<Tombstone> all = tombstones.get(groupId);
    return all == null || all.get(all.size() - 1).deleted() ? null : all.get(all.size() - 1);
  }

  private Stored require(String groupId) {
    Stored stored = replicas.get(GroupIdentity.requireId("groupId", groupId));
    if (stored == null) {
      throw new IllegalStateException(
          format("group '%s' has no replica in this storage: create it first", groupId));
    }
    return stored;
  }
}
