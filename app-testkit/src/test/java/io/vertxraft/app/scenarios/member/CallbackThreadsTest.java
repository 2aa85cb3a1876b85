package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Event;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Callers without a Vert.x context, whose callbacks block. */
@Tag("integration")
class CallbackThreadsTest {
  record State(StateValue<Long> count) {}

  record Add() implements Write<Long> {}

  record Count() implements Query<Long> {}

  record Added(long count) {}

  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .event("added", Added.class)
          .write(
              "add",
              Add.class,
              (s, w, ctx) -> {
                long count = s.count().merge(1L, Long::sum);
                ctx.emit(new Added(count));
                return count;
              })
          .query("count", Count.class, (s, q) -> s.count().getOrDefault(0L));

  @RegisterExtension final TestCluster cluster = TestCluster.of(1, MODEL);

  private static <T> T join(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }

  private static <T> T result(Future<T> future) {
    Await.until("the result", future::isComplete);
    return future.await();
  }

  @Test
  void everyKindOfCallbackMayWaitForAnotherCall() {
    for (AppClient app : List.of(cluster.leader(), cluster.client())) {
      List<Supplier<Future<?>>> calls =
          List.of(
              () -> app.apply(new Add()),
              () -> app.applyEach(List.of(new Add())),
              () -> app.read(new Count()),
              () -> app.readWithRevision(new Count()));
      for (int i = 0; i < 5 * calls.size(); i++) {
        Future<?> call = calls.get(i % calls.size()).get();
        Future<Context> context = call.map(done -> Vertx.currentContext());
        Future<Long> count = call.map(done -> join(app.read(new Count())));

        assertThat(result(context)).isNull();
        assertThat(result(count)).isPositive();
      }
    }
  }

  @Test
  void manyBlockedCallbacksDelayNoOtherCall() {
    AppClient app = cluster.leader();
    CountDownLatch blocked = new CountDownLatch(40);
    Semaphore released = new Semaphore(0);
    List<CompletableFuture<Void>> logins = new ArrayList<>();
    Thread caller = Thread.currentThread();
    while (logins.size() < 40) {
      CompletableFuture<Void> login =
          app.apply(new Add())
              .toCompletionStage()
              .toCompletableFuture()
              .thenRun(
                  () -> {
                    // A future that is complete already runs its callback at once.
                    if (Thread.currentThread() != caller) {
                      blocked.countDown();
                      released.acquireUninterruptibly();
                    }
                  });
      if (!login.isDone()) {
        logins.add(login);
      }
    }

    try {
      Await.until("all callbacks", () -> blocked.getCount() == 0);
      assertThat(result(app.apply(new Add()))).isGreaterThan(40);
    } finally {
      released.release(40);
    }
  }

  @Test
  void aStreamKeepsItsOrderAndDemandWhileItsHandlerWaitsForCalls() {
    AppClient app = cluster.leader();
    result(app.applyEach(IntStream.range(0, 200).mapToObj(i -> new Add()).toList()));
    List<Long> seen = new CopyOnWriteArrayList<>();
    ReadStream<Event<Added>> events = app.events(Added.class, 0).pause();
    events.handler(event -> seen.add(join(app.read(new Count()).map(event.value().count()))));

    events.fetch(70);
    Await.until("the demand", () -> seen.size() >= 70);
    result(app.read(new Count()));
    assertThat(seen).hasSize(70);
    events.resume();

    Await.until("all events", () -> seen.size() >= 200);
    assertThat(seen).isEqualTo(LongStream.rangeClosed(1, 200).boxed().toList());
  }

  @Test
  void aCallerWithAContextStaysOnIt() {
    Context context = cluster.vertx().getOrCreateContext();
    AppClient app = cluster.leader();
    Promise<Context> ofEvent = Promise.promise();
    Promise<Context> ofReply = Promise.promise();

    context.runOnContext(
        now -> {
          app.events(Added.class).handler(event -> ofEvent.tryComplete(Vertx.currentContext()));
          app.apply(new Add()).onComplete(done -> ofReply.complete(Vertx.currentContext()));
        });

    assertThat(result(ofReply.future())).isSameAs(context);
    assertThat(result(ofEvent.future())).isSameAs(context);
  }

  @Test
  void aCallFailsAfterVertxHasClosed() {
    Vertx vertx = Vertx.vertx();
    AppClient app = TestCluster.start(vertx, 1, MODEL).leader();
    result(app.apply(new Add()));
    vertx.close().await();

    assertThat(result(app.apply(new Add()).map(false).otherwise(true))).isTrue();
  }
}
