package io.vertxraft.scenarios.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.FollowerStatus;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.LinkMode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A follower with a slow disk reports its capacity, and the leader respects it. */
class SlowFollowerTest {
  private static final long T = 500;
  private static final long MS = 1_000_000;
  private static final int MESSAGE_BYTES = 4_096;

  private final SimCluster cluster =
      new SimCluster(
          7,
          3,
          new RaftOptions()
              .setGroupId("sim")
              .setElectionTimeoutMs(T)
              .setHeartbeatIntervalMs(50)
              .setAppendBytesMax(MESSAGE_BYTES));
  private final List<Future<Buffer>> puts = new ArrayList<>();

  @Test
  void itIsSentLessWhileItsDiskIsSlowAndEverythingAfterwards() {
    cluster.network().eachLink(link -> link.mode(LinkMode.CONNECTION));
    cluster.bootAll();
    cluster.run(10 * T);
    SimNode leader = cluster.leader();
    SimNode slow =
        cluster.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
    long term = status(leader).getTerm();

    slow.machine().disk().latency(400 * MS, 0);
    mostBytesAhead(leader, slow, 10 * T);
    long before = seen(leader, slow).getMatchIndex();
    assertThat(mostBytesAhead(leader, slow, 4 * T))
        .isBetween(4L * MESSAGE_BYTES, 5L * MESSAGE_BYTES);
    assertThat(seen(leader, slow).getMatchIndex()).as("it goes on").isGreaterThan(before);

    slow.machine().disk().latency(20 * MS, 0);
    assertThat(mostBytesAhead(leader, slow, 4 * T)).isGreaterThan(20L * MESSAGE_BYTES);
    cluster.run(T);
    assertThat(status(slow).getAppliedIndex()).isEqualTo(status(leader).getAppliedIndex());
    assertThat(status(leader).getTerm()).isEqualTo(term);
    assertThat(puts).allMatch(Future::succeeded);
  }

  /** Writes for a while, and returns the follower's largest unacknowledged backlog. */
  private long mostBytesAhead(SimNode leader, SimNode follower, long millis) {
    long most = 0;
    for (long passed = 0; passed < millis; passed += 10) {
      puts.add(
          leader
              .runtime()
              .apply(new SimCommand(Operation.PUT, 9, puts.size() + 1, 0, 1, 0, 3_000).encode()));
      cluster.run(9);
      most = Math.max(most, seen(leader, follower).getBytesInFlight());
    }
    return most;
  }

  private FollowerStatus seen(SimNode leader, SimNode follower) {
    return status(leader).getFollowers().stream()
        .filter(one -> one.getNodeId().equals(follower.nodeId()))
        .findFirst()
        .orElseThrow();
  }

  private RaftStatus status(SimNode node) {
    Future<RaftStatus> status = node.runtime().status();
    cluster.run(1);
    return status.result();
  }
}
