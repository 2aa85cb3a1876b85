package io.vertxraft.testkit.impl.run;

import io.vertxraft.testkit.impl.run.Trigger.State;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws the history of a deployment: it grows and shrinks, loses disks, changes its options and
 * receives foreign traffic. Further faults wait for the states of each recovery. The result is a
 * flat list, so any part of an episode can be left out.
 */
final class RecoveryDraw {
  /** Election timeouts that an episode gets at most. A leader begins a refill after ten. */
  private static final int EPISODE_TIMEOUTS = 24;

  /** Time for the bootstrap, beside some election timeouts. */
  private static final long BOOTSTRAP_MS = 200;

  private static final long SEEDS = 1L << 40;
  private static final List<State> STATES =
      List.of(
          State.FIRST_CONTACT, State.REFILL, State.SNAPSHOT_INSTALL, State.PROMOTION, State.JOINT);

  private final SimRandom draw;
  private final List<String> nodes;
  private final int founders;
  private final long timeoutMs;
  private final List<Fault> faults = new ArrayList<>();

  /** How many nodes, from the first on, are voters if all resizing so far has succeeded. */
  private int size;

  RecoveryDraw(SimRandom draw, List<String> nodes, int founders, long timeoutMs) {
    this.draw = draw;
    this.nodes = nodes;
    this.founders = founders;
    this.timeoutMs = timeoutMs;
    this.size = founders;
  }

  /** Returns a length of a run that leaves time for a few episodes. */
  static long lengthMs(SimRandom draw, long timeoutMs) {
    return BOOTSTRAP_MS + (8 + draw.between(1, 2) * EPISODE_TIMEOUTS) * timeoutMs;
  }

  /** Returns the faults drawn so far. */
  List<Fault> faults() {
    return faults;
  }

  /** Adds episodes of disk loss and resizing, and changes for the liveness phase. */
  void addRecoveries(long ms) {
    if (founders >= 3 && draw.chance(0.4)) {
      disturbBootstrap();
    }
    long at = BOOTSTRAP_MS + timeouts(2, 4);
    if (founders < 3 && nodes.size() >= 3) {
      resize(at, (int) draw.between(3, nodes.size()));
      at += timeouts(3, 5);
    }
    for (; at < ms; at += timeouts(EPISODE_TIMEOUTS / 2, EPISODE_TIMEOUTS)) {
      switch ((int) draw.below(5)) {
        case 3 -> scaleDownAndUp(at);
        case 4 -> change(at);
        default -> loseDisk(at);
      }
    }
    for (FaultKind trial :
        List.of(
            FaultKind.CHANGE_WITH_DISTANT_MEMBER,
            FaultKind.CHANGE_WITH_FULL_DISK,
            FaultKind.CHANGE_WITH_WRONG_NODE)) {
      if (nodes.size() > founders && draw.chance(0.25)) {
        add(0, trial, draw.below(SEEDS));
      }
    }
  }

  /**
   * Adds options that differ between the nodes, from the start and by a rolling restart.
   *
   * @param last an initial member whose priority does not keep it from leading
   */
  void addOptions(long ms, String last) {
    boolean hasOwnLimits = draw.chance(0.5);
    boolean shortens = draw.chance(0.5);
    long longMs = timeouts(5, 7);

    for (String node : nodes) {
      add(
          0,
          FaultKind.SET_ELECTION_TIMEOUT,
          shortens || node.equals(last) ? longMs : anyTimeoutMs(),
          node);
      if (hasOwnLimits) {
        add(0, FaultKind.SET_LIMITS, draw.below(SEEDS), node);
      }
    }
    // A rolling restart leaves the leader for last; here it is partitioned before its turn.
    long at = draw.between(ms / 4, ms / 2);
    add(at, FaultKind.TRANSFER, 0, Fault.LEADER, last);
    at += timeouts(4, 8);
    long rolledTo = shortens ? timeoutMs : anyTimeoutMs();
    long pauseMs = draw.chance(0.8) ? 0 : timeouts(0, 2);
    boolean rolls = shortens || draw.chance(0.3);
    for (String node : nodes) {
      if (rolls && !node.equals(last)) {
        at += pauseMs;
        add(at, FaultKind.SET_ELECTION_TIMEOUT, rolledTo, node);
        add(at, FaultKind.KILL, 0, node);
        add(at, FaultKind.RESTART, 0, node);
      }
    }
    at += draw.chance(0.5) ? 0 : timeouts(3, 8);
    add(at, FaultKind.PARTITION, 0, Fault.LEADER);
    add(at + timeouts(4, 10), FaultKind.HEAL, 0);
  }

