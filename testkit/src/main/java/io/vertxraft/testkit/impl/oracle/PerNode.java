package io.vertxraft.testkit.impl.oracle;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Per-node state of an oracle. It is read after every step, so it avoids hashing. */
final class PerNode<T> {
  private final Supplier<T> first;
  private final List<T> known = new ArrayList<>();
  private NodeProbe[] nodes = {};

  /**
   * Creates an empty table.
   *
   * @param first supplies a node's initial state
   */
  PerNode(Supplier<T> first) {
    this.first = first;
  }

  /** Detects changes of a polled number. */
  static final class LastSeen {
    private boolean seen;
    private long value;

    /** Returns whether the value is the first or differs from the previous one. */
    boolean changesTo(long next) {
      boolean changes = !seen || value != next;
      seen = true;
      value = next;
      return changes;
    }
  }

  /** Returns a table with one change detector per node. */
  static PerNode<LastSeen> numbers() {
    return new PerNode<>(LastSeen::new);
  }

  T of(NodeProbe node) {
    for (int i = 0; i < nodes.length; i++) {
      if (nodes[i] == node) {
        return known.get(i);
      }
    }
    nodes = Arrays.copyOf(nodes, nodes.length + 1);
    nodes[nodes.length - 1] = node;
    T added = first.get();
    known.add(added);
    return added;
  }
}
