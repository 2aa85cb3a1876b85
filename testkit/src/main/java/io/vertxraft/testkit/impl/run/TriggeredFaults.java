package io.vertxraft.testkit.impl.run;

import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Holds faults that have a {@link Trigger}, and releases them when their state occurs. */
final class TriggeredFaults {
  /** A fault waits for its state for this many election timeouts. */
  private static final int PATIENCE_TIMEOUTS = 40;

  private static final long NANOS_PER_MS = 1_000_000;

  /** A fault and an instant: the end of its wait while it is armed, then its time to strike. */
  private record Timed(long nanos, Fault fault) {}

  private final SimCluster cluster;
  private final SimLoop loop;
  private final BootstrapWatch bootstraps;
  private final long patienceNanos;
  private final List<Timed> armed = new ArrayList<>();
  private final Set<Trigger.State> awaited = EnumSet.noneOf(Trigger.State.class);
  private final List<Timed> due = new ArrayList<>();

  /** For nodes that started with a new disk: the index that was committed at that time. */
  private final Map<String, Long> refillTargets = new HashMap<>();

  private String fetching;
  private long fetchingAt = -1;

  TriggeredFaults(SimCluster cluster, BootstrapWatch bootstraps, long electionTimeoutMs) {
    this.cluster = cluster;
    this.loop = cluster.world().loop();
    this.bootstraps = bootstraps;
    this.patienceNanos = PATIENCE_TIMEOUTS * electionTimeoutMs * NANOS_PER_MS;
    cluster.afterEachBoot(
        node -> {
          if (node.disks() > 1 && node.log().lastIndex() == 0) {
            refillTargets.put(node.nodeId(), cluster.ledger().lastIndex());
          }
        });
    cluster.onEachSend(
        (from, to, message) -> {
          if (message instanceof SnapshotRequest) {
            fetching = from;
            fetchingAt = loop.nowNanos();
          }
        });
  }

  /** Lets a fault wait for its state from now on. */
  void arm(Fault fault) {
    armed.add(new Timed(loop.nowNanos() + patienceNanos, fault));
    awaited.add(fault.trigger().state());
  }

  /** Runs the cluster for a span of virtual time, and gives due faults to {@code strike}. */
  void run(long ms, Consumer<Fault> strike) {
    long end = loop.nowNanos() + ms * NANOS_PER_MS;
    while (!armed.isEmpty() || !due.isEmpty()) {
      long until = due.isEmpty() ? end : Math.min(end, due.get(0).nanos());
      if (loop.runUntil(this::hasOccurred, Math.max(0, until - loop.nowNanos()))) {
        release();
      } else if (!due.isEmpty() && due.get(0).nanos() <= end) {
        strike.accept(due.remove(0).fault());
      } else {
        break;
      }
    }
    loop.runUntil(end);
  }

  private boolean hasOccurred() {
    for (Trigger.State state : awaited) {
      if (subjectOf(state) != null) {
        return true;
      }
    }
    return false;
  }

  private void release() {
    armed.removeIf(waiting -> waiting.nanos() < loop.nowNanos());
    awaited.clear();
    for (Iterator<Timed> waiting = armed.iterator(); waiting.hasNext(); ) {
      Fault fault = waiting.next().fault();
      Trigger trigger = fault.trigger();
      String subject = subjectOf(trigger.state());
      if (subject == null) {
        awaited.add(trigger.state());
      } else {
        waiting.remove();
        loop.reached(markOf(trigger.state()));
        due.add(
            new Timed(loop.nowNanos() + trigger.afterMs() * NANOS_PER_MS, fault.about(subject)));
      }
    }
    due.sort(Comparator.comparingLong(Timed::nanos));
  }

  private static WorldMark markOf(Trigger.State state) {
    return switch (state) {
      case BOOTSTRAP -> WorldMark.FAULT_DURING_BOOTSTRAP;
      case FIRST_CONTACT -> WorldMark.FAULT_AT_FIRST_CONTACT;
      case REFILL -> WorldMark.FAULT_DURING_REFILL;
      case SNAPSHOT_INSTALL -> WorldMark.FAULT_DURING_SNAPSHOT_INSTALL;
      case PROMOTION -> WorldMark.FAULT_BEFORE_PROMOTION;
      case JOINT -> WorldMark.FAULT_IN_JOINT_PHASE;
    };
  }

  /** Returns the id of a node that is in the state, or null. */
  private String subjectOf(Trigger.State state) {
    return switch (state) {
      case BOOTSTRAP -> runningNode(this::hasVotedInBootstrap);
      case FIRST_CONTACT -> runningNode(this::isAtFirstContact);
      case REFILL -> runningNode(this::isHalfRefilled);
      case SNAPSHOT_INSTALL -> fetchingAt == loop.nowNanos() ? fetching : null;
      case PROMOTION -> memberOfLeader(TriggeredFaults::isBeforePromotion);
      case JOINT -> memberOfLeader(TriggeredFaults::isInOneHalf);
    };
  }

  private String runningNode(Predicate<SimNode> isInState) {
    for (SimNode node : cluster.nodes()) {
      if (node.isRunning() && isInState.test(node)) {
        return node.nodeId();
      }
    }
    return null;
  }

  private boolean hasVotedInBootstrap(SimNode node) {
    return cluster.ledger().lastIndex() == cluster.ledger().startIndex()
        && node.votedFor() != null
        && !node.votedFor().equals(node.nodeId());
  }

  private boolean isAtFirstContact(SimNode node) {
    return node.lastIndex() == 0 && node.disks() > 1 && bootstraps.hasHeardGroup(node);
  }

  private boolean isHalfRefilled(SimNode node) {
    long target = refillTargets.getOrDefault(node.nodeId(), 0L);
    long held = node.durableIndex();
    if (held == 0 || held >= target) {
      return false;
    }
    for (SimNode other : cluster.nodes()) {
      long last = other.log().lastIndex();
      if (other != node
          && last >= held
          && last < target
          && node.configuration().isVoter(other.nodeId())) {
        return false;
      }
    }
    return true;
  }

  private String memberOfLeader(BiPredicate<SimNode, MembershipEntry.Member> isInState) {
    SimNode leader = cluster.leader();
    if (leader != null) {
      for (MembershipEntry.Member member : leader.memberships().inForce().members()) {
        if (isInState.test(leader, member)) {
          return member.id();
        }
      }
    }
    return null;
  }

  private static boolean isBeforePromotion(SimNode leader, MembershipEntry.Member member) {
    return !member.votes()
        && member.wish() == MembershipEntry.Seat.VOTER
        && leader.matchIndex(member.id()) >= leader.memberships().index();
  }

  private static boolean isInOneHalf(SimNode leader, MembershipEntry.Member member) {
    return leader.configuration().isJoint()
        && member.outgoing() != (member.seat() == MembershipEntry.Seat.VOTER);
  }
}
