package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.TemporaryRefusalException;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The time of day that handlers get while one clock is wrong. */
@Tag("integration")
class TestClusterClocksTest {
  record State(StateMap<String, String> notes) {}

  record Now() implements Write<Instant> {}

  record Note(String text) implements Write<Void> {}

  record Post() implements Write<Void> {}

  record Send() {}

  record Sent() implements Write<Void> {}

  record IsSent() implements Query<Boolean> {}

  private static final AtomicInteger REPORTS = new AtomicInteger();

  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .task("send", Send.class)
          .writeVoid("post", Post.class, (s, w, ctx) -> ctx.enqueue(new Send()))
          .writeVoid(
              "sent",
              Sent.class,
              (s, w, ctx) -> {
                REPORTS.incrementAndGet();
                s.notes().put("sent", ctx.now().toString());
              })
          .query("isSent", IsSent.class, (s, q) -> s.notes().containsKey("sent"))
          .write("now", Now.class, (s, w, ctx) -> ctx.now())
          .writeVoid("note", Note.class, (s, w, ctx) -> s.notes().put(w.text(), ""));

  @RegisterExtension final TestCluster cluster = TestCluster.of(3, MODEL);

  private void assertTrueTime(Write<Instant> write) {
    Instant before = Instant.now().minusSeconds(60);
    assertThat(cluster.client().apply(write).await())
        .isBetween(before, Instant.now().plusSeconds(60));
  }

  @ParameterizedTest
  @ValueSource(ints = {-2, 2})
  void theFirstWriteAfterAJumpOfTheLeadersClockGetsTheQuorumsTime(int hours) {
    assertTrueTime(new Now());
    String leader = cluster.leader().node().nodeId();

    cluster.skewClock(leader, Duration.ofHours(hours));
    assertTrueTime(new Now());
    cluster.skewClock(leader, Duration.ZERO);
    assertTrueTime(new Now());
  }

  @Test
  void theFirstWriteOfAWrongLeadersTermGetsTheQuorumsTime() {
    String wrong = cluster.follower().node().nodeId();
    cluster.skewClock(wrong, Duration.ofHours(-2));

    cluster.leader().node().transferLeadership(wrong).await();

    assertTrueTime(new Now());
  }

  @Test
  void withoutAnAgreeingQuorumOnlyWritesThatReadTheTimeAreRefusedAndMayBeRetried() {
    String down = cluster.follower().node().nodeId();
    cluster.kill(down);
    String leader = cluster.leader().node().nodeId();
    cluster.skewClock(leader, Duration.ofHours(-2));
    Write<Instant> keyed = Idempotent.of("key", new Now());

    assertThatThrownBy(() -> cluster.client().apply(keyed).await())
        .isInstanceOfSatisfying(
            TemporaryRefusalException.class,
            refusal -> assertThat(refusal.kind()).isEqualTo(WriteHandler.FAILED))
        .hasMessageContaining("the clocks of no quorum agree");
    cluster.client().apply(new Note("needs no time")).await();

    cluster.restart(down);
    Await.until(
        "the third clock",
        () -> cluster.client().apply(new Now()).otherwiseEmpty().await() != null);
    assertTrueTime(keyed);
  }

  @Test
  void aWorkersWriteWaitsForTheTimeAndItsTaskRunsOnce() {
    AtomicInteger deliveries = new AtomicInteger();
    String down = cluster.follower().node().nodeId();
    for (String id : cluster.nodeIds()) {
      cluster
          .member(id)
          .worker(
              Send.class,
              task -> {
                deliveries.incrementAndGet();
                return Future.succeededFuture(new Sent());
              });
    }
    cluster.kill(down);
    String leader = cluster.leader().node().nodeId();
    cluster.skewClock(leader, Duration.ofHours(-2));

    cluster.client().apply(new Post()).await();
    Await.until("a repeated report", () -> REPORTS.get() > 1);
    cluster.skewClock(leader, Duration.ZERO);

    Await.until("the result", () -> cluster.client().read(new IsSent()).await());
    assertThat(deliveries).hasValue(1);
  }
}
