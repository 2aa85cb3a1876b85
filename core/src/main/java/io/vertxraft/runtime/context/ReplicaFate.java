package io.vertxraft.runtime.context;

/** Notifies a host of the end of a group or of its local replica. */
public interface ReplicaFate {
  /** Notifies nobody. */
  ReplicaFate NONE = new ReplicaFate() {};
}
