package io.vertxraft.runtime.context;

/** Notifies a host of the end of a group. Called on the replica's context. */
@FunctionalInterface
public interface ReplicaFate {
  /** Notifies nobody. */
  ReplicaFate NONE = identity -> {};

  /** Reports that the replica has reached the committed entry that destroys the given group. */
  void destroyed(long identity);
}
