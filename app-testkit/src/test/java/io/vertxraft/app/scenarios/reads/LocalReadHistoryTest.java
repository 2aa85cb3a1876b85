package io.vertxraft.app.scenarios.reads;

import static io.vertxraft.app.scenarios.reads.ReadHistory.succeeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.scenarios.reads.Counters.Both;
import io.vertxraft.app.scenarios.reads.Counters.Pair;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Reads on real threads during transfers, pauses, partitions and snapshot installs. The simulator
 * cannot check them, because its turns are atomic. Run more rounds with {@code -Dreads.rounds}.
 */
@Tag("integration")
class LocalReadHistoryTest {
  private static final int ROUNDS = Integer.getInteger("reads.rounds", 1);
  private static final long PACE_NANOS = 200_000;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(32));
  private final Counters counters = new Counters();
  private final ReadHistory history = new ReadHistory();

  @AfterEach
  void close() {
    history.close();
    vertx.close().await();
  }

  @Test
  void readsAreWholeLinearizableAndNeverGoBack() {
    TestCluster cluster = TestCluster.start(vertx, 3, counters.managed());
    history.keepWriting(cluster.client());
    for (String id : cluster.nodeIds()) {
      RaftApp<?> app = cluster.member(id);
      int client = 1 + cluster.nodeIds().indexOf(id);
      history.run(() -> read(client, app, true));
      history.run(() -> read(client, app, false));
    }

    for (int round = 0; round < ROUNDS; round++) {
      Await.until("a transfer", () -> succeeds(cluster.leader().node().transferLeadership()));
      history.awaitWrites();
      cluster.partition(cluster.leader().node().nodeId());
      history.awaitWrites();
      cluster.heal();
      history.awaitWrites();
      pause(cluster.leader(), cluster.follower());
      Await.until("a snapshot install", () -> succeeds(cluster.follower().node().repairReplica()));
      history.awaitWrites();
    }
    history.check();
  }

  /** Pauses a member until the others have begun another term. */
  private void pause(RaftApp<?> member, RaftApp<?> other) {
    long term = other.node().status().await().getTerm();
    history.pause(
        member,
        () -> {
          Await.until("another term", () -> other.node().status().await().getTerm() > term);
          history.write(other);
        });
  }

  /** A strong reader enters the history. The other one may be stale, but never goes back. */
  private void read(int client, RaftApp<?> app, boolean isStrong) {
    Context loop = ReadHistory.eventLoop(vertx);
    List<Consistency> levels =
        isStrong
            ? List.of(Consistency.LEASE, Consistency.LEASE, Consistency.LINEARIZABLE)
            : List.of(Consistency.LOCAL, Consistency.LOCAL, Consistency.bounded(50));
    long last = 0;
    for (int i = 0; !history.isOver(); i++) {
      LockSupport.parkNanos(PACE_NANOS);
      Consistency level = levels.get(i % levels.size());
      var call = isStrong ? history.read(client) : null;
      Pair pair = readOrNull(app, level, i % 2 == 0 ? loop : null);
      if (pair != null) {
        assertThat(pair.first()).isEqualTo(pair.second()).isGreaterThanOrEqualTo(last);
        last = pair.first();
      }
      if (call != null && pair != null) {
        call.returned(last);
      } else if (call != null) {
        call.rejected();
      }
    }
  }

  /** Reads on an event loop, or else blocks. */
  private static Pair readOrNull(RaftApp<?> app, Consistency level, Context loop) {
    try {
      return loop == null
          ? app.readBlocking(new Both(), level)
          : Future.<Pair>future(
                  reply -> loop.runOnContext(now -> app.read(new Both(), level).onComplete(reply)))
              .await();
    } catch (RaftException.Rejected unavailable) {
      return null;
    }
  }
}
