package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Bootstrap;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.Origin;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks Single Group (I16): one deployment never has two groups that acknowledge writes. It
 * reports a second group as soon as empty nodes have elected its leader, which is before its first
 * write.
 *
 * <p>One case is exempt, because it is what a request means: all initial members were empty at the
 * same time, one of them had bootstrap AUTO, and none of the voters had heard of the existing
 * group. Then the documented remedy is applied: these nodes restart empty, without a request.
 */
final class BootstrapWatch {
  /** A node with a working disk has recorded what it heard after this time. */
  private static final long RECORDED_AFTER_NANOS = 1_000_000_000;

  private final SimCluster cluster;
  private final MembershipHistory history;
  private final List<SimNode> founders;
  private final Map<String, Contact> contacts = new HashMap<>();

  /** Whether a request has met initial members that were all empty, after the first commit. */
  private boolean isRequestedAgain;

  /** A node's contact with its group since it got its current disk. */
  private static final class Contact {
    private int disk;

    /** Time of the first message of the group in this life; -1 before it. */
    private long heardAt = -1;

    private boolean isRecorded;
    private long checkedTerm;
    private long votedTerm;

    /** Why it must not have cast its vote in {@link #votedTerm}, or null. */
    private String objectionToVote;
  }

  BootstrapWatch(SimCluster cluster, MembershipHistory history, int founders) {
    this.cluster = cluster;
    this.history = history;
    this.founders = cluster.nodes().subList(0, founders);
    cluster.nodes().forEach(node -> contacts.put(node.nodeId(), new Contact()));
    cluster.afterEachBoot(this::started);
    cluster.afterEachStep(this::check);
    cluster.network().onReceive((to, sender, message) -> received(to, sender));
  }

  /** Returns whether the node has received a message from its group in its current life. */
  boolean hasHeardGroup(SimNode node) {
    return contacts.get(node.nodeId()).heardAt >= 0;
  }

  private void started(SimNode node) {
    Contact contact = contacts.get(node.nodeId());
    contact.isRecorded &= contact.disk == node.disks();
    contact.disk = node.disks();

    contact.heardAt = -1;
    contact.checkedTerm = 0;
    HardState stored = node.disk().hardState();
    long votedTerm = stored.votedFor() == null ? 0 : stored.term();
    if (votedTerm != contact.votedTerm) {
      contact.votedTerm = votedTerm;
      contact.objectionToVote = null;
    }
    if (cluster.ledger().lastIndex() == 0 || node.log().lastIndex() > 0) {
      return;
    }
    isRequestedAgain |=
        founders.stream().allMatch(founder -> founder.log().lastIndex() == 0)
            && founders.stream().anyMatch(BootstrapWatch::isEmptyInAuto);
    if (!isEmptyInAuto(node)) {
      loop().reached(WorldMark.EMPTY_START_WITH_NEVER);
    } else if (isMajority(founders.stream().filter(BootstrapWatch::isEmptyInAuto).count())) {
      loop().reached(WorldMark.EMPTY_MAJORITY_IN_AUTO);
    }
  }

  private static boolean isEmptyInAuto(SimNode node) {
    return node.log().lastIndex() == 0 && node.options().getBootstrap() == Bootstrap.AUTO;
  }

  private void received(String to, Origin sender) {
    Contact contact = contacts.get(to);
    if (contact.heardAt < 0 && sender.groupId() != 0) {
      contact.heardAt = loop().nowNanos();
    }
  }

  private void check(SimNode node) {
    if (!node.isRunning() || node.isStranger()) {
      return;
    }
    Contact contact = contacts.get(node.nodeId());
    if (!contact.isRecorded && contact.heardAt >= 0) {
      SimDisk disk = node.machine().disk();
      if (node.hasFailed()
          || node.isShortOfRoom()
          || disk.isStalled()
          || node.machine().isFrozen()) {
        contact.heardAt = loop().nowNanos();
      }
      contact.isRecorded =
          loop().nowNanos() - contact.heardAt > RECORDED_AFTER_NANOS && disk.pendingWrites() == 0;
    }
    // A vote cannot be withdrawn, so only what the node knew before it counts against it.
    if (node.votedFor() != null && contact.votedTerm != node.term()) {
      contact.votedTerm = node.term();
      contact.objectionToVote = objection(node);
    }
    if (node.isLeader() && contact.checkedTerm != node.term()) {
      contact.checkedTerm = node.term();
      checkLeader(node);
    }
  }

  private void checkLeader(SimNode leader) {
    long groupId = history.newest().groupId();
    if (groupId == 0 || leader.memberships().inForce().groupId() == groupId) {
      return;
    }
    // A candidate of the first bootstrap may win a past term late. Its voters have the group's log.
    List<SimNode> voters =
        founders.stream().filter(node -> node == leader || isEmptyVoter(node, leader)).toList();
    if (!isMajority(voters.size()) || voters.stream().allMatch(node -> node.disks() == 1)) {
      return;
    }
    List<String> objections =
        voters.stream()
            .map(
                node ->
                    node == leader ? objection(node) : contacts.get(node.nodeId()).objectionToVote)
            .filter(Objects::nonNull)
            .toList();
    if (!objections.isEmpty()) {
      throw cluster.violation(
          "I16",
          format(
              "%s leads a second group while the first has committed %d entries, although %s",
              leader.nodeId(), cluster.ledger().lastIndex(), String.join(" and ", objections)));
    }
    loop().reached(WorldMark.SECOND_BOOTSTRAP_REQUESTED);
    isRequestedAgain = false;
    voters.forEach(SimNode::takeOut);
    voters.forEach(this::rejoin);
  }

  private static boolean isEmptyVoter(SimNode node, SimNode leader) {
    HardState state = node.disk().hardState();
    return node.log().lastIndex() == 0
        && state.term() == leader.term()
        && leader.nodeId().equals(state.votedFor());
  }

  /** Returns why a node must not have taken part in a bootstrap, or null. */
  private String objection(SimNode node) {
    Contact contact = contacts.get(node.nodeId());
    if (contact.isRecorded || contact.heardAt >= 0) {
      return node.nodeId() + " has heard from that group";
    }
    return isRequestedAgain
        ? null
        : node.nodeId() + " has had no request to which all initial members were empty";
  }

  private void rejoin(SimNode node) {
    for (SimNode other : cluster.nodes()) {
      if (other != node) {
        cluster.network().reset(node.nodeId(), other.nodeId());
      }
    }
    cluster.network().forgetLate();
    node.machine().disk().empty();
    node.bootstrapOnNewDisk(Bootstrap.NEVER);
    cluster.boot(node);
  }

  private boolean isMajority(long count) {
    return count > founders.size() / 2;
  }

  private SimLoop loop() {
    return cluster.world().loop();
  }
}
