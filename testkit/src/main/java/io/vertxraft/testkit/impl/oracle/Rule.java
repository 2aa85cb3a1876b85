package io.vertxraft.testkit.impl.oracle;

/** The invariants of the simulator, including those that it does not check yet. */
public enum Rule {
  /** Election Safety (§5.2). */
  I1("at most one leader per term, with the votes of a majority", null),
  /** One vote (§5.2). */
  I2("one vote per member and term, across restarts", null),
  /** Leader Append-Only (§5.3). */
  I3("a leader never changes its own log, it only appends", null),
  /** Log Matching (§5.3). */
  I4("two logs with the same entry at an index are identical up to that index", null),
  /** Leader Completeness (§5.4). */
  I5("a new leader holds every committed entry", null),
  /** State Machine Safety (§5.4.3). */
  I6("every member applies the same commands in the same order, with the same replies", null),
  /** Commit (§5.4.2). */
  I7("committed entries, and those counted towards a quorum, are durable and never lost", null),
  /** Durability of acknowledged writes. */
  I8("a command acknowledged to a client is durable on a quorum of disks", null),
  /** Hard state. */
  I9("term and commit index never decrease, and a vote is never withdrawn", null),
  /** Leases. */
  I10("while a lease serves reads, no member commits in a higher term", null),
  /** Membership. */
  I11("the quorums of consecutive configurations overlap, with one change at a time", null),
  /** Sessions. */
  I12("each command of a session is applied once, each retry gets the same reply", "R-10"),
  /** Snapshots. */
  I13("a snapshot is the state at its index, and never ahead of the commit index", null),
  /** Bounds. */
  I14("in-flight, queued and pending work stays within the configured limits", null),
  /** Replicas. */
  I15("members that are caught up have the same log and the same state", null),
  /** Linearizability. */
  L1("the clients' history is consistent with a single order that respects real time", null),
  /** Liveness. */
  L2("a healthy, connected majority serves requests, converges and keeps its leader", null),
  /** Determinism. */
  D1("the same seed gives the same run, event for event, on every JVM", null),
  /** Repeated requests. */
  R35("a voter grants a repeated request from the candidate that it voted for", null),
  /** Durable state machines. */
  R13("a durable state machine is never ahead of the log on its member's disk", null),
  /** Snapshots and the log. */
  R23(
      "every disk can restore the state from an intact snapshot and the log that" + " follows it",
      null),
  /** Installation of snapshots. */
  R28("no member installs snapshots repeatedly without making progress", null),
  /** Durability before votes and acknowledgements. */
  R16("nothing is acknowledged or considered durable before fsync", null),
  /** Reads. */
  R39("every read is as fresh as its consistency level requires, and completes", null),
  /** Directories. */
  R49(
      "a node with the directory of another member or group is rejected and harms" + " no member",
      null),
  /** Order. */
  R01("the group applies a prefix of a stream's commands, in the order they were written", null),
  /** Callers. */
  R06("every command gets one outcome, on its caller's context", null),
  /** Bootstrap. */
  I16("one deployment never has two groups that acknowledge writes", null),
  /** Foreign traffic. */
  I17("traffic of other groups and non-members stops no member and commits nothing", null),
  /** Outcomes of membership changes. */
  I18("the reported outcome of a membership change is true", null),
  /** Progress of membership changes. */
  L3("every membership change ends in bounded time under load, and writes continue", null),
  /** Restores and forced recoveries. */
  I22("a successor group is bound from its first entry, and repeats no index or term", null),
  /** Admission of commands. */
  I23(
      "no command takes effect in read-only mode, if invalid, or outside its term or version",
      null),
  /** The startup handshake. */
  I24("no member reports an intact member of its group as foreign", null),
  /** Promotions. */
  I25("no member gets a vote after it has failed to apply the log", null),
  /** Backups. */
  I26("an online backup is a valid archive with every write acknowledged before it", null),
  /** Readiness. */
  I27("a ready member has applied all that its leader had committed when it started", null),
  /** Format versions. */
  I28("a group with commands changes its format only when the upgrade is finalized", null),
  /** Liveness under load. */
  L6("under load, every healthy member becomes ready, and no request times out", null),
  /** Witnesses. */
  I34(
      "after the loss of any minority, a data member and the logs have every committed entry",
      null),
  /** Leader evaluation. */
  I35("every effect and every reply was evaluated on the applied state before its entry", null),
  /** Loaded Successor. */
  I36("a member that replays its log is not in sync, and the last choice of a transfer", null);

  private final String statement;
  private final String pendingFor;

  Rule(String statement, String pendingFor) {
    this.statement = statement;
    this.pendingFor = pendingFor;
  }

  /** Returns the statement of the invariant. */
  public String statement() {
    return statement;
  }

  /** Returns whether simulation runs check the invariant. */
  public boolean isChecked() {
    return pendingFor == null;
  }

  /**
   * Returns the id of the feature that the check depends on, or null if the invariant is checked.
   */
  public String pendingFor() {
    return pendingFor;
  }
}
