package io.vertxraft.scenarios.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftOptions;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.sim.LinkMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A killed leader is replaced by one election, also where that takes longer than a turn. */
class SlowFailOverTest {
  private static final long T = 1_000;
  private static final long MS = 1_000_000;

  @ParameterizedTest(name = "{0} members, {1} ms a sync, {2} ms each way")
  @CsvSource({"3, 1, 1", "3, 150, 1", "5, 150, 1", "3, 1, 40", "3, 10, 75", "5, 10, 75"})
  void noMemberAbandonsOrDisruptsAnElectionInProgress(int members, long syncMs, long wayMs) {
    // Three ways to notice it, two for the pre-vote and two for the vote, which both sides sync.
    long neededMs = 7 * wayMs + 2 * syncMs;
    for (long seed = 1; seed <= 10; seed++) {
      SimCluster cluster = ledCluster(seed, members, syncMs, wayMs);
      long term = cluster.leader().term();

      cluster.leader().machine().kill();

      assertThat(cluster.runUntil(() -> cluster.leader() != null, neededMs + T / 10))
          .as("a leader in time, seed %d", seed)
          .isTrue();
      cluster.run(2 * T);
      assertThat(cluster.leader().term()).as("term, seed %d", seed).isEqualTo(term + 1);
    }
  }

  private static SimCluster ledCluster(long seed, int members, long syncMs, long wayMs) {
    SimCluster cluster =
        new SimCluster(seed, members, new RaftOptions().setGroupId("sim").setElectionTimeoutMs(T));
    cluster.network().eachLink(link -> link.mode(LinkMode.CONNECTION).delay(wayMs * MS));
    cluster.nodes().forEach(node -> node.machine().disk().latency(syncMs * MS, 0));
    cluster.bootAll();
    cluster.run(8 * T);
    return cluster;
  }
}
