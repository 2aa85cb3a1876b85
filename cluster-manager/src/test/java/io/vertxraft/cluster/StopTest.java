package io.vertxraft.cluster;

import static io.vertxraft.cluster.Outcomes.await;
import static io.vertxraft.examples.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import io.vertxraft.GracefulStop;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.Singleton;
import io.vertxraft.examples.harness.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The event bus of a node that stops. */
class StopTest extends ClusterTestBase {
  private final TestNode leaving = node();
  private final TestNode staying = node();
  private final GracefulStop stop =
      GracefulStop.of(leaving.vertx).setDelayMs(0).setTimeoutMs(10 * Await.TIMEOUT_MS);
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final Promise<Message<Object>> accepted = Promise.promise();

  /** Accepts one request, which the test answers. */
  private final class Slow extends VerticleBase {
    @Override
    public Future<?> start() {
      return vertx.eventBus().consumer("slow", accepted::tryComplete).completion();
    }

    @Override
    public Future<?> stop() {
      return Future.succeededFuture(events.add("undeployed"));
    }
  }

  private void answer(Future<Message<Object>> request) {
    events.add("answered");
    accepted.future().result().reply("done");
    assertThat(await(request).body()).isEqualTo("done");
  }

  @Test
  void theWithdrawalHidesOnlyTheConsumersThatAnotherNodeReplaces() {
    await(leaving.consume("shared").completion());
    await(leaving.consume("own").completion());
    await(staying.consume("shared").completion());

    await(stop.withdraw());

    until("the withdrawal", () -> staying.consumersOf("shared").equals(List.of(staying.id())));
    assertThat(staying.request("own")).isEqualTo(leaving.id());
    assertThat(leaving.consumersOf("shared")).contains(leaving.id());
  }

  @Test
  void anAcceptedRequestIsAnsweredBeforeItsVerticleStops() {
    await(leaving.vertx.deployVerticle(new Slow()));
    Promise<Future<Message<Object>>> last = Promise.promise();
    stop.onDrain(
        () -> {
          last.complete(staying.vertx.eventBus().request("slow", ""));
          return accepted.future();
        });

    Future<Void> stopped = stop.stop();
    until("the withdrawal", () -> staying.consumersOf("slow").isEmpty());
    awaitOtherStop();
    answer(await(last.future()));

    await(stopped);
    assertThat(events).containsExactly("answered", "undeployed");
  }

  @Test
  void aSingletonAnswersTheRequestsOfItsChildrenBeforeItMoves() {
    Deployable parent = context -> leaving.vertx.deployVerticle(new Slow());
    Singleton first = await(Coordination.of(leaving.vertx).singleton("s", () -> parent));
    until("the first term", first::isActive);
    Coordination next = Coordination.of(staying.vertx);
    Singleton second = await(next.singleton("s", () -> context -> Future.succeededFuture()));
    await(next.counter("after the offer").incrementAndGet());
    Future<Message<Object>> request = staying.vertx.eventBus().request("slow", "");
    await(accepted.future());

    await(stop.withdraw());
    until("the withdrawal", () -> staying.consumersOf("slow").isEmpty());
    awaitOtherStop();
    answer(request);

    until("the second term", second::isActive);
    assertThat(events).containsExactly("answered", "undeployed");
  }

  /** Lets the time pass that a node without open requests needs to stop. */
  private void awaitOtherStop() {
    TestNode idle = node();
    await(idle.consume("idle").completion());
    await(idle.vertx.close());
  }
}
