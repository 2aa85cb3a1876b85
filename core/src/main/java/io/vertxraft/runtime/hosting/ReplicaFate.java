package io.vertxraft.runtime.hosting;

/** A host's part in the life of a replica. Called on the replica's context. */
@FunctionalInterface
public interface ReplicaFate {
  /** Notifies nobody. */
  ReplicaFate NONE = identity -> {};

  /** Reports that the replica has reached the committed entry that destroys the given group. */
  void destroyed(long identity);

  /**
   * Returns whether the replica may have bootstrapped a second group by mistake, and so yields to
   * another group that counts its node as a member.
   */
  default boolean canBeClaimed() {
    return true;
  }

  /** Reports, once per start, that the group waits for a log time. */
  default void hasTimers() {}

  /** Reports that the replica has replayed its log, and has a leader. */
  default void becameReady() {}

  /** Returns false for a group of the host itself. */
  default boolean servesClients() {
    return true;
  }
}
