package io.vertxraft.cluster;

import static io.vertxraft.cluster.Outcomes.await;
import static io.vertxraft.tools.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertxraft.Consistency;
import io.vertxraft.GracefulStop;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.Singleton;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The event bus of a node that stops. */
class StopTest extends ClusterTestBase {
  private final TestNode leaving = node();
  private final TestNode staying = node();
  private final GracefulStop stop =
      GracefulStop.of(leaving.vertx).setDelayMs(0).setTimeoutMs(10 * Await.TIMEOUT_MS);
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final Promise<Message<Object>> accepted = Promise.promise();
  private final Promise<Context> slowContext = Promise.promise();

  /** Accepts one request, which the test answers. */
  private final class Slow extends VerticleBase {
    @Override
    public Future<?> start() {
      slowContext.tryComplete(context);
      return vertx.eventBus().consumer("slow", accepted::tryComplete).completion();
    }

    @Override
    public Future<?> stop() {
      return Future.succeededFuture(events.add("undeployed"));
    }
  }

  private final Promise<Void> testEnded = Promise.promise();

  @AfterEach
  void letTheStopEnd() {
    testEnded.complete();
  }

  /** Stops the node, and makes it accept a request just before its singletons end. */
  private Future<Message<Object>> stopWithALateRequestOf(TestNode sender) {
    Promise<Void> acting = Promise.promise();
    Function<Object, Future<Message<Object>>> untilAccepted =
        lock -> Future.succeededFuture(acting.tryComplete()).compose(x -> accepted.future());
    await(slowContext.future())
        .runOnContext(now -> Coordination.of(leaving.vertx).withLock("l", 0, untilAccepted::apply));
    await(acting.future());
    Promise<Void> working = Promise.promise();
    StopSequence.of(leaving.vertx)
        .add(StopSequence.Phase.WORK, limitMs -> Future.succeededFuture(working.tryComplete()));
    stop.onDrained(testEnded::future).stop();
    await(working.future());
    return sender.vertx.eventBus().request("slow", "");
  }

  private void answer(Future<Message<Object>> request) {
    events.add("answered");
    accepted.future().result().reply("done");
    assertThat(await(request).body()).isEqualTo("done");
  }

  @Test
  void consumersReceivePublishedMessagesUntilTheWorkHasEnded() {
    await(leaving.vertx.eventBus().consumer("news", accepted::tryComplete).completion());
    await(staying.consume("news").completion());
    Promise<Void> working = Promise.promise();
    StopSequence.of(leaving.vertx)
        .add(
            StopSequence.Phase.WORK,
            limitMs ->
                Future.succeededFuture(working.tryComplete()).compose(x -> accepted.future()));
    stop.onDrained(testEnded::future).stop();
    await(working.future());

    assertThat(consumersInGroup("news")).hasSize(2);
    staying.vertx.eventBus().publish("news", "price");

    assertThat(await(accepted.future()).body()).isEqualTo("price");
    until("the withdrawal", () -> staying.consumersOf("news").equals(List.of(staying.id())));
  }

