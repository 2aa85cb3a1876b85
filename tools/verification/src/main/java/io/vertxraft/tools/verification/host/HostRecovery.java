package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.DrainOptions;
import io.vertxraft.MembershipChange;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks that all groups recover without client traffic: after the faults, after the loss of a node
 * while they are quiescent, and after its return.
 */
final class HostRecovery {
  /** Idle groups become quiescent, unless a member does not support that. */
  static final String QUIESCENCE = "L5";

  private static final int CONVERGENCE_TIMEOUTS = 300;
  private static final int FAILOVER_TIMEOUTS = 15;
  private static final int PROBLEMS_SHOWN_MAX = 3;

  private final HostRun run;
  private final SimHosts hosts;
  private final HostClients clients;
  private final SimRandom random;

  HostRecovery(HostRun run, HostClients clients) {
    this.run = run;
    this.hosts = run.hosts;
    this.clients = clients;
    this.random = hosts.loop().random("host recovery");
  }

  void check() {
    settle("after the faults");
    SimHost victim = hosts.host(HostRun.pick(random, HostRun.NODES));
    List<GroupHistory> survivors = survivors(victim);
    RepairCheck repairs =
        victim.options().getReplaceAfterMs() == 0
            ? null
            : new RepairCheck(run, victim, survivors, random.chance(0.25));
    lose(victim);
    await(
        SimHosts.PROGRESS,
        FAILOVER_TIMEOUTS,
        "without " + victim.nodeId(),
        group ->
            survivors.contains(group) && group.isLive() && !isLedWithout(group, victim)
                ? "has no leader"
                : null);
    for (int i = 0; i < 3 && !survivors.isEmpty(); i++) {
      String groupId = HostRun.pick(random, survivors).groupId();
      SimReplica leader = hosts.leader(groupId);
      if (leader != null && leader.host().isHost() && leader.host() != victim) {
        hosts.failureOf(clients.write(leader.host(), groupId));
      }
    }
    // Otherwise the node returns at some moment of its repair.
    if (repairs != null && random.chance(0.7)) {
      repairs.await();
    }
    if (!victim.isUp()) {
      await(
          QUIESCENCE,
          CONVERGENCE_TIMEOUTS,
          "while " + victim.nodeId() + " is down",
          group -> survivors.contains(group) ? restlessness(group) : null);
      run.reached(HostMark.QUIESCENT_WITH_A_FOLLOWER_DOWN);
    } else {
      hosts.run(random.below(6 * run.electionTimeoutMs));
    }
    hosts.network().healAll();
    hosts.startAll();
    settle("after the return of " + victim.nodeId());
    if (random.chance(0.3) && victim.api().parts().roster().intent().isReconciled()) {
      decommissionWithout(victim, HostRun.pick(random, HostRun.NODES));
      settle("after a decommission");
    }
  }

  /** A recorded decommission moves every replica that can move, whichever node is lost. */
  private void decommissionWithout(SimHost victim, String leaving) {
    Future<?> begun = victim.api().decommission(new DrainOptions().setNodeId(leaving).setWaitMs(0));
    if (hosts.failureOf(run.note(victim.nodeId() + " decommissions " + leaving, begun)) == null) {
      hosts.run(random.below(run.electionTimeoutMs));
      lose(victim);
      Predicate<GroupHistory> mustMove =
          group -> {
            Set<String> voters = group.membership().configuration().voters();
            return group.isLive()
                && !group.groupId().equals(HostRun.MIXED_GROUP)
                && voters.size() >= 3
                && voters.contains(leaving)
                && HostRun.NODES.stream()
                    .anyMatch(id -> !voters.contains(id) && !id.equals(victim.nodeId()));
          };
      run.reachedIf(
          hosts.oracles().histories().stream().anyMatch(mustMove),
          HostMark.DECOMMISSION_OUTLIVED_A_NODE);
      // A move to the lost node is aborted only at the silence limit of its membership change.
      int abortTimeouts = (int) (MembershipChange.DEFAULT_SILENCE_LIMIT_MS / run.electionTimeoutMs);
      await(
          SimHosts.PROGRESS,
          abortTimeouts + CONVERGENCE_TIMEOUTS,
          "without " + victim.nodeId(),
          group -> mustMove.test(group) ? "is still on " + leaving : null);
      hosts.network().healAll();
      hosts.startAll();
    }
    awaitRegistry();
    hosts.await(hosts.api(leaving).undrain());
  }

  /** Waits until all hosts agree on a registry that is complete and has a leader. */
  void awaitRegistry() {
    long deadline = hosts.nowMs() + CONVERGENCE_TIMEOUTS * run.electionTimeoutMs;
    while (true) {
      hosts.run(5 * run.electionTimeoutMs);
      List<Roster> rosters =
          HostRun.NODES.stream()
              .map(id -> hosts.host(id).api().parts().roster())
              .distinct()
              .toList();
      Roster first = rosters.get(0);
      if (rosters.size() == 1
          && (first.exists()
              ? first.isComplete() && hosts.hasConverged(Roster.REGISTRY)
              : !run.hasRegistry)) {
        run.reachedIf(first.generation() > 1, HostMark.REGISTRY_REBUILT);
        if (!first.duplicates().isEmpty()) {
          throw hosts.violation(
              DeletionOracle.UNIQUE_GROUP,
              "the registry has several groups named " + first.duplicates());
        }
        return;
      }
      if (hosts.nowMs() >= deadline) {
        throw hosts.violation(
            SimHosts.PROGRESS,
            format(
                "the registry has not recovered: %s %s", hosts.replicas(Roster.REGISTRY), rosters));
      }
    }
  }

