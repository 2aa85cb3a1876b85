package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The timers of a model wait while its group is read-only. */
@Tag("integration")
class ReadOnlyTimersTest {
  record State(StateValue<Long> ticks) {}

  record Tick() implements Write<Void> {}

  record Touch() implements Write<Void> {}

  record Ticks() implements Query<Long> {}

  private final Vertx vertx = PausingClock.install(Vertx.vertx());

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private static RaftModel<State> ticking(boolean isTransactional) {
    return (isTransactional ? RaftModel.transactional(State.class) : RaftModel.managed(State.class))
        .writeVoid(
            "tick",
            Tick.class,
            (s, w, ctx) -> {
              s.ticks().set(s.ticks().getOrDefault(0L) + 1);
              ctx.schedule(Duration.ofMillis(1), w);
            })
        .writeVoid("touch", Touch.class, (s, w, ctx) -> {})
        .query("ticks", Ticks.class, (s, q) -> s.ticks().get());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void neitherTimeNorASessionsEndNorANewLeaderFiresOne(boolean isTransactional) {
    RaftModel<State> model = ticking(isTransactional);
    try (TestCluster cluster = TestCluster.start(vertx, 3, model)) {
      AppClient client = cluster.client();
      RemoteApp other = cluster.connect(model);
      other.apply(new Touch()).await();
      client.apply(new Tick()).await();

      cluster.leader().node().setReadOnly(true).await();
      long ticks = client.read(new Ticks()).await();
      // Longer than late timers take to raise an alarm.
      vertx.timer(2_500).await();
      other.close().await();
      RaftStatus status = cluster.leader().node().status().await();
      cluster.killLeader();
      cluster.leader().node().setReadOnly(true).await();

      assertThat(client.read(new Ticks()).await()).isEqualTo(ticks);
      assertThat(status.getAlarms()).map(RaftAlarm::getCode).doesNotContain(RaftAlarm.BACKLOG);

      cluster.leader().node().setReadOnly(false).await();
      Await.until("further ticks", () -> client.read(new Ticks()).await() > ticks);
    }
  }
}
