package io.vertxraft.tools.benchmark.reads;

/** The reads of a {@code RaftApp} that are measured. All but one run on an event loop. */
enum Read {
  BLOCKING("Lease, `readBlocking`", true, "lease"),
  LEASE("Lease, event loop", true, "lease"),
  BOUNDED("`bounded(100)` on a follower", false, "bounded:100"),
  LEADER("Linearizable on the leader", true, "linearizable"),
  FOLLOWER("Linearizable on a follower", false, "linearizable");

  final String title;
  final boolean isOnLeader;

  /** A text, because only the members have the library on their class path. */
  final String consistency;

  Read(String title, boolean isOnLeader, String consistency) {
    this.title = title;
    this.isOnLeader = isOnLeader;
    this.consistency = consistency;
  }
}
