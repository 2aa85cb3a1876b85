package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimLoop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Judges the creation and deletion of replicas. */
final class DeletionOracle {
  /** A destroyed group stays destroyed. */
  static final String DESTROYED = "I19";

  /** Data is deleted only after a committed removal or destruction, and after its tombstone. */
  static final String DELETION = "I20";

  /** A deleted replica's incarnation never returns. */
  static final String INCARNATION = "I21";

  /** One id never has two live groups. */
  static final String UNIQUE_GROUP = "I30";

  private record Key(String nodeId, String groupId, long incarnation) {}

  private final HostOracles oracles;
  private final SimLoop loop;

  /** The replicas whose state machine was destroyed or whose data was deleted. */
  private final Set<Key> ended = new HashSet<>();

  /** The group of each replica that has ever known it. */
  private final Map<Key, GroupHistory> groups = new HashMap<>();

  /** The ids of the groups that a call has asked to destroy. */
  private final Set<String> doomed = new HashSet<>();

  DeletionOracle(HostOracles oracles, SimLoop loop) {
    this.oracles = oracles;
    this.loop = loop;
  }

  private static Key key(SimReplica replica) {
    return new Key(replica.nodeId(), replica.groupId(), replica.incarnation());
  }

  /** A replica announces the incarnation under which it votes and acknowledges. */
  void announced(SimHost host, String groupId, long incarnation) {
    if (oracles.isEnabled() && ended.contains(new Key(host.nodeId(), groupId, incarnation))) {
      loop.fail(
          INCARNATION,
          format(
              "%s runs group %s with the incarnation %016x of a replica that it has deleted",
              host.nodeId(), groupId, incarnation),
          null);
    }
  }

  /** The first replica of a group has started. */
  void begun(GroupHistory group, List<SimHost> hosts) {
    for (SimHost host : hosts) {
      GroupHistory other = groupOf(host, group.groupId());
      if (other != null
          && other != group
          && other.destroyedAt() == 0
          && !group.groupId().equals(Roster.REGISTRY)) {
        throw oracles.violation(
            UNIQUE_GROUP, format("%s has started while %s holds %s", group, host.nodeId(), other));
      }
    }
  }

  void destructionRequested(String groupId) {
    doomed.add(groupId);
  }

  /** A run of a replica has ended. */
  void stopped(SimReplica replica) {
    if (replica.probe != null) {
      groups.put(key(replica), replica.probe.group());
    }
  }

  /** Returns the group that a node's stored replica belongs to, or null if that is unknown. */
  GroupHistory groupOf(SimHost host, String groupId) {
    GroupCatalog.Replica stored = host.machine().disk().replica(groupId);
    SimReplica last = host.lastRun(groupId);
    if (stored == null) {
      return null;
    }
    return last != null && last.incarnation() == stored.incarnation() && last.probe != null
        ? last.probe.group()
        : groups.get(new Key(host.nodeId(), groupId, stored.incarnation()));
  }

  /** A host replaces a replica by a tombstone. */
  void burying(SimHost host, String groupId) {
    GroupHistory group = groupOf(host, groupId);
    // A registry is replaced without its own consent.
    if (group != null && !groupId.equals(Roster.REGISTRY)) {
      long incarnation = host.machine().disk().replica(groupId).incarnation();
      oracles.afterThisStep(() -> requireRemoved(host.nodeId(), incarnation, group));
    }
  }

  private void requireRemoved(String nodeId, long incarnation, GroupHistory group) {
    // A creation whose coordinator is gone is destroyed without a terminal entry.
    if (doomed.contains(group.groupId()) && group.oracles().ledger().lastIndex() == 0) {
      group.discard();
    }
    MembershipEntry committed = group.membership();
    if (group.destroyedAt() == 0 && committed.counts(nodeId, incarnation)) {
      throw oracles.violation(
          DELETION,
          format(
              "%s deletes its replica of %s, which is a voter of the committed configuration %s",
              nodeId, group, committed.configuration()));
    }
  }

  /** A host removes a replica without a tombstone. */
  void discarding(SimHost host, String groupId) {
    GroupHistory group = groupOf(host, groupId);
    if (group != null && host.machine().disk().image(groupId).hardState().votedFor() != null) {
      loop.fail(
          DELETION,
          format("%s discards its replica of %s, which has voted", host.nodeId(), group),
          null);
    }
  }

  /** A host destroys a replica's state machine or deletes its log. */
  void deleting(SimHost host, String groupId) {
    SimDisk disk = host.machine().disk();
    if (disk.replica(groupId) != null) {
      loop.fail(
          DELETION,
          format(
              "%s deletes data of group %s before its tombstone is durable",
              host.nodeId(), groupId),
          null);
    }
    for (GroupCatalog.Tombstone tombstone : disk.tombstones()) {
      if (tombstone.groupId().equals(groupId)) {
        ended.add(new Key(host.nodeId(), groupId, tombstone.incarnation()));
      }
    }
  }
}
