package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;

/** Injects one fault of the voters after another and, independently, faults of the clients. */
final class Faults {
  private final Run run;
  private final Oracles oracles;
  private final SimRandom random;
  private final SimRandom clientRandom;
  private final Runnable startClient;
  private boolean sparesClients;

  Faults(Run run, Oracles oracles, Runnable startClient) {
    this.run = run;
    this.oracles = oracles;
    this.random = run.loop.random("voter faults");
    this.clientRandom = run.loop.random("client faults");
    this.startClient = startClient;
  }

  /** Injects faults for at least this long. All voters run and are connected afterwards. */
  void inject(long ms) {
    long endNanos = run.now() + Run.nanos(ms);
    long replaceNanos =
        run.loop.seed() % 3 == 0 ? run.now() + Run.nanos(random.below(ms / 2)) : endNanos;
    scheduleClientFault();
    while (run.now() < endNanos) {
      if (run.now() >= replaceNanos) {
        replaceNanos = endNanos;
        replaceVoters();
      }
      disturbVoters();
      oracles.runFor(500 + random.exponential(1_000));
    }
    sparesClients = true;
  }

  private void disturbVoters() {
    SimNode leader = run.cluster.leaderAmong(run.voters);
    SimNode one = leader != null && random.chance(0.6) ? leader : Run.pick(random, run.voters);
    List<SimNode> victims = random.chance(0.35) ? run.voters : List.of(one);
    long ms = duration(random);
    switch ((int) random.below(7)) {
      case 0, 1 -> restart(victims, ms / 2);
      case 2, 3 -> {
        run.reachedIf(
            victims.size() == run.voters.size() && ms > Run.SESSION_TIMEOUT_MS,
            Mark.ALL_VOTERS_PAUSED);
        victims.forEach(node -> node.machine().freeze(Run.nanos(ms)));
        oracles.runFor(ms);
      }
      case 4, 5 -> partition(victims, ms);
      default -> {
        drift(one);
        if (leader != null) {
          leader.runtime().transferLeadership();
        }
      }
    }
  }

  /** Draws a time on either side of the session timeout. */
  private static long duration(SimRandom from) {
    return from.between(50, Run.SESSION_TIMEOUT_MS * (from.chance(0.5) ? 1 : 2));
  }

  private void restart(List<SimNode> victims, long downMs) {
    for (SimNode node : victims) {
      if (random.chance(0.5)) {
        node.machine().crash();
      } else {
        node.machine().kill();
      }
    }
    oracles.runFor(downMs);
    victims.forEach(run.cluster::boot);
  }

  private void partition(List<SimNode> victims, long ms) {
    SimNetwork network = run.cluster.network();
    for (SimNode node : victims) {
      switch ((int) random.below(4)) {
        case 0 -> network.mute(node.nodeId());
        case 1 -> network.deafen(node.nodeId());
        default -> network.isolate(node.nodeId());
      }
    }
    oracles.runFor(ms);
    network.healAll();
  }

  private void drift(SimNode voter) {
    double share = random.chance(0.5) ? 1 : random.fraction();
    voter.machine().clock().setRate(1 + share * (Run.VOTER_RATE_MAX - 1));
  }

  /** Starts voters that are down. */
  void boot(List<SimNode> nodes) {
    for (SimNode node : nodes) {
      drift(node);
      run.cluster.boot(node);
    }
  }

  /** Clients are spared meanwhile: one that misses the whole change cannot find the new voters. */
  private void replaceVoters() {
    sparesClients = true;
    oracles.runUntil(
        () -> run.liveClients().stream().allMatch(each -> each.impairedUntilNanos() < run.now()),
        3 * Run.SESSION_TIMEOUT_MS);
    List<SimNode> old = run.voters;
    List<SimNode> next = run.cluster.nodes().subList(old.size(), 2 * old.size());
    boot(next);
    List<Member> members = new ArrayList<>();
    next.forEach(
        node ->
            members.add(new Member(node.nodeId(), "sim", run.cluster.nodes().indexOf(node) + 1)));
    oracles.runUntil(() -> run.cluster.leaderAmong(old) != null, 10_000);
    Future<MembershipReport> change =
        run.cluster
            .leaderAmong(old)
            .runtime()
            .changeMembership(new MembershipChange().setMembers(members));
    oracles.runUntil(change::isComplete, 30_000);
    run.check(change.succeeded(), Rule.LIVENESS, "the voters were not replaced: %s", change);
    run.voters = next;
    oracles.runFor(Run.SESSION_TIMEOUT_MS * 2);
    old.forEach(node -> node.machine().kill());
    run.reached(Mark.VOTERS_REPLACED);
    oracles.runFor(Run.SESSION_TIMEOUT_MS);
    sparesClients = false;
  }

  private void scheduleClientFault() {
    run.loop.after(
        Run.nanos(clientRandom.exponential(1_200)),
        () -> {
          if (!sparesClients) {
            disturb(Run.pick(clientRandom, run.liveClients()));
          }
          scheduleClientFault();
        });
  }

  private void disturb(SimClient client) {
    long ms = duration(clientRandom);
    switch ((int) clientRandom.below(12)) {
      case 0, 1, 2 -> client.pause(ms, false);
      case 3 -> client.pause(ms, true);
      case 4, 5, 6 -> client.cut(ms, true, true);
      case 7 -> client.cut(ms, false, true);
      case 8 -> client.cut(ms, true, false);
      case 9 -> client.drift();
      case 10 -> {
        client.die();
        startClient.run();
      }
      default -> {
        client.leave();
        startClient.run();
      }
    }
  }
}
