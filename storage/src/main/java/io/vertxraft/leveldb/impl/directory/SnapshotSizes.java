package io.vertxraft.leveldb.impl.directory;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The sizes of the newest snapshots of a directory's open groups, without the files that they share
 * with the state. Thread-safe.
 */
public final class SnapshotSizes {
  private final Map<String, Long> byGroup = new HashMap<>();

  /** The number of groups with each size. */
  private final TreeMap<Long, Integer> counts = new TreeMap<>();

  private long totalBytes;

  /** Records the size for a group, which is 0 if it has no snapshot. */
  public synchronized void put(String groupId, long bytes) {
    remove(groupId);
    byGroup.put(groupId, bytes);
    counts.merge(bytes, 1, Integer::sum);
    totalBytes += bytes;
  }

  /** Forgets a group that has been closed. */
  public synchronized void remove(String groupId) {
    Long bytes = byGroup.remove(groupId);
    if (bytes != null) {
      counts.computeIfPresent(bytes, (same, count) -> count == 1 ? null : count - 1);
      totalBytes -= bytes;
    }
  }

  synchronized int groups() {
    return byGroup.size();
  }

  synchronized long largestBytes() {
    return counts.isEmpty() ? 0 : counts.lastKey();
  }

  synchronized long totalBytes() {
    return totalBytes;
  }
}
