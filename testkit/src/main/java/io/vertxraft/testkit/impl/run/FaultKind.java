package io.vertxraft.testkit.impl.run;

/** The kind of a {@link Fault}. */
public enum FaultKind {
  /** The node's machine loses power. */
  CRASH(FaultFamily.CRASHES),
  /** The node's process is killed; its operating system keeps running. */
  KILL(FaultFamily.CRASHES),
  /** The node's process is killed within one of the next syncs; value: which, from 1. */
  KILL_IN_SYNC(FaultFamily.CRASHES),
  /** Power cut inside one of the node's next storage calls; value: which, from 1. */
  CRASH_IN_STORAGE(FaultFamily.CRASHES),
  /** Power cut inside one of the next steps of a snapshot on the node's disk; value: which. */
  CRASH_IN_SNAPSHOT(FaultFamily.CRASHES),
  /** The node starts if it is down, and restarts if it is up but has failed. */
  RESTART(null),
  /** The named nodes are partitioned from the others. */
  PARTITION(FaultFamily.PARTITIONS),
  /** Messages from the first node to the second are dropped. */
  CUT(FaultFamily.PARTITIONS),
  /** The node's outgoing (value 0) or incoming (value 1) messages are dropped. */
  HALF_ISOLATE(FaultFamily.PARTITIONS),
  /** The other nodes are split into two partitions that both reach only the named node. */
  BRIDGE(FaultFamily.PARTITIONS),
  /** All cuts and clogs of the network end. */
  HEAL(null),
  /** The connection between two nodes breaks; what is in flight is lost. */
  RESET(FaultFamily.CONNECTIONS),
  /** Messages from the first node to the second are delayed; value: milliseconds. */
  CLOG(FaultFamily.CONNECTIONS),
  /** Links stall one by one and resume in another order; value: milliseconds. */
  SWIZZLE_CLOG(FaultFamily.CONNECTIONS),
  /** The node's process pauses; value: milliseconds. */
  FREEZE(FaultFamily.PAUSES),
  /** The node's machine is suspended, and its monotonic clock pauses; value: milliseconds. */
  SLEEP(FaultFamily.PAUSES),
  /** The node's disk stalls; value: milliseconds. */
  STALL(FaultFamily.SLOW_DISKS),
  /** The node's disk becomes slower; value: the latency factor. */
  SLOW_DISK(FaultFamily.SLOW_DISKS),
  /** The node's next sync fails. */
  FAIL_SYNC(FaultFamily.DISK_ERRORS),
  /** The node's disk is full. */
  FILL_DISK(FaultFamily.DISK_ERRORS),
  /** The node's disk has free space again. */
  FREE_DISK(null),
  /** The node's disk runs low on space. */
  RUN_LOW(FaultFamily.DISK_ERRORS),
  /** A snapshot step fails on the node's disk; value: ordinal of the snapshot fault. */
  FAIL_SNAPSHOT(FaultFamily.SNAPSHOTS),
  /** The node is asked to take a snapshot. */
  TAKE_SNAPSHOT(FaultFamily.SNAPSHOTS),
  /**
   * The node is partitioned and receives commands at the same instant, so that a leader's log
   * diverges; value: number of commands.
   */
  WRITE_APART(FaultFamily.SNAPSHOTS),
  /**
   * The node, if it is the leader, is asked to transfer leadership to the second node, or to any
   * node (value 1).
   */
  TRANSFER(FaultFamily.HANDOVERS),
  /** The node is closed gracefully. */
  CLOSE(FaultFamily.HANDOVERS),
  /** One bit of the log on the node's disk flips. */
  FLIP_BIT(FaultFamily.DAMAGE),
  /** One bit of a snapshot on the node's disk flips. */
  FLIP_SNAPSHOT_BIT(FaultFamily.DAMAGE),
  /** The next snapshot on the node's disk does not survive a power cut, though it was synced. */
  LOSE_SNAPSHOT_SYNC(FaultFamily.DAMAGE),
  /**
   * Clients send the node a command on which every state machine fails. A simulated operator then
   * skips it and restarts the members; value: the operator's polling interval in milliseconds.
   */
  SEND_UNREADABLE(null),
  /**
   * The node is upgraded to a newer version, and restarts if it is up; value: the operator's
   * polling interval in milliseconds.
   */
  UPGRADE(null),
  /**
   * Clients send an upgraded leader a command that only the newer version understands. Members of
   * the current version stop at it.
   */
  SEND_NEWER(null),
  /** The node's disk is replaced with an empty one. */
  EMPTY_DISK(null),
  /** A copy of the node's disk is saved. */
  COPY_DISK(null),
  /**
   * The saved copy of the node's disk is restored; value: 1 if another member first falls behind
   * and the leader is partitioned after reporting the node's loss; 2 for the same with the node as
   * the previous leader.
   */
  PUT_DISK_BACK(null),
  /** The node's disk is replaced with a copy of the second node's. */
  SWAP_DISK(null),
  /**
   * The node's disk is replaced with that of a member of the same name in another group of the same
   * name; value: seed of that group.
   */
  MOUNT_FOREIGN_DISK(null),
  /**
   * The node's disk is replaced with its counterpart from a forked copy of the group, after both
   * have advanced; value: seed of the copy.
   */
  MOUNT_TWIN_DISK(null),
  /**
   * The named nodes lose power, and their disks are rolled back to saved copies, whatever that
   * loses; value: which copy, modulo their number. A plan with this fault is a {@link RollbackRun}.
   */
  ROLL_BACK(null),
  /** The node receives a random membership change; value: its seed. */
  CHANGE_MEMBERS(null),
  /**
   * The leader is partitioned from some members as soon as it has written a configuration entry;
   * value: seed that selects them.
   */
  PART_MEMBERS(null),
  /** The node's wall clock is set; value: milliseconds, either way. */
  SET_WALL_CLOCK(FaultFamily.CLOCKS),
  /** The node's monotonic clock runs at another rate; value: per mille of true time. */
  CLOCK_RATE(FaultFamily.CLOCKS),
  /**
   * The node loses its disk, whichever node it is, provided that a quorum of counting voters
   * remains; value: 1 to lose it even if none remains.
   */
  LOSE_DISK(null),
  /** The node's next lives use bootstrap AUTO (value 0) or NEVER (value 1) on a replaced disk. */
  SET_BOOTSTRAP(null),
  /** The node's next lives use another election timeout; value: milliseconds. */
  SET_ELECTION_TIMEOUT(null),
  /** The node's next lives use other limits for replication and snapshots; value: their seed. */
  SET_LIMITS(null),
  /** The node is asked to make the first nodes the only members; value: how many. */
  RESIZE(null),
  /**
   * A second group with the same cluster, group and node ids has the addresses of the nodes named
   * for its own members, for some election timeouts; value: seed of that group.
   */
  MISDIRECT(null),
  /** A non-member forwards a command and a membership change to the node; value: their seed. */
  FORWARD_AS_NON_MEMBER(null),
  /**
   * After the faults, and under load, a member with a long round trip joins or recovers; value:
   * seed of the change.
   */
  CHANGE_WITH_DISTANT_MEMBER(null),
  /** The same for a change while one voter has a full disk. */
  CHANGE_WITH_FULL_DISK(null),
  /** The same for a change that adds a node that never starts, or replaces an unknown id. */
  CHANGE_WITH_WRONG_NODE(null),
  /** The node replaces its state with a snapshot of the second node, or of one that it chooses. */
  REPAIR_REPLICA(null),
  /** The node streams an online backup; value: 1 for a local one, which needs no quorum. */
  BACKUP(null),
  /**
   * All nodes are lost. The initial members import the newest complete backup, and the later faults
   * strike that new group.
   */
  RESTORE_BACKUP(null),
  /**
   * All other nodes lose their disks. The node is forced to continue alone, and the later faults
   * strike that new group.
   */
  FORCE_RECOVERY(null),
  /** The node is asked to turn read-only mode on (value 1) or off (value 0). */
  SET_READ_ONLY(null),
  /**
   * The node changes the election timeout and the snapshot trigger of the second node, which may be
   * itself; value: milliseconds.
   */
  RECONFIGURE(null),
  /** The node makes the second node, which may be itself, start an election. */
  TRIGGER_ELECTION(null),
  /** The node restarts with a state machine of a higher application version. */
  RAISE_VERSION(null),
  /** The node is asked to finalize the upgrade. */
  FINALIZE_UPGRADE(null),
  /** The node receives a command that the validator rejects. */
  SEND_INVALID(null),
  /** The node receives a command that needs the higher application version. */
  SEND_VERSIONED(null),
  /** The node receives commands that expect its current term; value: milliseconds between them. */
  SEND_IN_TERM(null),
  /** The node receives more bytes of commands at once than the append window holds. */
  FILL_WINDOW(null),
  /**
   * The checksum of the node's state differs from now on, until it loads a snapshot or restarts.
   */
  DIVERGE(null),
  /** The node is asked for a replica check. */
  CHECK_REPLICAS(null),
  /**
   * The node's state machine fails at its next batch or snapshot load, in this life or a later one.
   */
  BREAK_STATE_MACHINE(null),
  /** The only initial member is partitioned, loses its disk and may bootstrap a second group. */
  FORM_SECOND_GROUP(null),
  /**
   * Three members play figure 8 of the Raft paper, and the two leaders restart while the third
   * member is partitioned.
   */
  FIGURE_EIGHT(null),
  /**
   * After the faults, and under load, the members restart with slow state machines and disks, and
   * transfer the leadership; value: milliseconds per batch.
   */
  SERVE_UNDER_LOAD(null),
  /**
   * After the faults, all disks are slow for a while, during which the leader restarts; value:
   * election timeouts per fsync.
   */
  SLOW_ALL_DISKS(null);

  private final FaultFamily family;

  FaultKind(FaultFamily family) {
    this.family = family;
  }

  /** Returns the fault's family, or null if it is not generated as part of one. */
  public FaultFamily family() {
    return family;
  }

  /** Returns whether the fault is one that only {@link Profile#OPERATIONS} draws. */
  boolean isOperation() {
    return compareTo(BACKUP) >= 0;
  }
}