  @Test
  void aPlainCloseHidesOnlyTheConsumersThatAnotherNodeReplaces() {
    TestNode closing = node();
    Promise<Void> stopping = Promise.promise();
    await(
        closing.vertx.deployVerticle(
            new VerticleBase() {
              @Override
              public Future<?> start() {
                return Future.all(
                    closing.consume("shared").completion(), closing.consume("own").completion());
              }

              @Override
              public Future<?> stop() {
                stopping.complete();
                return testEnded.future();
              }
            }));
    await(staying.consume("shared").completion());

    closing.vertx.close();

    await(stopping.future());
    until("the withdrawal", () -> staying.consumersOf("shared").equals(List.of(staying.id())));
    assertThat(staying.request("own")).isEqualTo(closing.id());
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
  void aSingletonAnswersItsRequestsAndLaterOnesWaitForItsSuccessor() {
    Deployable parent =
        new VerticleBase() {
          @Override
          public Future<?> start() {
            return Future.all(
                leaving.consume("store").completion(), vertx.deployVerticle(new Slow()));
          }

          @Override
          public Future<?> stop() {
            return vertx.eventBus().request("store", "").map(reply -> events.add("flushed"));
          }
        };
    Singleton first = await(Coordination.of(leaving.vertx).singleton("s", () -> parent));
    until("the first term", first::isActive);
    Coordination next = Coordination.of(staying.vertx);
    Deployable successor =
        context ->
            Future.all(staying.consume("slow").completion(), staying.consume("store").completion());
    Singleton second = await(next.singleton("s", () -> successor));
    await(next.counter("after the offer").incrementAndGet());

    Future<Message<Object>> request = stopWithALateRequestOf(leaving);
    until("the move", () -> consumersInGroup("slow").equals(List.of(Long.MAX_VALUE)));
    awaitOtherStop();
    List<Future<Message<Object>>> meanwhile =
        List.of(
            staying.vertx.eventBus().request("slow", ""),
            leaving.vertx.eventBus().request("slow", ""));
    answer(request);

    meanwhile.forEach(each -> assertThat(await(each).body()).isEqualTo(staying.id()));
    until("the end of the move", () -> !consumersInGroup("slow").contains(Long.MAX_VALUE));
    until("the second term", second::isActive);
    assertThat(events).containsExactly("answered", "undeployed", "flushed");
  }

  @Test
  void waitingRequestsFailIfTheSuccessorHasWithdrawn() {
    until(
        "the first term",
        await(Coordination.of(leaving.vertx).singleton("s", Slow::new))::isActive);
    Coordination next = Coordination.of(staying.vertx);
    Singleton second = await(next.singleton("s", Slow::new));
    await(next.counter("after the offer").incrementAndGet());
    Future<Message<Object>> request = stopWithALateRequestOf(staying);
    until("the move", () -> consumersInGroup("slow").equals(List.of(Long.MAX_VALUE)));
    Future<Message<Object>> waiting = staying.vertx.eventBus().request("slow", "");

    await(second.close());
    answer(request);

    assertThatThrownBy(() -> await(waiting)).hasMessageContaining("No handlers");
  }

  @Test
  void thePausedConsumersBacklogIsAnswered() {
    Deployable oneAtATime =
        context -> {
          MessageConsumer<Object> consumer = leaving.vertx.eventBus().consumer("queue");
          return consumer
              .handler(
                  message -> {
                    consumer.pause();
                    leaving.vertx.setTimer(
                        100,
                        over -> {
                          message.reply("done");
                          consumer.resume();
                        });
                  })
              .completion();
        };
    await(leaving.vertx.deployVerticle(oneAtATime));
    List<Future<Message<Object>>> requests =
        Stream.generate(() -> staying.vertx.eventBus().request("queue", "")).limit(12).toList();
    await(requests.get(0));

    await(stop.stop());

    requests.forEach(each -> assertThat(await(each).body()).isEqualTo("done"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void steadyRequestsDoNotProlongAStopWithoutAQuorum(boolean isSuspended) {
    TestNode server = node(shortLived().setLeaveTimeoutMs(100), new VertxOptions());
    // A sender that is suspended itself sends nothing.
    TestNode sender =
        node(
            shortLived().setSessionTimeoutMs(2 * Await.TIMEOUT_MS).setLeaveTimeoutMs(100),
            new VertxOptions());
    MessageConsumer<Object> consumer = server.consume("busy");
    await(consumer.completion());
    assertThat(sender.request("busy")).isEqualTo(server.id());
    consumer.handler(request -> server.vertx.setTimer(100, later -> request.reply("done")));
    sender.channel.partition(true);
    sender.vertx.setPeriodic(20, tick -> sender.vertx.eventBus().request("busy", ""));
    server.channel.partition(true);
    until("the suspension", () -> !isSuspended || server.manager.getNodes().isEmpty());

    Future<Void> stopped =
        GracefulStop.of(server.vertx).setDelayMs(0).setTimeoutMs(10 * Await.TIMEOUT_MS).stop();

    until("the end of the stop", stopped::isComplete);
  }

  private List<Long> consumersInGroup(String address) {
    Query.Address query = new Query.Address(options.getClusterName(), address);
    return await(staying.host.run(client -> client.readAll(Consistency.LINEARIZABLE, query)))
        .items()
        .stream()
        .map(Views.Subscriber::seq)
        .toList();
  }

  /** Lets the time pass that a node without open requests needs to stop. */
  private void awaitOtherStop() {
    TestNode idle = node();
    await(idle.consume("idle").completion());
    await(GracefulStop.of(idle.vertx).stop());
  }
}
