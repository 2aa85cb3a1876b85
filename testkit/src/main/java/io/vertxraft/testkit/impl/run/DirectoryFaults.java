package io.vertxraft.testkit.impl.run;

import io.vertx.core.Future;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RoleKind;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Replaces a member's storage directory with an empty one, an older copy, another member's, one of
 * another group of the same name, or one of a forked copy of its own group. Skips a fault that
 * would destroy the only copy of committed data.
 */
final class DirectoryFaults {
  private static final long FOREIGN_LOAD = 50;
  private static final int FOREIGN_TIMEOUTS = 20;
  private static final int LEADER_TIMEOUTS = 10;

  private final SimCluster cluster;
  private final MembershipHistory history;
  private final RaftOptions options;
  private final int founders;

  /** Members that may lose their data. The others together never lose any. */
  private final Set<String> fragile;

  private final Map<String, SimDisk.Copy> copies = new HashMap<>();
  private final boolean membersStay;
  private final boolean versionsStay;
  private boolean disksAreKnown;

  DirectoryFaults(SimCluster cluster, MembershipHistory history, SimulationPlan plan) {
    this.cluster = cluster;
    this.history = history;
    this.options = plan.options();
    this.founders = plan.members();
    this.fragile = plan.fragile();
    this.membersStay = !plan.changesMembers();
    this.versionsStay =
        plan.faults().stream().noneMatch(fault -> fault.kind() == FaultKind.UPGRADE);
  }

  /** Checks whether the group can by now distinguish a member's new disk from its old one. */
  void look() {
    if (!fragile.isEmpty()) {
      disksAreKnown();
    }
  }

  /** Saves a copy of the node's disk. */
  void copy(SimNode node) {
    if (!node.isStranger()) {
      copies.put(node.nodeId(), node.machine().disk().copy());
    }
  }

  /** Replaces the node's disk with an empty one. */
  void empty(SimNode node) {
    if (disksAreKnown() || leavesQuorum(node)) {
      wipe(node);
    }
  }

  /**
   * Any node loses its disk. During the first election it must restart with bootstrap NEVER: in
   * AUTO it would complete a majority that is empty and cannot know of the group.
   *
   * @param evenWithoutQuorum whether the loss may stop the group permanently; safety must still
   *     hold
   */
  void lose(SimNode node, boolean evenWithoutQuorum) {
    boolean isAllowed =
        history.newest().isKnown()
            ? evenWithoutQuorum || leavesQuorum(node)
            : founders >= 3 && node.neverBootstrapsAgain();
    if (isAllowed) {
      wipe(node);
    }
  }

  private boolean leavesQuorum(SimNode lost) {
    return history.newest().isKnown()
        && history.isCountingQuorum(node -> node != lost && !fragile.contains(node.nodeId()));
  }

  private void wipe(SimNode node) {
    MembershipEntry.Member member = history.newest().member(node.nodeId());
    if (member != null && member.votes()) {
      cluster.world().loop().reached(WorldMark.VOTER_LOST_DISK);
      if (founders == 1 && node == cluster.nodes().get(0)) {
        cluster.world().loop().reached(WorldMark.SOLE_FOUNDER_LOST_DISK);
      }
    }
    node.takeOut();
    node.machine().disk().empty();
  }

  /**
   * Restores the saved copy of the node's disk. This is done at any time if the others hold the
   * lost entries, and otherwise only while the leader can report the loss to the node.
   *
   * @param inNeed whether another member first falls behind, and the leader is partitioned after
   *     its report; only the node's knowledge of its loss then keeps the others from proceeding
   *     without the lost entries
   */
  void putBack(SimNode node, boolean inNeed) {
    SimDisk.Copy copy = copies.get(node.nodeId());
    if (copy == null || !disksAreKnown() || !node.machine().disk().isOriginOf(copy)) {
      return;
    }
    if (inNeed && membersStay) {
      leaveOneBehind(node);
    }
    node.takeOut();
    SimNode leader = cluster.leader();
    if (cluster.canDoWithout(node, fragile)) {
      node.machine().disk().restore(copy);
      cluster.world().loop().reached(WorldMark.OLDER_COPY_MOUNTED);
    } else if (membersStay && leader != null && knowsBest(leader, node)) {
      node.machine().disk().restore(copy);
      cluster.world().loop().reached(WorldMark.OLDER_COPY_MOUNTED);
      letTell(leader, node, leader.matchIndex(node.nodeId()));
      if (inNeed) {
        cluster.network().isolate(leader.nodeId());
      }
    }
  }

