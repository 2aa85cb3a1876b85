package io.vertxraft.examples.endurance.cluster;

import io.vertxraft.examples.harness.PeerManager;

/** The cluster managers that the scenarios run on. */
enum Manager {
  RAFT,
  HAZELCAST,
  INFINISPAN;

  /** Returns a manager other than {@link #RAFT}. */
  PeerManager peer() {
    return PeerManager.valueOf(name());
  }
}
