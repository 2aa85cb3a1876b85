package io.vertxraft.scenarios.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.Choice;
import io.vertxraft.consensus.Probe;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Whole members in virtual time: the leader's process ends, or seems to. */
class EndedLeaderStoriesTest {
  private static final long T = 1_000;

  private SimCluster cluster;

  private SimNode led(long seed, RaftOptions options) {
    cluster = new SimCluster(seed, 3, options);
    cluster.bootAll();
    cluster.runUntil(() -> cluster.leader() != null && cluster.hasConverged(), 10 * T);
    cluster.run(2 * T);
    return cluster.leader();
  }

  private static RaftOptions options() {
    return new RaftOptions().setGroupId("sim").setElectionTimeoutMs(T).setHeartbeatIntervalMs(100);
  }

  /** Milliseconds until another member leads and is ready to serve. */
  private long untilReplaced(SimNode old) {
    long start = cluster.world().loop().nowNanos();
    cluster.runUntil(
        () -> cluster.nodes().stream().anyMatch(node -> node != old && isReady(node)), 10 * T);
    return (cluster.world().loop().nowNanos() - start) / 1_000_000;
  }

  private static boolean isReady(SimNode node) {
    return node.isRunning() && node.runtime().core().isReady();
  }

  @Test
  void aKilledLeaderIsReplacedLongBeforeTheElectionTimeout() {
    List<Long> gaps = new ArrayList<>();
    for (long seed = 1; seed <= 40; seed++) {
      SimNode leader = led(seed, options());
      leader.machine().kill();
      gaps.add(untilReplaced(leader));
    }
    Collections.sort(gaps);
    assertThat(gaps.get(gaps.size() / 2)).as("median of %s ms", gaps).isLessThan(T / 10);
    assertThat(gaps.get(gaps.size() - 1)).as("longest of %s ms", gaps).isLessThan(T);
  }

  @Test
  void aLeaderWhoseLeaseIsInUseIsReplacedWhenThePromisesEnd() {
    SimNode leader = led(3, options());
    leader.runtime().leaderLease();
    cluster.run(2 * T);
    assertThat(leader.runtime().leaderLease().valid()).isTrue();

    leader.machine().kill();

    assertThat(untilReplaced(leader)).isBetween(T - 100, T + T / 4);
  }

  @Test
  void theMemberOfTheNextPriorityTakesOver() {
    for (long seed = 1; seed <= 10; seed++) {
      cluster = new SimCluster(seed, List.of(3, 2, 1), options());
      cluster.bootAll();
      cluster.runUntil(
          () -> cluster.leader() == cluster.node("n1") && cluster.hasConverged(), 30 * T);
      cluster.run(2 * T);

      cluster.node("n1").machine().kill();

      assertThat(untilReplaced(cluster.node("n1"))).as("seed %d", seed).isLessThan(T / 2);
      assertThat(cluster.node("n2").isLeader()).as("seed %d", seed).isTrue();
    }
  }

  @Test
  void oneMemberThatWronglySuspectsTheLeaderDoesNotDeposeIt() {
    cluster = new SimCluster(5, 3, options());
    cluster.probes(node -> new Misled(() -> !node.isLeader() && node == firstFollower()));
    cluster.bootAll();
    cluster.runUntil(() -> cluster.leader() != null && cluster.hasConverged(), 10 * T);
    SimNode leader = cluster.leader();
    long term = leader.term();

    cluster.run(20 * T);

    assertThat(leader.isLeader()).isTrue();
    assertThat(leader.term()).isEqualTo(term);
  }

  private SimNode firstFollower() {
    SimNode leader = cluster.leader();
    return cluster.nodes().stream()
        .filter(node -> leader != null && node != leader)
        .findFirst()
        .orElse(null);
  }

  /** Takes its leader for gone at each heartbeat. */
  private record Misled(BooleanSupplier isMisled) implements Probe {
    @Override
    public boolean chooses(Choice choice) {
      return choice == Choice.TAKE_LEADER_FOR_GONE && isMisled.getAsBoolean();
    }
  }
}