  /**
   * Restores the saved copy of the leader's disk while some followers lag. The followers that hold
   * its committed entries report them and are then partitioned. Only that report keeps the node and
   * the lagging followers from proceeding without those entries.
   */
  void putLeaderBack(SimNode node) {
    SimDisk.Copy copy = copies.get(node.nodeId());
    long patienceMs = LEADER_TIMEOUTS * options.getElectionTimeoutMs();
    if (copy == null
        || !membersStay
        || !disksAreKnown()
        || !node.machine().disk().isOriginOf(copy)
        || founders < 3
        || !leads(node, patienceMs)) {
      return;
    }
    List<SimNode> others =
        cluster.nodes().stream().filter(other -> other != node && isSound(other)).toList();
    List<SimNode> behind = others.stream().limit(founders / 2).toList();
    List<SimNode> witnesses = others.stream().skip(founders / 2).toList();
    if (witnesses.isEmpty() || others.size() < founders - 1) {
      return;
    }
    behind.forEach(other -> cluster.network().cutOneWay(node.nodeId(), other.nodeId()));
    boolean isNeeded =
        cluster.runUntil(
            () ->
                node.isRunning()
                    && behind.stream()
                        .allMatch(o -> !o.isRunning() || o.lastIndex() < node.commitIndex())
                    && witnesses.stream()
                        .allMatch(
                            witness ->
                                witness.isRunning() && witness.commitIndex() >= node.commitIndex()),
            patienceMs);
    if (isNeeded && node.isLeader() && knowsBest(node, node)) {
      long held = node.commitIndex();
      node.takeOut();
      node.machine().disk().restore(copy);
      cluster.world().loop().reached(WorldMark.OLDER_COPY_OF_LEADER_MOUNTED);
      letTell(witnesses.get(0), node, held);
      witnesses.forEach(witness -> cluster.network().isolate(witness.nodeId()));
    }
  }

  private boolean leads(SimNode node, long patienceMs) {
    SimNode leader = cluster.leader();
    if (leader != null && leader != node) {
      leader.runtime().transferLeadership(node.nodeId());
    }
    return cluster.runUntil(() -> node.isRunning() && node.isLeader(), patienceMs);
  }

  private boolean isSound(SimNode node) {
    return !fragile.contains(node.nodeId())
        && node.isRunning()
        && !node.isStranger()
        && !node.machine().isFrozen()
        && !node.machine().disk().isStalled();
  }

  /** Makes the node and the leader form a quorum without the members that never lose data. */
  private void leaveOneBehind(SimNode node) {
    long timeoutMs = options.getElectionTimeoutMs();
    if (cluster.leader() == null) {
      cluster.network().healAll();
      cluster.runUntil(() -> cluster.leader() != null, LEADER_TIMEOUTS * timeoutMs);
    }
    if (cluster.leader() == node) {
      node.runtime().transferLeadership();
      cluster.run(timeoutMs);
    }
    SimNode leader = cluster.leader();
    if (leader == null || leader == node) {
      return;
    }
    List<SimNode> behind =
        cluster.nodes().stream()
            .filter(other -> other != leader && !fragile.contains(other.nodeId()))
            .limit((founders - 1) / 2)
            .toList();
    behind.forEach(other -> cluster.network().cutOneWay(leader.nodeId(), other.nodeId()));
    cluster.runUntil(
        () ->
            leader.isRunning()
                && behind.stream()
                    .allMatch(
                        other ->
                            !other.isRunning()
                                || (other.lastIndex() < leader.commitIndex()
                                    && other.lastIndex() < leader.matchIndex(node.nodeId()))),
        LEADER_TIMEOUTS * timeoutMs);
  }

  /** Returns whether no election is open and the leader itself tracks the acknowledgements. */
  private boolean knowsBest(SimNode leader, SimNode node) {
    return !leader.machine().isFrozen()
        && !leader.machine().disk().isStalled()
        && leader.runtime().core().isReady()
        && cluster.nodes().stream()
            .allMatch(
                other ->
                    other.disk().hardState().term() <= leader.term()
                        && (other == node
                            || other == leader
                            || !other.isRunning()
                            || other.runtime().core().roleKind() != RoleKind.CANDIDATE));
  }

  /**
   * Starts the node in contact with the best-informed member, after dropping the messages that it
   * sent from its newer disk. If it does not learn of its loss in time, it gets an empty disk.
   */
  private void letTell(SimNode leader, SimNode node, long held) {
    SimNetwork network = cluster.network();
    cluster.nodes().stream()
        .filter(other -> other != node)
        .forEach(other -> network.reset(node.nodeId(), other.nodeId()));
    network.forgetLate();
    network.heal(leader.nodeId(), node.nodeId());
    cluster.boot(node);
    node.mustCatchUp(held);
    boolean isTold =
        cluster.runUntil(
            () ->
                node.isRunning() && node.runtime().core().handshake().hasAnswered(leader.nodeId()),
            options.getElectionTimeoutMs() / 2);
    if (isTold) {
      cluster.world().loop().reached(WorldMark.OLDER_COPY_TOLD);
    } else {
      empty(node);
    }
  }