  /** Never shorter than the group's, which the heartbeat interval is drawn for. */
  private long anyTimeoutMs() {
    return draw.chance(0.7) ? timeoutMs : timeouts(1, 2);
  }

  /** Makes some or all nodes use bootstrap NEVER once their disk has been replaced. */
  void addBootstrapModes() {
    double never = draw.chance(0.5) ? 0 : draw.chance(0.5) ? 1 : 0.5;
    for (String node : nodes) {
      if (draw.chance(never)) {
        add(0, FaultKind.SET_BOOTSTRAP, 1, node);
      }
    }
  }

  /** Adds traffic from a second group and from a non-member. */
  void addForeignTraffic(long ms) {
    List<String> reached = new ArrayList<>(List.of(anyVoter()));
    nodes.stream()
        .filter(node -> !reached.contains(node) && draw.chance(0.3))
        .toList()
        .forEach(reached::add);
    faults.add(new Fault(1 + draw.below(ms), FaultKind.MISDIRECT, reached, draw.below(SEEDS)));
    add(1 + draw.below(ms), FaultKind.FORWARD_AS_NON_MEMBER, draw.below(SEEDS), Fault.LEADER);
  }

  /** One initial member delays the bootstrap, or one loses its disk in the middle of it. */
  private void disturbBootstrap() {
    if (draw.chance(0.5)) {
      add(0, FaultKind.PARTITION, 0, anyVoter());
      add(timeouts(1, 6), FaultKind.HEAL, 0);
    }
    if (draw.chance(0.7)) {
      nodes.forEach(node -> add(0, FaultKind.SET_BOOTSTRAP, 1, node));
      long after = Swarm.magnitude(draw, 1, 30) - 1;
      String victim = draw.chance(0.5) ? Fault.SUBJECT : anyVoter();
      when(0, State.BOOTSTRAP, after, FaultKind.LOSE_DISK, victim);
      when(0, State.BOOTSTRAP, after + timeouts(0, 1), FaultKind.RESTART, victim);
      if (draw.chance(0.5)) {
        when(0, State.BOOTSTRAP, after, FaultKind.PARTITION, Fault.LEADER);
        when(0, State.BOOTSTRAP, timeouts(2, 5), FaultKind.HEAL);
      }
    }
  }

  private void loseDisk(long start) {
    String victim = founders == 1 && draw.chance(0.5) ? nodes.get(0) : anyVoter();
    String lagging = anyVoter();
    long at = start;
    boolean lags = !lagging.equals(victim) && draw.chance(0.7);
    if (lags) {
      // A voter that is low on disk space answers heartbeats, so the leader keeps its quorum.
      add(at, FaultKind.RUN_LOW, 0, lagging);
      at += timeouts(1, 3);
      add(at + timeouts(12, 16), FaultKind.FREE_DISK, 0, lagging);
    }
    add(at, FaultKind.LOSE_DISK, draw.chance(0.05) ? 1 : 0, victim);
    if (draw.chance(0.3)) {
      add(at, FaultKind.PARTITION, 0, victim);
      add(at + timeouts(0, 3), FaultKind.HEAL, 0);
    }
    add(at + draw.below(timeoutMs / 4), FaultKind.RESTART, 0, victim);
    State state = draw.chance(lags ? 0.7 : 0.2) ? State.REFILL : anyOf(STATES);
    if (lags) {
      when(at, state, 0, FaultKind.FREE_DISK, lagging);
    }
    strikeDuring(at, state);
  }

