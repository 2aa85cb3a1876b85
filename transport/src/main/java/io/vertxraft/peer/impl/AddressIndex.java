package io.vertxraft.peer.impl;

import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The addresses that several lists contain, by node. An update costs time in proportion to the
 * changed list, not to the number of lists. Modified under one lock and read by any thread.
 */
final class AddressIndex {
  private final Map<PeerAddress, Integer> counts = new HashMap<>();
  private final Map<String, List<PeerAddress>> byNode = new ConcurrentHashMap<>();

  /** Replaces one list by another, whose order then takes precedence. */
  void replace(List<PeerAddress> before, List<PeerAddress> after) {
    // Add first, so that a reader never misses a node that is in both.
    for (int i = after.size() - 1; i >= 0; i--) {
      PeerAddress address = after.get(i);
      counts.merge(address, 1, Integer::sum);
      List<PeerAddress> known = without(address);
      known.add(0, address);
      byNode.put(address.nodeId(), List.copyOf(known));
    }
    for (PeerAddress address : before) {
      if (counts.computeIfPresent(address, (same, n) -> n == 1 ? null : n - 1) == null) {
        List<PeerAddress> known = without(address);
        byNode.compute(address.nodeId(), (id, old) -> known.isEmpty() ? null : List.copyOf(known));
      }
    }
  }

  private List<PeerAddress> without(PeerAddress address) {
    List<PeerAddress> known = new ArrayList<>(of(address.nodeId()));
    known.remove(address);
    return known;
  }

  /** Returns the addresses of a node, most likely first; empty if no list has it. */
  List<PeerAddress> of(String nodeId) {
    return byNode.getOrDefault(nodeId, List.of());
  }

  boolean has(String nodeId) {
    return byNode.containsKey(nodeId);
  }
}
