package io.vertxraft.coordination.impl.state;

import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.format.Capability;
import java.util.List;
import java.util.Set;

/**
 * Clears a large map in constant time: the map moves to a new range of keys, its next generation,
 * and the entries of the old one are deleted in slices.
 */
final class Generations {
  static final int SLICE_ENTRIES = 500;
  private static final long SLICE_INTERVAL_MS = 20;

  private final Store store;

  Generations(Store store) {
    this.store = store;
  }

  /** Returns the prefix of the keys of a map's current entries. */
  Key entries(String cluster, String map) {
    return entries(cluster, map, store.number(Key.of(cluster, Key.Table.GENERATION, map)));
  }

  private static Key entries(String cluster, String map, long generation) {
    return generation == 0
        ? Key.of(cluster, Key.Table.ENTRY, map)
        : Key.of(cluster, Key.Table.LATER_ENTRY, generation + ":" + map);
  }

  static String mapOf(Key entry) {
    return entry.table() == Key.Table.ENTRY
        ? entry.name()
        : entry.name().substring(entry.name().indexOf(':') + 1);
  }

  /** Drops the entries of a map. The current revision must be unique to this call. */
  void clear(String cluster, String map) {
    Key pointer = Key.of(cluster, Key.Table.GENERATION, map);
    long generation = store.number(pointer);
    if (delete(
        entries(cluster, map, generation),
        Capability.SLICED_DELETION.isIn(store.formatVersion()) ? SLICE_ENTRIES : Long.MAX_VALUE)) {
      resetIfEmpty(cluster, map);
      return;
    }
    store.put(pointer, new Item.Counter(store.revision));
    store.put(
        new Key(cluster, Key.Table.GARBAGE, map, new Out().number(generation).toBytes()),
        new Item.Garbage(generation, store.revision, store.timeMs + SLICE_INTERVAL_MS));
  }

  /** Deletes the next slice of a cleared generation. */
  void sweep(Key key) {
    Item.Garbage garbage = store.get(key, Item.Garbage.class);
    if (delete(entries(key.cluster(), key.name(), garbage.generation()), SLICE_ENTRIES)) {
      store.remove(key);
      resetIfEmpty(key.cluster(), key.name());
    } else {
      store.put(
          key,
          new Item.Garbage(
              garbage.generation(), garbage.revision(), store.timeMs + SLICE_INTERVAL_MS));
    }
  }

  /**
   * Frees as much as a write needs, first in its own cluster, so that cleared entries refuse none.
   */
  void reclaim(String cluster, long bytes) {
    if (store.garbage.isEmpty()) {
      return;
    }
    long goal = store.bytes() - bytes;
    Key own = Key.of(cluster, Key.Table.GARBAGE, "");
    for (Set<Key> part : List.of(store.garbage.tailSet(own), store.garbage.headSet(own))) {
      for (Key key : part) {
        if (store.bytes() <= goal) {
          return;
        }
        delete(
            entries(key.cluster(), key.name(), store.get(key, Item.Garbage.class).generation()),
            1 + (store.bytes() - goal) / Store.RECORD_OVERHEAD_BYTES);
      }
    }
  }

  /** Leaves no record of a map without entries in any generation. */
  void resetIfEmpty(String cluster, String map) {
    if (store.firstBelow(entries(cluster, map)) == null
        && store.firstBelow(Key.of(cluster, Key.Table.GARBAGE, map)) == null) {
      store.remove(Key.of(cluster, Key.Table.GENERATION, map));
    }
  }

  /** Returns whether no entry is left. */
  private boolean delete(Key entries, long most) {
    Key key = store.firstBelow(entries);
    for (long count = 0; key != null && count < most; count++) {
      store.remove(key);
      key = store.firstBelow(entries);
    }
    return key == null;
  }
}
