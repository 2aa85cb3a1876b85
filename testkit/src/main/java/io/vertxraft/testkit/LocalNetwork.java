package io.vertxraft.testkit;

import io.vertxraft.impl.memory.InMemoryNetwork;
import io.vertxraft.spi.Transport;

/**
 * Connects nodes in one JVM without sockets, for unit tests on real Vert.x. Messages are delivered
 * in order on the receiver's context. None is lost between members that have joined, unless their
 * link is {@linkplain #cut cut}. When a host or its transport is closed, the other hosts are
 * notified that it is gone, as after a crash; isolate it first for a silent failure. Thread-safe.
 */
public final class LocalNetwork {
  private final InMemoryNetwork network = new InMemoryNetwork();

  /** Returns a transport for one node. */
  public Transport transport() {
    return network.transport();
  }

  /**
   * Drops all further messages from one node to another, in all groups and between their hosts.
   * Messages in the opposite direction and messages already in flight still arrive.
   */
  public void cut(String fromNodeId, String toNodeId) {
    network.cut(fromNodeId, toNodeId);
  }

  /** Partitions a node from all others, in both directions. */
  public void isolate(String nodeId) {
    network.isolate(nodeId);
  }

  /** Restores all links. Dropped messages are not redelivered. */
  public void heal() {
    network.heal();
  }
}
