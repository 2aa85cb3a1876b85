package io.vertxraft.peer.impl;

import java.util.LinkedHashSet;
import java.util.Set;

/** A set of ids that forgets the one added least recently when it is full. Thread-safe. */
final class RecentIds {
  private final int sizeMax;
  private final Set<String> ids = new LinkedHashSet<>();

  RecentIds(int sizeMax) {
    this.sizeMax = sizeMax;
  }

  synchronized void add(String id) {
    ids.remove(id);
    ids.add(id);
    if (ids.size() > sizeMax) {
      ids.remove(ids.iterator().next());
    }
  }

  synchronized boolean contains(String id) {
    return ids.contains(id);
  }

  synchronized void clear() {
    ids.clear();
  }
}