  /** Replaces the node's disk with a copy of another member's. */
  void mountCopyOf(SimNode other, SimNode node) {
    SimDisk.Copy copy = other.machine().disk().copy();
    if (disksAreKnown() && other != node && copy.belongsTo(other.nodeId())) {
      node.takeOut();
      node.mountStrange(copy, "belongs to node '" + other.nodeId() + "'");
      cluster.world().loop().reached(WorldMark.DISK_OF_ANOTHER_MEMBER_MOUNTED);
    }
  }

  /** Mounts the disk of a member of the same name from another group of the same name. */
  void mountForeign(SimNode node, long seed) {
    if (!disksAreKnown()) {
      return;
    }
    SimCluster other = new SimCluster(seed, founders, options);
    letWork(other);
    node.takeOut();
    node.mountStrange(
        other.node(node.nodeId()).machine().disk().copy(), "belongs to another group 'sim'");
    cluster.world().loop().reached(WorldMark.DISK_OF_ANOTHER_GROUP_MOUNTED);
  }

  private void letWork(SimCluster other) {
    other.bootAll();
    other.clients().start(FOREIGN_LOAD);
    other.run(FOREIGN_TIMEOUTS * options.getElectionTimeoutMs());
  }

  /**
   * Mounts the node's disk from a forked copy of the whole group, as after a restore from two
   * backups. This requires that both histories have an entry with the same index and term, and that
   * a majority of the others holds this group's version. Otherwise committed entries are
   * indistinguishable from uncommitted ones, or it is undecidable which member is wrong. Members of
   * different versions do not compare their logs.
   */
  void mountTwin(SimNode node, long seed) {
    SimNode leader = cluster.leader();
    boolean isWhole = cluster.nodes().stream().allMatch(this::isWhole);
    if (!membersStay
        || !versionsStay
        || !isWhole
        || !disksAreKnown()
        || leader == null
        || leader == node) {
      return;
    }
    SimCluster twin = new SimCluster(seed, founders, options);
    for (SimNode original : cluster.nodes()) {
      twin.node(original.nodeId()).machine().disk().restore(original.machine().disk().copy());
    }
    // The oracles do not know the content of these disks.
    twin.world().loop().onStep(owner -> {});
    letWork(twin);
    Future<Void> unused = leader.runtime().transferLeadership();
    LogChain there = twin.node(node.nodeId()).disk().log();
    if (cluster.runUntil(
        () -> hasOther(there, node), LEADER_TIMEOUTS * options.getElectionTimeoutMs())) {
      node.takeOut();
      node.mountStrange(
          twin.node(node.nodeId()).machine().disk().copy(), "as after a restore from two backups");
      cluster.world().loop().reached(WorldMark.DISK_OF_ANOTHER_HISTORY_MOUNTED);
    }
  }

  private boolean isWhole(SimNode node) {
    return !node.isStranger() && node.machine().disk().damaged(options.getGroupId()).isEmpty();
  }

  /** Returns whether most other members hold an entry whose content differs in the given log. */
  private boolean hasOther(LogChain there, SimNode node) {
    SimNode leader = cluster.leader();
    if (leader == null || leader.disk().log().firstIndex() > 1 || there.firstIndex() > 1) {
      return false;
    }
    LogChain here = leader.disk().log();
    long index = Math.min(Math.min(leader.commitIndex(), here.lastIndex()), there.lastIndex());
    while (index > 0 && here.termAt(index) != there.termAt(index)) {
      index--;
    }
    if (index == 0 || here.chainHashAt(index) == there.chainHashAt(index)) {
      return false;
    }
    long last = index;
    long witnesses =
        cluster.nodes().stream()
            .filter(other -> other != node && !fragile.contains(other.nodeId()))
            .filter(other -> other.disk().log().contains(last, here.chainHashAt(last)))
            .count();
    return witnesses > founders / 2;
  }

  /**
   * Returns whether the log permanently records the disk of each initial member, so that any leader
   * can detect a replaced disk.
   */
  private boolean disksAreKnown() {
    if (!disksAreKnown) {
      disksAreKnown =
          cluster.nodes().stream()
              .limit(founders)
              .filter(node -> !fragile.contains(node.nodeId()))
              .allMatch(DirectoryFaults::knowsAllDisks);
    }
    return disksAreKnown;
  }

  private static boolean knowsAllDisks(SimNode node) {
    if (!node.isRunning()) {
      return false;
    }
    long index = node.memberships().index();
    List<MembershipEntry.Member> members = node.memberships().inForce().members();
    return !members.isEmpty()
        && members.stream().allMatch(member -> member.incarnation() != 0)
        && node.commitIndex() >= index
        && node.durableIndex() >= index;
  }
}
