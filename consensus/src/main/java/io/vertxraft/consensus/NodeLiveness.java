package io.vertxraft.consensus;

/**
 * A host's opinion of the other nodes. It decides when timers run, and may be arbitrarily wrong: no
 * safety property depends on it.
 */
public interface NodeLiveness {
  /** The condition of a node. */
  enum State {
    /** It answers pings. */
    UP,
    /** It does not answer. */
    DOWN,
    /** Pings say nothing about it: it is connected but runs no host, or is not in the node list. */
    NO_HOST,
    /** It answers, but has another election timeout or bound on clock drift. */
    OTHER_TIMING
  }

  /** Returns the condition of another node. */
  State state(String nodeId);

  /** Returns a number that changes when the node's process restarts. */
  long epoch(String nodeId);

  /**
   * Returns the nanoseconds since the node's last ping; {@link Long#MAX_VALUE} if there was none.
   */
  long silence(String nodeId, long now);

  /** Returns whether a node, which may be the local one, should lead only as a last resort. */
  boolean isDraining(String nodeId);

  /**
   * Returns whether a live node is opening or closing its replicas, which takes long if it has
   * many. Leaders do not wait for the silent ones meanwhile.
   */
  default boolean isRestarting(String nodeId) {
    return false;
  }

  /** Returns the election priority of a node in the host's list, and otherwise the given one. */
  default int priority(String nodeId, int otherwise) {
    return otherwise;
  }
}
