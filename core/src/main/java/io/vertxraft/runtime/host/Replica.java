package io.vertxraft.runtime.host;

import io.vertxraft.runtime.NodeRuntime;
import io.vertxraft.runtime.context.ReplicaView;

/** A replica on this host. Written on the host's context; readable from any thread. */
public final class Replica {
  private final String groupId;
  private volatile NodeRuntime node;
  private volatile ReplicaView view = ReplicaView.STARTING;

  Replica(String groupId) {
    this.groupId = groupId;
  }

  public String groupId() {
    return groupId;
  }

  /** Returns the replica's node, or null while it is stopped. */
  public NodeRuntime node() {
    return node;
  }

  /** Returns the replica's latest view. */
  public ReplicaView view() {
    return view;
  }

  void node(NodeRuntime newNode) {
    node = newNode;
  }

  void view(ReplicaView newView) {
    view = newView;
  }
}
