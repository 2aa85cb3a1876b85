package io.vertxraft.examples.benchmark.groups;

import io.vertxraft.examples.benchmark.peer.RaftMember;
import java.util.List;

/** One process's replicas of all groups, of any library. Thread-safe; calls may block. */
interface GroupsNode {
  /** Creates or starts all replicas. The other methods may be called meanwhile. */
  void startGroups() throws Exception;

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
