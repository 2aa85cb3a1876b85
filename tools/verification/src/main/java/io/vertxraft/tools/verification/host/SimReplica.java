package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.RaftCore;
import io.vertxraft.testkit.impl.DiskImage;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.snapshot.SnapshotShelf;
import java.util.function.Consumer;

/** One run of a replica, from the opening of its storage until it stops. */
public final class SimReplica {
  private final SimHost host;
  private final String groupId;
  private final long incarnation;
  final DiskImage disk;
  final LogChain log;
  final SnapshotShelf snapshots;

  /** The group that this incarnation knew in its previous run, or 0. */
  private final long earlierIdentity;

  private RaftCore core;
  private boolean stopped;
  private Consumer<ReplicaProbe> pendingReport = any -> {};

  /** The oracles' view; null until the replica knows its group's identity. */
  ReplicaProbe probe;

  /** Whether the oracles have yet to see the latest step. */
  boolean unchecked;

  SimReplica(SimHost host, String groupId, long incarnation, long earlierIdentity) {
    this.earlierIdentity = earlierIdentity;
    this.host = host;
    this.groupId = groupId;
    this.incarnation = incarnation;
    SimDisk device = host.machine().disk();
    this.disk = device.image(groupId);
    this.log = device.acceptedLog(groupId);
    this.snapshots = device.snapshots(groupId);
  }

  /** Returns the replica's node. */
  public SimHost host() {
    return host;
  }

  /** Returns the id of the replica's node. */
  public String nodeId() {
    return host.nodeId();
  }

  /** Returns the group's id. */
  public String groupId() {
    return groupId;
  }

  /** Returns the incarnation of the replica's data. */
  public long incarnation() {
    return incarnation;
  }

  /** Returns the consensus state, for reading only; null before the replica has started. */
  public RaftCore core() {
    return core;
  }

  /** Returns whether the replica has started and not stopped. */
  public boolean isRunning() {
    return core != null && !stopped;
  }

  /** Returns whether the replica runs and is quiescent. */
  public boolean isQuiescent() {
    return isRunning() && core.quiescence().isQuiescent();
  }

  /** Returns the group's identity, or 0 if the replica does not know it yet. */
  long identity() {
    return core == null ? earlierIdentity : core.groupId();
  }

  void started(RaftCore startedCore) {
    core = startedCore;
  }

  /** Makes a report to the oracles as soon as they know the replica; replaces an earlier one. */
  void whenKnown(Consumer<ReplicaProbe> report) {
    pendingReport = report;
    if (probe != null) {
      known(probe);
    }
  }

  void known(ReplicaProbe view) {
    probe = view;
    pendingReport.accept(view);
    pendingReport = any -> {};
  }

  void stopped() {
    stopped = true;
  }

  @Override
  public String toString() {
    if (!isRunning()) {
      return format("%s on %s is not running", groupId, nodeId());
    }
    return format(
        "%s on %s is %s%s of term %d, leader %s, log ..%d, committed %d, applied %d, %s",
        groupId,
        nodeId(),
        isQuiescent() ? "quiescent " : "",
        core.roleKind(),
        core.term(),
        core.leaderId(),
        core.log().lastIndex(),
        core.commitIndex(),
        core.appliedIndex(),
        core.configuration());
  }
}
