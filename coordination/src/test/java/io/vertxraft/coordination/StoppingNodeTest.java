package io.vertxraft.coordination;

import static io.vertxraft.coordination.Outcomes.failure;
import static io.vertxraft.coordination.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.GracefulStop;
import io.vertxraft.coordination.impl.api.CoordinationImpl;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.impl.context.StopSequence.Phase;
import io.vertxraft.tools.harness.Await;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the jobs and lock actions of a node can do while it stops. */
class StoppingNodeTest {
  private final Vertx vertx = Vertx.vertx();
  private final Coordination node =
      CoordinationImpl.owning(
          vertx,
          CoordinationHost.development(
              new CoordinationOptions()
                  .setClusterName(UUID.randomUUID().toString())
                  .setSessionTimeoutMs(600_000),
              false));
  private final GracefulStop stop =
      GracefulStop.of(vertx).setDelayMs(0).setTimeoutMs(10 * Await.TIMEOUT_MS);
  private final Promise<Void> ended = Promise.promise();

  @AfterEach
  void close() {
    ended.complete();
    result(stop.stop());
  }

  private static <T> Future<T> on(Context context, Supplier<Future<T>> call) {
    Promise<T> outcome = Promise.promise();
    context.runOnContext(now -> call.get().onComplete(outcome));
    return outcome.future();
  }

  @Test
  void aRunLearnsOfTheStopAndStaysValid() {
    Promise<JobRun> started = Promise.promise();
    ScheduledJob job = node.job("j").cron("0 0 29 2 *", "UTC");
    result(
        job.run(
            run -> Future.succeededFuture(started.tryComplete(run)).compose(x -> ended.future())));
    result(job.runNow());
    JobRun run = result(started.future());
    assertThat(run.isStopping()).isFalse();

    result(stop.withdraw());

    assertThat(run.isStopping()).isTrue();
    assertThat(run.isValid()).isTrue();
  }

  @Test
  void anActionThatHasBegunGetsFurtherLocksWhileItsVerticleGetsNone() {
    Promise<Context> deployed = Promise.promise();
    result(vertx.deployVerticle(context -> Future.succeededFuture(deployed.tryComplete(context))));
    Context verticle = result(deployed.future());
    Promise<Context> acting = Promise.promise();
    Supplier<Future<Void>> transfer =
        () ->
            node.withLock(
                "source",
                0,
                lock -> {
                  vertx.setTimer(1, later -> acting.complete(Vertx.currentContext()));
                  return ended.future();
                });
    Supplier<Future<String>> credit =
        () -> node.withLock("target", 60_000, lock -> Future.succeededFuture("credited"));
    // Begins after the stop has waited for the earlier actions.
    StopSequence.of(vertx)
        .add(Phase.LEADERS, limitMs -> Future.any(on(verticle, transfer), acting.future()));

    stop.stop();

    Context action = result(acting.future());
    Await.until("the refusal", () -> result(on(verticle, credit).otherwiseEmpty()) == null);
    assertThat(result(on(action, credit))).isEqualTo("credited");
    assertThat(failure(on(verticle, credit))).hasMessageContaining("is stopping");
  }
}
