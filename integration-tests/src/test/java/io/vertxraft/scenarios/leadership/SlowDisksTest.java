package io.vertxraft.scenarios.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftOptions;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.LinkMode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks whose fsync outlasts the election timeout slow a group down, but do not stop it. */
class SlowDisksTest {
  private static final long T = 200;
  private static final long MS = 1_000_000;
  private static final int SEEDS = 5;

  private SimCluster cluster;
  private int writes;

  private void create(long seed, int size, String... witnesses) {
    RaftOptions options =
        new RaftOptions().setGroupId("sim").setElectionTimeoutMs(T).setHeartbeatIntervalMs(50);
    cluster = new SimCluster(seed, size, options).witnesses(Set.of(witnesses));
    cluster.network().eachLink(link -> link.mode(LinkMode.CONNECTION));
  }

  private SimNode start() {
    cluster.bootAll();
    requireCommit(10 * T);
    cluster.run(2 * T);
    return cluster.leader();
  }

  private static void setFsync(SimNode node, long millis) {
    node.machine().disk().latency(millis * MS, millis * MS / 10);
  }

  private void setFsyncs(long millis) {
    cluster.nodes().forEach(node -> setFsync(node, millis));
  }

  private void write() {
    SimNode leader = cluster.leader();
    if (leader != null) {
      leader.runtime().apply(new SimCommand(Operation.PUT, 9, ++writes, 0, 1, 0, 0).encode());
    }
  }

  private void requireCommit(long withinMs) {
    long before = cluster.ledger().lastIndex();
    write();
    assertThat(
            cluster.runUntil(
                () ->
                    cluster.ledger().lastIndex() > before
                        && cluster.leader() != null
                        && cluster.leader().runtime().core().isReady(),
                withinMs))
        .as("a leader commits within %d ms", withinMs)
        .isTrue();
  }

  private void requireSteadyService(long fsyncMs) {
    long term = cluster.leader().term();
    for (int i = 0; i < 10; i++) {
      requireCommit(3 * fsyncMs);
    }
    assertThat(cluster.leader().term()).isEqualTo(term);
  }

  @ParameterizedTest
  @CsvSource({"3, 300", "3, 600", "5, 600", "3, 2000"})
  void theLeaderStaysAndCommitsWhenAllDisksBecomeSlow(int size, long fsyncMs) {
    create(1, size);
    start();
    setFsyncs(fsyncMs);
    requireSteadyService(fsyncMs);
  }

  @ParameterizedTest
  @CsvSource({"3, 300", "3, 600", "5, 600", "3, 2000", "5, 2000", "3, 5000"})
  void aCrashedLeaderIsReplaced(int size, long fsyncMs) {
    for (int seed = 0; seed < SEEDS; seed++) {
      create(seed, size);
      SimNode leader = start();
      setFsyncs(fsyncMs);
      if (seed % 2 == 0) {
        leader.machine().kill();
      } else {
        leader.machine().crash();
      }
      requireCommit(12 * fsyncMs);
      requireSteadyService(fsyncMs);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 600", "3, 600", "5, 600", "3, 2000"})
  void aGroupStartsOnSlowDisks(int size, long fsyncMs) {
    for (int seed = 0; seed < SEEDS; seed++) {
      create(seed, size);
      setFsyncs(fsyncMs);
      cluster.bootAll();
      requireCommit(20 * fsyncMs);
      requireSteadyService(fsyncMs);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 600})
  void aWitnessHelpsSlowDataMembersWhateverItsOwnDisk(long witnessFsyncMs) {
    for (int seed = 0; seed < SEEDS; seed++) {
      create(seed, 3, "n3");
      SimNode leader = start();
      setFsyncs(600);
      setFsync(cluster.node("n3"), witnessFsyncMs);
      requireSteadyService(600);

      leader.machine().crash();
      requireCommit(20 * 600);
      requireSteadyService(600);
    }
  }

  @Test
  void aLeaderWhoseDiskAloneIsSlowIsReplacedEachTime() {
    create(1, 3);
    SimNode leader = start();
    for (int round = 0; round < 2; round++) {
      setFsync(leader, 5 * T);
      write();
      assertThat(cluster.runUntil(() -> !leader.isLeader(), 5 * T / 2)).isTrue();
      requireCommit(T);

      setFsync(leader, 1);
      cluster.run(10 * T);
      cluster.leader().runtime().transferLeadership(leader.nodeId());
      assertThat(cluster.runUntil(leader::isLeader, T)).isTrue();
    }
  }

  @Test
  void aStuckLeaderIsReplacedAlthoughTheOtherDisksAreSlow() {
    create(1, 3);
    SimNode leader = start();
    setFsyncs(600);
    requireSteadyService(600);

    leader.machine().disk().stall(600_000 * MS);
    write();
    assertThat(cluster.runUntil(() -> !leader.isLeader(), 5 * 600)).isTrue();
    requireCommit(12 * 600);
  }

  @Test
  void failoverIsFastAgainOnceTheDisksAre() {
    create(1, 5);
    SimNode first = start();
    setFsyncs(2_000);
    first.machine().crash();
    requireCommit(12 * 2_000);
    setFsyncs(1);
    cluster.run(3 * 2_000);
    cluster.boot(first);
    requireCommit(T);

    SimNode second = cluster.leader();
    second.machine().disk().stall(600_000 * MS);
    write();
    assertThat(cluster.runUntil(() -> !second.isLeader(), 5 * T / 2)).isTrue();
    requireCommit(T);
    cluster.leader().machine().crash();
    requireCommit(2 * T);
  }
}
