package io.vertxraft.testkit.impl.run;

import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.NodeState;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Requests random membership changes during the fault phase, and restores the initial membership at
 * the end.
 */
final class MembershipTraffic {
  private static final int PATIENCE_TIMEOUTS = 5;

  private final SimCluster cluster;
  private final ChangeRequests changes;
  private final int founders;
  private final long electionTimeoutMs;

  /** Nodes that were followers when the initial membership was requested, with their life. */
  private final Map<SimNode, Integer> following = new HashMap<>();

  /** Members that may lose their data; never so many that a majority needs one of them. */
  private final Set<String> fragile;

  MembershipTraffic(SimCluster cluster, ChangeRequests changes, SimulationPlan plan) {
    this.cluster = cluster;
    this.changes = changes;
    this.founders = plan.members();
    this.electionTimeoutMs = plan.options().getElectionTimeoutMs();
    this.fragile = plan.fragile();
  }

  /** Submits a change derived from the seed to a node. */
  void ask(SimNode node, long seed) {
    SimRandom random = new SimRandom(seed, "change of members");
    if (random.chance(0.15)) {
      node.runtime().cancelMembershipChange();
      return;
    }
    MembershipChange change =
        new MembershipChange().setSilenceLimitMs(Swarm.magnitude(random, 300, 30_000));
    List<String> ids = new ArrayList<>(cluster.nodes().stream().map(SimNode::nodeId).toList());
    if (cluster.nodes().stream().anyMatch(SimNode::isWitness) && random.chance(0.6)) {
      replaceLikeWithLike(node, change, random);
      return;
    }
    // Only a request that lists all members can limit how many of them are fragile.
    if (random.chance(0.4) || !fragile.isEmpty()) {
      int voters = (int) random.between(1, ids.size());
      List<String> chosen = new ArrayList<>();
      while (chosen.size() < voters) {
        chosen.add(ids.remove((int) random.below(ids.size())));
      }
      while (!isSolid(chosen)) {
        chosen.remove(chosen.stream().filter(fragile::contains).findFirst().orElseThrow());
      }
      if (chosen.isEmpty()) {
        return;
      }
      change.setMembers(chosen.stream().map(cluster::member).toList());
      if (!ids.isEmpty() && random.chance(0.3)) {
        change.addLearner(cluster.member(ids.get((int) random.below(ids.size()))));
      }
    } else {
      if (random.chance(0.6)) {
        change.remove(ids.remove((int) random.below(ids.size())));
      }
      Member comes = cluster.member(ids.get((int) random.below(ids.size())));
      if (random.chance(0.8)) {
        change.add(comes);
      } else {
        change.addLearner(comes);
      }
    }
    changes.submit(node, change);
  }

  /**
   * Few random sets of voters are valid with a witness. Prefers to replace a voter that is down.
   */
  private void replaceLikeWithLike(SimNode asked, MembershipChange change, SimRandom random) {
    List<String> voters =
        new ArrayList<>(asked.isRunning() ? asked.configuration().voters() : founderIds());
    SimNode anyVoter = cluster.node(voters.get((int) random.below(voters.size())));
    SimNode leaves =
        voters.stream()
            .map(cluster::node)
            .filter(voter -> !voter.isRunning())
            .findFirst()
            .orElse(anyVoter);
    List<SimNode> spares =
        cluster.nodes().stream()
            .filter(
                node -> !voters.contains(node.nodeId()) && node.isWitness() == leaves.isWitness())
            .toList();
    if (!spares.isEmpty()) {
      voters.set(
          voters.indexOf(leaves.nodeId()), spares.get((int) random.below(spares.size())).nodeId());
      if (isSolid(voters)) {
        changes.submit(asked, change.setMembers(voters.stream().map(cluster::member).toList()));
      }
    }
  }

  /** Asks a node to make the first {@code size} nodes the only members. */
  void resize(SimNode node, int size) {
    List<String> ids = cluster.nodes().stream().limit(size).map(SimNode::nodeId).toList();
    if (isSolid(ids)) {
      changes.submit(node, onlyVoters(cluster, ids));
    }
  }

  static MembershipChange onlyVoters(SimCluster cluster, List<String> ids) {
    return new MembershipChange().setMembers(ids.stream().map(cluster::member).toList());
  }

  /**
   * Partitions a leader from the old members, the new members or all of them, as soon as it has
   * written the next configuration entry.
   */
  void part(SimNode leader, long seed) {
    SimRandom random = new SimRandom(seed, "members apart");
    if (!leader.isRunning() || !leader.isLeader()) {
      return;
    }
    long before = leader.memberships().index();
    boolean onlyIfJoint = random.chance(0.5);
    boolean hasWritten =
        cluster.runUntil(
            () ->
                leader.isRunning()
                    && leader.memberships().index() > before
                    && (!onlyIfJoint || leader.configuration().isJoint()),
            PATIENCE_TIMEOUTS * electionTimeoutMs);
    if (!hasWritten) {
      return;
    }
    if (random.chance(0.5)) {
      cluster.network().seemsGone(leader.nodeId());
    }
    Configuration now = leader.configuration();
    Set<String> others =
        switch ((int) random.below(3)) {
          case 0 -> now.isJoint() ? now.outgoing() : now.voters();
          case 1 -> now.voters();
          default -> now.members();
        };
    for (String other : others) {
      if (!other.equals(leader.nodeId())) {
        cluster.network().cut(leader.nodeId(), other);
      }
    }
    if (random.chance(0.5)) {
      leader.runtime().snapshot();
    }
  }

  /** Returns whether the voters that never lose data form a majority. */
  private boolean isSolid(List<String> voters) {
    long solid = voters.stream().filter(id -> !fragile.contains(id)).count();
    return voters.isEmpty() || solid > voters.size() / 2;
  }

  /** Returns whether the initial membership is restored and no change is in progress. */
  boolean foundersAreBack() {
    SimNode leader = cluster.leader();
    if (leader == null) {
      return false;
    }
    MembershipEntry now = leader.memberships().inForce();
    return !now.isKnown()
        || (!now.isChanging()
            && !now.isJoint()
            && leader.commitIndex() >= leader.memberships().index()
            && now.configuration().learners().isEmpty()
            && cluster.nodes().stream()
                .limit(founders)
                .allMatch(node -> MembershipHistory.isOnRecordedDisk(now, node))
            && now.configuration().voters().equals(new TreeSet<>(founderIds())));
  }

  /**
   * Returns a node that followed the group until its removal and was not notified, or null. A node
   * that was absent learns of its removal later, when it asks.
   */
  SimNode whoTakesItselfForAMember() {
    return cluster.nodes().stream()
        .skip(founders)
        .filter(node -> node.isRunning() && !node.isStranger() && !node.hasFailed())
        .filter(node -> following.getOrDefault(node, 0) == node.life())
        .filter(node -> node.hasHeardLeader(electionTimeoutMs))
        .filter(node -> node.state() == NodeState.RUNNING)
        .findFirst()
        .orElse(null);
  }

  private List<String> founderIds() {
    return cluster.nodes().stream().limit(founders).map(SimNode::nodeId).toList();
  }

  /** Asks the leader once to restore the initial membership. */
  void askForFounders() {
    SimNode leader = cluster.leader();
    if (leader != null && !foundersAreBack()) {
      for (SimNode node : cluster.nodes()) {
        long held = leader.matchIndex(node.nodeId());
        if (node.isRunning() && held > 0 && held >= leader.memberships().index()) {
          following.put(node, node.life());
        }
      }
      changes.submit(leader, onlyVoters(cluster, founderIds()));
    }
  }
}
