package io.vertxraft.leveldb.impl.snapshot;

import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.spi.SnapshotManifest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * The published snapshots of a group, with reference counts. Used on the group's context and on the
 * snapshot thread.
 */
final class PublishedSnapshots {
  /**
   * The right to publish one index.
   *
   * @param pinned the snapshot that already has the index, or null
   */
  record Reservation(SnapshotManifest pinned) {}

  private static final class Entry {
    final SnapshotManifest manifest;
    Map<String, Long> quickChecksums = Map.of();

    /** What the next snapshot is expected to write. */
    long ownBytes;

    int holders;
    boolean unwanted;
    boolean leaving;

    Entry(SnapshotManifest manifest) {
      this.manifest = manifest;
      this.ownBytes = manifest.bytes() - WorkingFiles.layerBytes(manifest);
    }
  }

  private final NavigableMap<Long, Entry> entries = new TreeMap<Long, Entry>().descendingMap();
  private final Set<Long> reserved = new HashSet<>();
  private final LongConsumer newestBytes;

  PublishedSnapshots(LongConsumer newestBytes) {
    this.newestBytes = newestBytes;
    reportNewest();
  }

  private void reportNewest() {
    newestBytes.accept(entries.isEmpty() ? 0 : entries.firstEntry().getValue().ownBytes);
  }

  /** Returns the snapshots that have not been deleted, newest first. */
  synchronized List<SnapshotManifest> list() {
    List<SnapshotManifest> manifests = new ArrayList<>();
    for (Entry entry : entries.values()) {
      if (!entry.unwanted) {
        manifests.add(entry.manifest);
      }
    }
    return manifests;
  }

  /** Returns the highest index, even if its snapshot is being deleted; 0 if there is none. */
  synchronized long newestIndex() {
    return entries.isEmpty() ? 0 : entries.firstKey();
  }

  /** Returns whether a snapshot before an index is listed, in use or being published. */
  synchronized boolean hasBefore(long lastIndex) {
    return entries.keySet().stream().anyMatch(index -> index < lastIndex)
        || reserved.stream().anyMatch(index -> index < lastIndex);
  }

  synchronized void put(SnapshotManifest manifest) {
    entries.put(manifest.lastIndex(), new Entry(manifest));
    reportNewest();
  }

  /** Adds a snapshot that has just been verified. */
  synchronized void put(SnapshotManifest manifest, Map<String, Long> quickChecksums) {
    put(manifest);
    verified(manifest.lastIndex(), quickChecksums);
  }

  /** Records how much of a snapshot that was just saved is not shared with the state. */
  synchronized void saved(long lastIndex, long unsharedBytes) {
    entries.get(lastIndex).ownBytes = unsharedBytes;
    reportNewest();
  }

  /** Returns the quick checksums of a pinned snapshot; none until this process has verified it. */
  synchronized Map<String, Long> quickChecksums(long lastIndex) {
    return entries.get(lastIndex).quickChecksums;
  }

  /** Records the result of a verification. */
  synchronized void verified(long lastIndex, Map<String, Long> quickChecksums) {
    entries.get(lastIndex).quickChecksums = Map.copyOf(quickChecksums);
  }

  /** Pins a listed snapshot. Returns null if there is none. */
  synchronized SnapshotManifest hold(long lastIndex) {
    Entry entry = entries.get(lastIndex);
    if (entry == null || entry.unwanted) {
      return null;
    }
    entry.holders++;
    return entry.manifest;
  }

  /** Unpins a snapshot. Returns true if it must be deleted now. */
  synchronized boolean release(long lastIndex) {
    Entry entry = entries.get(lastIndex);
    entry.holders--;
    return leaves(entry);
  }

  /** Removes a snapshot from the list. Returns true if it must be deleted now. */
  synchronized boolean unlist(long lastIndex) {
    Entry entry = entries.get(lastIndex);
    if (entry == null || entry.unwanted) {
      return false;
    }
    entry.unwanted = true;
    return leaves(entry);
  }

  private static boolean leaves(Entry entry) {
    entry.leaving = entry.unwanted && entry.holders == 0;
    return entry.leaving;
  }

  /**
   * Reserves an index for one publication. If it has a snapshot, pins that and cancels its deferred
   * deletion. Returns null while another publication has the index, or while its directory is being
   * removed.
   */
  synchronized Reservation reserve(long lastIndex) {
    Entry entry = entries.get(lastIndex);
    if ((entry != null && entry.leaving) || !reserved.add(lastIndex)) {
      return null;
    }
    if (entry != null) {
      entry.unwanted = false;
    }
    return new Reservation(hold(lastIndex));
  }

  /** Ends a reservation. */
  synchronized void unreserve(long lastIndex) {
    reserved.remove(lastIndex);
  }

  /** Forgets a snapshot whose directory has been renamed, or could not be. */
  synchronized void gone(long lastIndex) {
    entries.remove(lastIndex);
    reportNewest();
  }
}
