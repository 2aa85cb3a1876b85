package io.vertxraft.consensus;

import static io.vertxraft.consensus.CoreCluster.ELECTION_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.consensus.CoreCluster.Node;
import io.vertxraft.protocol.VoteRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Failed campaigns wait longer, so that votes which outlast a timeout still elect a leader. */
class SlowDiskElectionTest {
  private static final long STEP = 10;

  /** When the oldest write of each member completes. */
  private final Map<String, Long> durableAt = new HashMap<>();

  private CoreCluster cluster;
  private List<Node> survivors;
  private long fsync;

  /** Starts a group and isolates its leader. The ids seed the members' random waits. */
  private void loseLeader(int size, int seed) {
    String[] ids = IntStream.range(0, size).mapToObj(i -> seed + "n" + i).toArray(String[]::new);
    cluster = new CoreCluster(ids);
    durableAt.clear();
    cluster.elect(ids[0]);
    cluster.run(ELECTION_TIMEOUT);
    cluster.isolate(ids[0]);
    survivors = cluster.all().stream().skip(1).toList();
  }

  /** Returns the time until the condition holds, or the limit. */
  private long runUntil(BooleanSupplier condition, long limit) {
    long start = cluster.now();
    while (!condition.getAsBoolean() && cluster.now() - start < limit) {
      cluster.advance(STEP);
      for (Node node : survivors) {
        if (cluster.now() >= node.core.deadline()) {
          node.core.tick(cluster.now());
          node.endTurn();
        }
        write(node);
      }
      cluster.deliver(packet -> true);
    }
    return cluster.now() - start;
  }

  /** A term or vote takes two fsyncs, and entries take one. */
  private void write(Node node) {
    if (node.writesInFlight() > 0) {
      Effects.Persist write = node.writes().iterator().next();
      int fsyncs = write.hardState() != null ? 2 : write.entries().isEmpty() ? 0 : 1;
      if (cluster.now()
          >= durableAt.computeIfAbsent(node.id, id -> cluster.now() + fsyncs * fsync)) {
        durableAt.remove(node.id);
        node.syncOne();
      }
    }
  }

  private boolean commits() {
    return survivors.stream().anyMatch(node -> node.core.isLeader() && node.core.isReady());
  }

  @ParameterizedTest
  @CsvSource({"3, 400, 20", "5, 400, 20", "3, 1000, 60", "5, 1000, 60"})
  void aGroupOnSlowDisksElectsALeader(int size, long fsyncMs, long timeoutsMax) {
    fsync = fsyncMs;
    long limit = timeoutsMax * ELECTION_TIMEOUT;
    for (int seed = 0; seed < 40; seed++) {
      loseLeader(size, seed);
      if (seed % 2 == 0) {
        String crashed = seed + "n0";
        survivors.forEach(node -> node.core.gone(crashed, cluster.now()));
      }

      assertThat(runUntil(this::commits, limit)).as("seed %d", seed).isLessThan(limit);
    }
  }

  /** Lets pre-votes succeed and elections fail, and returns the waits of a member's campaigns. */
  private List<Long> failElections(int count) {
    loseLeader(3, 0);
    cluster.cut(packet -> packet.message() instanceof VoteRequest);
    cluster.advance(2 * ELECTION_TIMEOUT);
    Node candidate = survivors.get(0);
    return IntStream.range(0, count)
        .mapToObj(
            i -> {
              cluster.timeOut(candidate.id);
              cluster.settle();
              assertThat(candidate.core.roleKind()).isEqualTo(RoleKind.CANDIDATE);
              return (candidate.core.deadline() - cluster.now()) / ELECTION_TIMEOUT;
            })
        .toList();
  }

  private long waitOfNextCampaign(Node node) {
    cluster.cut(packet -> packet.message() instanceof VoteRequest);
    cluster.advance(2 * ELECTION_TIMEOUT);
    for (int tries = 0; tries < 3 && node.core.roleKind() != RoleKind.CANDIDATE; tries++) {
      cluster.timeOut(node.id);
      cluster.settle();
    }
    assertThat(node.core.roleKind()).isEqualTo(RoleKind.CANDIDATE);
    return (node.core.deadline() - cluster.now()) / ELECTION_TIMEOUT;
  }

  @Test
  void theWaitDoublesFromOneTimeoutUpToEight() {
    List<Long> timeouts = failElections(8);

    assertThat(timeouts.subList(0, 2)).containsExactly(1L, 2L);
    assertThat(timeouts.get(2)).isBetween(4L, 5L);
    assertThat(timeouts.subList(3, 8)).allMatch(wait -> wait >= 8 && wait < 12);
  }

  @Test
  void aLeaderResetsTheWaitOfItselfAndItsFollowers() {
    for (int next = 0; next < 2; next++) {
      failElections(5);
      cluster.heal();
      cluster.isolate("0n0");
      cluster.elect(survivors.get(0).id);
      cluster.advance(2 * ELECTION_TIMEOUT);
      cluster.timeOut(survivors.get(0).id);
      assertThat(survivors.get(0).core.isLeader()).isFalse();

      assertThat(waitOfNextCampaign(survivors.get(next))).isEqualTo(1);
    }
  }

  @Test
  void aLongPartitionDoesNotSlowTheElectionAfterIt() {
    failElections(5);
    cluster.cut(packet -> true);
    runUntil(() -> false, 60 * ELECTION_TIMEOUT);
    cluster.heal();
    cluster.isolate("0n0");
    Node member = survivors.get(0);

    assertThat(member.core.deadline() - cluster.now()).isLessThan(3 * ELECTION_TIMEOUT / 2);
    assertThat(waitOfNextCampaign(member)).isEqualTo(1);
  }
}
