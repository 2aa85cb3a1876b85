package io.vertxraft.tools.benchmark.groups;

import io.vertxraft.tools.benchmark.peer.RaftMember;
import java.util.List;

/** One process's replicas of all groups, of any library. Thread-safe; calls may block. */
interface GroupsNode {
  /** Creates or starts all replicas. The other methods may be called meanwhile. */
  void startGroups() throws Exception;

  /** Writes to a new sample of the groups until each has acknowledged. Does not block. */
  default void call() {
    throw new UnsupportedOperationException("this library does not route commands");
  }

  /** Returns the wall-clock time of a milestone in milliseconds, or 0 if it is not reached. */
  default long reached(Milestone milestone) {
    return 0;
  }

  /** Returns the number of groups that this node leads, cheaply. */
  int leaders();

  /** Returns the replicas that run. */
  List<ReplicaState> replicas();

  /** Returns the replicas that lead, ready for a load. */
  List<RaftMember> leading();

  /** Returns the number of messages sent so far, or -1 if the library does not count them. */
  default long messagesSent() {
    return -1;
  }
}
