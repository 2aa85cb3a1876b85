package io.vertxraft.testkit.impl.sim;

import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.LongSupplier;

/** The data of all groups on a disk. */
final class DiskVolumes {
  private final Map<String, DiskVolume> volumes = new LinkedHashMap<>();
  private final Set<String> removed = new HashSet<>();
  private String lastId;
  private boolean cleared;
  private DiskVolume last;
  private Function<String, LongBinaryOperator> chains = groupId -> LogChain::unknownChain;
  private CatalogImage catalog = new CatalogImage();

  /** Sets the source of the chain hashes of snapshots. Call it before any group is used. */
  void chains(Function<String, LongBinaryOperator> newChains) {
    chains = newChains;
  }

  /** A group's data; empty for one that is new. */
  DiskVolume of(String groupId) {
    // Asked several times after each step, mostly for the only group there is.
    if (!groupId.equals(lastId)) {
      last = volumes.computeIfAbsent(groupId, this::empty);
      lastId = groupId;
    }
    return last;
  }

  private DiskVolume empty(String groupId) {
    DiskVolume volume = new DiskVolume(chains.apply(groupId));
    if (cleared) {
      volume.noteLoss();
    }
    return volume;
  }

  /** Forgets everything. */
  void clear() {
    cleared = true;
    catalog = new CatalogImage();
    volumes.clear();
    lastId = null;
  }

  /** Copies of all that is durable. */
  DiskVolumes copy() {
    DiskVolumes copy = new DiskVolumes();
    copy.chains = chains;
    copy.catalog = catalog.copy();
    volumes.forEach((id, volume) -> copy.volumes.put(id, volume.copy(chains.apply(id))));
    return copy;
  }

  /** Replaces the content with copies of another disk's volumes. */
  void replaceBy(DiskVolumes others) {
    clear();
    catalog = others.catalog.copy();
    others.volumes.forEach((id, volume) -> volumes.put(id, volume.copy(chains.apply(id))));
  }

  /** Measures the durable logs and the snapshots. */
  DiskRoom.Content content() {
    long bytes = 0;
    long snapshotBytes = 0;
    for (DiskVolume volume : volumes.values()) {
      LogChain log = volume.durable.log();
      for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
        bytes += log.entryAt(index).encodedBytes();
      }
      bytes += volume.shelf.shelf.bytes();
      List<SnapshotManifest> snapshots = volume.shelf.shelf.list();
      snapshotBytes = Math.max(snapshotBytes, snapshots.isEmpty() ? 0 : snapshots.get(0).bytes());
    }
    return new DiskRoom.Content(bytes, snapshotBytes, volumes.size());
  }

  void forEach(Consumer<DiskVolume> action) {
    volumes.values().forEach(action);
  }

  /** A group that has durable entries, or null if none has. */
  String drawOneWithEntries(SimRandom draw) {
    List<String> candidates = new ArrayList<>();
    volumes.forEach(
        (groupId, volume) -> {
          LogChain log = volume.durable.log();
          if (log.lastIndex() >= log.firstIndex()) {
            candidates.add(groupId);
          }
        });
    return candidates.isEmpty() ? null : candidates.get((int) draw.below(candidates.size()));
  }

  /** Returns the durable content of the catalogue. */
  CatalogImage catalog() {
    return catalog;
  }

  /**
   * Enters the groups that were opened without a record into the catalogue.
   *
   * @param fresh gives the incarnation for an id that has had a replica before
   */
  void adopt(long incarnation, LongSupplier fresh) {
    volumes.forEach(
        (id, volume) -> {
          if (volume.used && !catalog.isBuried(id) && !catalog.replicas.containsKey(id)) {
            long own = removed.contains(id) ? fresh.getAsLong() : incarnation;
            catalog.replicas.put(id, new GroupCatalog.Replica(id, own, new byte[0]));
          }
        });
  }

  void remove(String groupId) {
    volumes.remove(groupId);
    removed.add(groupId);
    lastId = null;
  }
}