  private void lose(SimHost victim) {
    long draw = random.below(3);
    if (draw == 0) {
      victim.kill();
    } else if (draw == 1) {
      victim.crash();
    } else {
      hosts.network().isolate(victim.nodeId());
    }
    run.note(
        victim.nodeId() + " is lost: " + List.of("kill", "power cut", "isolation").get((int) draw));
  }

  /** Returns the groups that have a quorum without a node. */
  private List<GroupHistory> survivors(SimHost victim) {
    return hosts.oracles().histories().stream()
        .filter(GroupHistory::isLive)
        .filter(
            group -> {
              Set<String> voters = group.membership().configuration().voters();
              return !voters.contains(victim.nodeId()) || voters.size() >= 3;
            })
        .toList();
  }

  private boolean isLedWithout(GroupHistory group, SimHost victim) {
    SimReplica leader = hosts.leader(group.groupId());
    return leader != null && leader.host() != victim && leader.core().isReady();
  }

  private void settle(String when) {
    await(SimHosts.PROGRESS, CONVERGENCE_TIMEOUTS, when, this::disorder);
    await(QUIESCENCE, CONVERGENCE_TIMEOUTS, when, this::restlessness);
    // A group must not have fallen asleep in disorder.
    await(SimHosts.PROGRESS, FAILOVER_TIMEOUTS, when, this::disorder);
    run.note("all groups are quiescent");
  }

  /** Returns how a group differs from its committed membership and log, or null. */
  private String disorder(GroupHistory group) {
    String groupId = group.groupId();
    MembershipEntry membership = group.membership();
    if (group.destroyedAt() == 0 && !membership.isKnown()) {
      // Its creation has not completed. If it had been acknowledged, a leader must follow.
      return run.created.contains(group) ? "was created, but has never had a leader" : null;
    }
    for (SimHost host : hosts.hosts()) {
      boolean belongs = group.isLive() && membership.member(host.nodeId()) != null;
      SimReplica replica = host.replica(groupId);
      if (belongs && (replica == null || replica.probe == null || replica.probe.group() != group)) {
        return "has no running replica on " + host.nodeId();
      }
      if (!belongs && hosts.deletions().groupOf(host, groupId) == group) {
        return (group.isLive() ? "has a former replica on " : "is destroyed, but stored on ")
            + host.nodeId();
      }
    }
    if (!group.isLive()) {
      return null;
    }
    if (membership.isChanging() || !membership.configuration().learners().isEmpty()) {
      return "is still changing its members";
    }
    int voters = membership.configuration().voters().size();
    int initial = group.initialVoters();
    if (voters < initial || voters > Math.max(initial, run.replicasRecorded)) {
      throw hosts.violation(
          RepairCheck.SAFE_REPAIR,
          format("%s has gone from %d to %d voters", group, initial, voters));
    }
    run.reachedIf(voters > initial, HostMark.REPLICA_ADDED);
    return hosts.hasConverged(groupId) ? null : "has not converged";
  }

  /** Returns why a group's activity is wrong, or null. */
  private String restlessness(GroupHistory group) {
    if (!group.groupId().equals(HostRun.MIXED_GROUP)) {
      return !group.isLive() || hosts.isQuiescent(group.groupId()) ? null : "is not quiescent";
    }
    if (hosts.replicas(group.groupId()).stream().anyMatch(SimReplica::isQuiescent)) {
      throw hosts.violation(QUIESCENCE, group + " is quiescent, although a member cannot be");
    }
    run.reached(HostMark.PLAIN_MEMBER_KEEPS_ITS_GROUP_AWAKE);
    return null;
  }

  /** Runs until no group has a problem. */
  private void await(
      String rule, int timeouts, String when, Function<GroupHistory, String> problemOf) {
    long deadline = hosts.nowMs() + timeouts * run.electionTimeoutMs;
    while (true) {
      List<GroupHistory> troubled =
          hosts.oracles().histories().stream()
              .filter(group -> problemOf.apply(group) != null)
              .limit(PROBLEMS_SHOWN_MAX)
              .toList();
      if (troubled.isEmpty()) {
        return;
      }
      if (hosts.nowMs() >= deadline) {
        StringBuilder text = new StringBuilder(format("%d election timeouts %s:", timeouts, when));
        for (GroupHistory group : troubled) {
          text.append(format(" %s %s", group, problemOf.apply(group)));
          hosts.replicas(group.groupId()).forEach(replica -> text.append("\n  ").append(replica));
          text.append('\n');
        }
        throw hosts.violation(rule, text.toString());
      }
      hosts.run(run.electionTimeoutMs / 2);
    }
  }
}