  /** The removed nodes return with empty disks, before they are added again. */
  private void scaleDownAndUp(long start) {
    int before = size;
    resize(start, (int) draw.between(1, Math.max(1, before / 2)));
    long at = start + timeouts(2, 4);
    boolean isContactLate = draw.chance(0.7);
    for (String node : nodes.subList(size, before)) {
      add(at, FaultKind.LOSE_DISK, 0, node);
      if (isContactLate) {
        add(at, FaultKind.PARTITION, 0, node);
      }
      add(at + draw.below(timeoutMs), FaultKind.RESTART, 0, node);
    }
    if (isContactLate) {
      at += timeouts(2, 3);
      add(at, FaultKind.HEAL, 0);
    }
    if (draw.chance(0.3)) {
      strikeDuring(at, State.FIRST_CONTACT);
    } else {
      at += timeouts(2, 6);
      add(at, FaultKind.CRASH, 0, Fault.LEADER);
      if (draw.chance(0.4)) {
        for (String node : nodes.subList(size, before)) {
          add(at, FaultKind.KILL, 0, node);
          add(at, FaultKind.RESTART, 0, node);
        }
      }
      at += timeouts(4, 8);
      add(at, FaultKind.RESTART, 0, Fault.LEADER);
    }
    at += timeouts(1, 6);
    resize(at, (int) draw.between(Math.min(3, nodes.size()), nodes.size()));
    strikeDuring(at, anyOf(STATES));
  }

  private void change(long at) {
    if (draw.chance(0.5)) {
      resize(at, (int) draw.between(Math.min(3, nodes.size()), nodes.size()));
    } else {
      add(at, FaultKind.CHANGE_MEMBERS, draw.below(SEEDS), Fault.LEADER);
    }
    strikeDuring(at, anyOf(List.of(State.PROMOTION, State.JOINT, State.SNAPSHOT_INSTALL)));
  }

  /** Asks twice, in case there is no leader the first time. */
  private void resize(long at, int newSize) {
    size = newSize;
    add(at, FaultKind.RESIZE, size, Fault.LEADER);
    add(at + 2 * timeoutMs, FaultKind.RESIZE, size, Fault.LEADER);
  }

  /** Adds faults for the leader, the recovering node, or both, and what ends them. */
  private void strikeDuring(long at, State state) {
    long after =
        draw.chance(state == State.REFILL ? 0.8 : 0.5) ? 0 : Swarm.magnitude(draw, 1, timeoutMs);
    long over = after + timeouts(2, 10);
    switch ((int) draw.below(7)) {
      case 0, 1, 2 -> {
        when(at, state, after, FaultKind.PARTITION, Fault.LEADER);
        when(at, state, over, FaultKind.HEAL);
      }
      case 3, 4 -> {
        when(at, state, after, draw.chance(0.5) ? FaultKind.CRASH : FaultKind.KILL, Fault.LEADER);
        when(at, state, over, FaultKind.RESTART, Fault.LEADER);
      }
      case 5 -> {
        when(at, state, after, FaultKind.LOSE_DISK, Fault.LEADER);
        when(at, state, after + timeouts(0, 2), FaultKind.RESTART, Fault.LEADER);
      }
      default -> {}
    }
    switch ((int) draw.below(7)) {
      case 0, 1, 2 ->
          when(
              at, state, after, draw.chance(0.5) ? FaultKind.CRASH : FaultKind.KILL, Fault.SUBJECT);
      case 3 -> when(at, state, after, FaultKind.LOSE_DISK, Fault.SUBJECT);
      case 4 -> {
        when(
            at,
            state,
            after,
            draw.chance(0.5) ? FaultKind.PARTITION : FaultKind.RUN_LOW,
            Fault.SUBJECT);
        when(at, state, over, FaultKind.HEAL);
        when(at, state, over, FaultKind.FREE_DISK, Fault.SUBJECT);
      }
      default -> {}
    }
    when(at, state, after + draw.below(timeoutMs), FaultKind.RESTART, Fault.SUBJECT);
  }

  private void add(long at, FaultKind kind, long value, String... ids) {
    faults.add(new Fault(at, kind, List.of(ids), value));
  }

  private void when(long at, State state, long afterMs, FaultKind kind, String... ids) {
    faults.add(new Fault(at, kind, List.of(ids), 0, new Trigger(state, afterMs)));
  }

  private long timeouts(int low, int high) {
    return draw.between(low * timeoutMs, high * timeoutMs);
  }

  private String anyVoter() {
    return anyOf(nodes.subList(0, size));
  }

  private <T> T anyOf(List<T> from) {
    return from.get((int) draw.below(from.size()));
  }
}
