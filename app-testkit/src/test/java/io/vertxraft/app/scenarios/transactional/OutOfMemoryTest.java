package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An {@link OutOfMemoryError} in a handler is no outcome, and takes no group down. */
@Tag("integration")
class OutOfMemoryTest {
  record State(StateValue<Long> count) {}

  record Add() implements Write<Long> {}

  record Greedy(boolean isWrapped) implements Write<Long> {}

  record Later() implements Write<Void> {}

  record Count(boolean isGreedy) implements Query<Long> {}

  private final AtomicInteger errors = new AtomicInteger();
  private volatile boolean isExhausted = true;
  private volatile Runnable beforeError = () -> {};

  private void allocate(boolean isWrapped) {
    if (isExhausted) {
      errors.incrementAndGet();
      beforeError.run();
      OutOfMemoryError error = new OutOfMemoryError("Java heap space");
      if (isWrapped) {
        throw new IllegalStateException(error);
      }
      throw error;
    }
  }

  private RaftModel<State> define(RaftModel<State> base) {
    return base.write("add", Add.class, (s, w, ctx) -> s.count().merge(1L, Long::sum))
        .write(
            "greedy",
            Greedy.class,
            (s, w, ctx) -> {
              long count = s.count().merge(1_000L, Long::sum);
              allocate(w.isWrapped());
              return count;
            })
        .writeVoid(
            "later",
            Later.class,
            (s, w, ctx) -> ctx.schedule(Duration.ofMillis(1), new Greedy(false)))
        .query(
            "count",
            Count.class,
            (s, q) -> {
              if (q.isGreedy()) {
                allocate(true);
              }
              return s.count().getOrDefault(0L);
            });
  }

  private static void assertRunningWithoutAlarm(TestCluster cluster, long count) {
    for (String id : cluster.nodeIds()) {
      assertThat(cluster.member(id).read(new Count(false)).await()).isEqualTo(count);
      RaftStatus status = cluster.member(id).node().status().await();
      assertThat(status.getState()).isEqualTo(NodeState.RUNNING);
      assertThat(status.getAlarms())
          .extracting(RaftAlarm::getCode)
          .doesNotContain(RaftAlarm.HANDLER_FAILED);
    }
  }

  @Nested
  class OnTheLeader {
    @RegisterExtension
    final TestCluster cluster = TestCluster.of(3, define(RaftModel.transactional(State.class)));

    @Test
    void aWriteIsRejectedOnceAndTheWritesAroundItTakeEffectOnce() {
      AppClient client = cluster.follower();
      List<Future<Long>> added = new ArrayList<>();
      List<Future<Long>> greedy = new ArrayList<>();
      for (int i = 1; i <= 100; i++) {
        added.add(client.apply(new Add()));
        if (i % 25 == 0) {
          greedy.add(client.apply(new Greedy(i % 2 == 0)));
        }
      }

      assertThat(Future.all(added).await().<Long>list())
          .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 100).boxed().toList());
      for (Future<Long> each : greedy) {
        assertThatThrownBy(each::await)
            .hasMessageContainingAll("out of memory", "-Xmx")
            .isInstanceOfSatisfying(
                Rejected.class, e -> assertThat(e.reason()).isEqualTo(Rejected.Reason.TOO_LARGE));
      }
      assertThat(errors).hasValue(4);
      assertRunningWithoutAlarm(cluster, 100);
      isExhausted = false;
      assertThat(client.apply(new Greedy(false)).await()).isEqualTo(1_100);
    }

    @Test
    void aWriteThatFailsItsLeaderDoesNotReachTheNext() {
      AppClient client = cluster.follower();
      VertxScheduler leader =
          FieldSupport.extraction()
              .fieldValue("scheduler", VertxScheduler.class, cluster.leader().node());
      CompletableFuture<Void> ended = new CompletableFuture<>();
      beforeError =
          () -> {
            leader.execute(
                () -> {
                  throw new OutOfMemoryError("Java heap space");
                });
            leader.execute(() -> ended.complete(null));
            ended.join();
          };

      assertThatThrownBy(client.apply(new Greedy(false))::await).hasMessageContaining("-Xmx");

      assertThat(client.apply(new Add()).await()).isEqualTo(1);
      assertThat(errors).hasValue(1);
    }

    @Test
    void aTimerStopsNoWritesAndStaysDueForTheNextLeader() {
      cluster.client().apply(new Later()).await();
      Await.until("the timer", () -> errors.get() > 0);
      assertThat(cluster.client().apply(new Add()).await()).isEqualTo(1);
      assertRunningWithoutAlarm(cluster, 1);
      Await.until(
          "the notice",
          () -> cluster.leader().node().status().await().toJson().encode().contains("in a timer"));

      isExhausted = false;
      String killed = cluster.killLeader();
      cluster.restart(killed);

      Await.until("its effect", () -> cluster.client().read(new Count(false)).await() > 1);
      assertRunningWithoutAlarm(cluster, 1_001);
    }

    @Test
    void aQueryFailsAlone() {
      assertThatThrownBy(cluster.leader().read(new Count(true))::await)
          .hasMessageContaining("OutOfMemoryError");

      assertRunningWithoutAlarm(cluster, 0);
    }
  }

  @Nested
  class OnEveryMember {
    @RegisterExtension
    final TestCluster cluster = TestCluster.of(1, define(RaftModel.managed(State.class)));

    @Test
    void aWrappedErrorFailsTheMemberWhichAppliesTheWriteAfterARestart() {
      var unused = cluster.member("n1").apply(new Greedy(true));

      assertThat(
              Await.value(
                  "the failure", () -> cluster.member("n1").node().status().await().getFailure()))
          .contains("-Xmx");
      isExhausted = false;
      cluster.restart("n1");

      assertRunningWithoutAlarm(cluster, 1_000);
    }
  }
}
