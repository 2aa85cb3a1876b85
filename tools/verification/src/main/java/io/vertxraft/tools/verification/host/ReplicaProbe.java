package io.vertxraft.tools.verification.host;

import io.vertxraft.LeaderLease;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.testkit.impl.DiskImage;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.oracle.NodeProbe;
import io.vertxraft.testkit.impl.snapshot.SnapshotShelf;

/**
 * The oracles' view of one node in one group, across its replica's runs and incarnations. The data
 * of a deleted replica stays visible, because {@link DeletionOracle} judges deletions.
 */
final class ReplicaProbe implements NodeProbe {
  private static final DiskImage NO_DISK = new DiskImage();

  private final String nodeId;
  private final GroupHistory group;
  private SimReplica replica;
  private int runs;
  private int incarnations;

  ReplicaProbe(String nodeId, GroupHistory group) {
    this.nodeId = nodeId;
    this.group = group;
  }

  GroupHistory group() {
    return group;
  }

  void attach(SimReplica next) {
    if (replica == null || replica.incarnation() != next.incarnation()) {
      incarnations++;
    }
    runs++;
    replica = next;
    next.known(this);
  }

  private RaftCore core() {
    return replica.core();
  }

  @Override
  public String nodeId() {
    return nodeId;
  }

  @Override
  public int life() {
    return runs;
  }

  @Override
  public boolean isRunning() {
    return replica != null && replica.isRunning();
  }

  @Override
  public long term() {
    return core().term();
  }

  @Override
  public String votedFor() {
    return core().votedFor();
  }

  @Override
  public boolean isLeader() {
    return core().isLeader();
  }

  @Override
  public long commitIndex() {
    return core().commitIndex();
  }

  @Override
  public Configuration configuration() {
    return core().configuration();
  }

  @Override
  public Configuration electorate() {
    LogView log = core().log();
    // The leader's first entry did not exist yet when the votes were counted.
    MembershipEntry before = log.memberships().at(log.firstIndexOfTermAt(log.lastIndex()) - 1);
    return before.isKnown() ? before.configuration() : null;
  }

  @Override
  public long lastIndex() {
    return core().log().lastIndex();
  }

  @Override
  public long lastTerm() {
    return core().log().lastTerm();
  }

  @Override
  public LogChain log() {
    return replica.log;
  }

  @Override
  public DiskImage disk() {
    return replica == null ? NO_DISK : replica.disk;
  }

  @Override
  public SnapshotShelf snapshots() {
    return replica == null ? SnapshotShelf.EMPTY : replica.snapshots;
  }

  @Override
  public long validLeaseTerm() {
    NodeRuntime node = replica.host().node(replica.groupId());
    LeaderLease lease = node == null || node.core() != core() ? null : node.lease();
    return lease != null && lease.valid() ? lease.getEpoch() : 0;
  }

  @Override
  public int disks() {
    return incarnations;
  }

  @Override
  public boolean hasLostEntries() {
    return incarnations > 1;
  }

  @Override
  public long durableIndex() {
    return core().log().durableIndex();
  }
}
