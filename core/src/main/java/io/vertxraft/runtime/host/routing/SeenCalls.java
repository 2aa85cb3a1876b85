package io.vertxraft.runtime.host.routing;

import io.vertxraft.runtime.host.link.NodeDirectory;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The ids of the relayed calls that have arrived lately, by the epoch of the sending process. Each
 * process numbers its calls upwards.
 */
final class SeenCalls {
  /** A call that so many later ones have overtaken is taken for a duplicate. */
  static final int WINDOW = 4_096;

  private static final int SENDERS_MAX = 4 * NodeDirectory.NODES_MAX;

  private static final class Window {
    private final BitSet seen = new BitSet(WINDOW);
    private long highest;

    Window(long first) {
      highest = first;
    }
  }

  /** Least recently used first. */
  private final Map<Long, Window> windows = new LinkedHashMap<>(16, 0.75f, true);

  /** Records a call, and returns whether it is certain to be its first arrival. */
  boolean add(long senderEpoch, long id) {
    Window window = windows.computeIfAbsent(senderEpoch, epoch -> new Window(id));
    if (windows.size() > SENDERS_MAX) {
      windows.remove(windows.keySet().iterator().next());
    }
    if (window.highest - id >= WINDOW) {
      return false;
    }
    for (long fresh = Math.min(id - window.highest, WINDOW); fresh > 0; fresh--) {
      window.seen.clear(Math.floorMod(id - fresh + 1, WINDOW));
    }
    window.highest = Math.max(window.highest, id);
    int slot = Math.floorMod(id, WINDOW);
    boolean isNew = !window.seen.get(slot);
    window.seen.set(slot);
    return isNew;
  }
}
