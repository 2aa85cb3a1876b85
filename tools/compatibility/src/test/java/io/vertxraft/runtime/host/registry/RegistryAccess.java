package io.vertxraft.runtime.host.registry;

import io.vertxraft.RaftNode;
import io.vertxraft.runtime.node.NodeRuntime;

/** Exposes the package-private table of groups to the compatibility tests. */
public final class RegistryAccess {
  private RegistryAccess() {}

  /** Returns the number of replicas that a replica of the registry records for a group. */
  public static int replicaCount(RaftNode registry, String groupId) {
    return ((RegistryState) ((NodeRuntime) registry).stateMachine()).table().wanted(groupId);
  }
}
