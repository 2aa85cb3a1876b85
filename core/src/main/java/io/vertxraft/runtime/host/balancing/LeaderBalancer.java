package io.vertxraft.runtime.host.balancing;

import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.spi.RaftScheduler;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Transfers leaderships to voters that lead at least two fewer groups than this node. Every
 * transfer narrows a difference and none reverses it, so the numbers settle. Confined to the host's
 * context.
 *
 * <p>It runs every five election timeouts, and takes idle groups first and each group at most once
 * a minute. The target must have been up for ten election timeouts, be caught up, not be drained
 * and have no lower priority.
 */
final class LeaderBalancer {
  private static final int ROUND_TIMEOUTS = 5;

  /** How many election timeouts a node must have been up before it receives leaderships. */
  private static final int STABLE_TIMEOUTS = 10;

  private final HostParts parts;
  private final LeaderOffers offers;

  /** The groups that were refused. They are offered after all others, so that they block none. */
  private final Set<String> refused = new TreeSet<>();

  private RaftScheduler.Timer timer;
  private boolean isStopped;

  LeaderBalancer(HostParts parts, LeaderOffers offers) {
    this.parts = parts;
    this.offers = offers;
  }

  void start() {
    if (parts.options().isBalanceLeaders()) {
      // A random phase keeps nodes that start together from acting together.
      schedule(parts.scheduler().random(ROUND_TIMEOUTS * parts.electionTimeoutNanos()));
    }
  }

  void stop() {
    isStopped = true;
    if (timer != null) {
      timer.cancel();
    }
  }

  private void schedule(long delayNanos) {
    timer = parts.scheduler().schedule(delayNanos, () -> new Round().next());
  }

  /** Returns whether a node is healthy enough to receive leaderships. */
  private boolean isStable(PeerHost peer, long now) {
    return peer.isUp()
        && !peer.isDraining()
        && !peer.isRestarting()
        && now - peer.since() >= STABLE_TIMEOUTS * parts.electionTimeoutNanos();
  }

  /** Returns whether a group's leadership may go to a node, which still checks its own replica. */
  private boolean mayMove(Replica replica, String target) {
    ReplicaView view = replica.view();
    return view.ready()
        && !offers.rests(replica.groupId())
        && !view.configuration().isChanging()
        && !view.lagging().contains(target)
        && !view.replaying().contains(target)
        && offers.priority(replica, target)
            >= Math.max(1, offers.priority(replica, parts.nodeId()));
  }

  /** Sends one batch after the other, each to the node that then leads the fewest groups. */
  private final class Round {
    private final Map<String, Integer> targets = new TreeMap<>();
    private int own = parts.liveness().leaders();
    private List<Replica> leaders;

    Round() {
      long now = parts.scheduler().nanoTime();
      parts.liveness().peers().stream()
          .filter(peer -> isStable(peer, now))
          .forEach(peer -> targets.put(peer.nodeId(), peer.leaders()));
    }

    void next() {
      while (!isStopped && !parts.liveness().isDraining(parts.nodeId())) {
        targets.values().removeIf(count -> own - count < 2);
        if (targets.isEmpty()) {
          break;
        }
        String target = Collections.min(targets.entrySet(), Map.Entry.comparingByValue()).getKey();
        List<Replica> batch = batch(target);
        if (!batch.isEmpty()) {
          offers
              .offer(target, batch, own)
              .onSuccess(
                  outcome -> parts.scheduler().execute(() -> offered(target, batch, outcome)));
          return;
        }
        targets.remove(target);
      }
      if (!isStopped) {
        schedule(ROUND_TIMEOUTS * parts.electionTimeoutNanos());
      }
    }

    private List<Replica> batch(String target) {
      if (leaders == null) {
        leaders = offers.leaders();
        leaders.sort(Comparator.comparing(replica -> refused.contains(replica.groupId())));
        refused.removeIf(
            id -> parts.replicas().get(id) == null || !parts.replicas().get(id).view().leads());
      }
      // Stop at the mean, so that all targets fill evenly.
      int count = targets.get(target);
      int sum = own + targets.values().stream().mapToInt(Integer::intValue).sum();
      int toMean = Math.max(1, sum / (targets.size() + 1) - count);
      int sizeMax = parts.liveness().congestion().limit(LeaderOffers.BATCH_MAX);
      int size = Math.min(sizeMax, Math.min(toMean, (own - count) / 2));
      return leaders.stream().filter(replica -> mayMove(replica, target)).limit(size).toList();
    }

    private void offered(String target, List<Replica> batch, LeaderOffers.Outcome outcome) {
      int moved = outcome.moved().size();
      own -= moved;
      targets.merge(target, moved, Integer::sum);
      refused.addAll(outcome.problems().keySet());
      leaders.removeIf(replica -> outcome.problems().containsKey(replica.groupId()));
      if (moved == 0 || moved + outcome.problems().size() < batch.size()) {
        targets.remove(target);
      }
      next();
    }
  }
}
