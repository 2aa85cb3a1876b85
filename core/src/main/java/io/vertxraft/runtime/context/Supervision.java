package io.vertxraft.runtime.context;

/** Connects a replica with its host's node liveness. Called on the replica's context. */
public interface Supervision {
  /** The supervision of a node that has no host. */
  Supervision NONE = new Supervision() {};

  /** Reports that the replica's view has changed. */
  default void publish(ReplicaView view) {}
}
