package io.vertxraft.testkit.impl.sim;

import io.vertxraft.spi.GroupCatalog.Replica;
import io.vertxraft.spi.GroupCatalog.Tombstone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The content of a {@link GroupCatalog} after a sequence of changes. */
final class CatalogImage {
  final Map<String, Replica> replicas = new TreeMap<>();
  byte[] hostRecord = new byte[0];
  private final Map<String, List<Tombstone>> tombstones = new TreeMap<>();

  CatalogImage copy() {
    CatalogImage copy = new CatalogImage();
    copy.replicas.putAll(replicas);
    copy.hostRecord = hostRecord;
    tombstones.forEach((id, list) -> copy.tombstones.put(id, new ArrayList<>(list)));
    return copy;
  }

  List<Tombstone> tombstones() {
    return tombstones.values().stream().flatMap(List::stream).toList();
  }

  /** Returns whether the group's latest replica was buried. */
  boolean isBuried(String groupId) {
    return !replicas.containsKey(groupId) && tombstones.containsKey(groupId);
  }

  /** Returns whether the data of a buried replica is still there. */
  boolean hasRemains(String groupId) {
    return tombstones.getOrDefault(groupId, List.of()).stream().anyMatch(t -> !t.deleted());
  }

  void update(String groupId, byte[] record) {
    replicas.put(groupId, new Replica(groupId, replicas.get(groupId).incarnation(), record));
  }

  void bury(String groupId, byte[] record) {
    Tombstone tombstone =
        new Tombstone(groupId, replicas.remove(groupId).incarnation(), record, false);
    tombstones.computeIfAbsent(groupId, id -> new ArrayList<>()).add(tombstone);
  }

  void deleted(String groupId) {
    tombstones
        .get(groupId)
        .replaceAll(t -> new Tombstone(groupId, t.incarnation(), t.record(), true));
  }
}
