package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.subjects.CompletableSubject;
import io.vertx.core.Vertx;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.rx.RxAppClient;
import io.vertxraft.app.rx.RxWorkers;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Idempotency keys and workers with RxJava. */
class RxServicesTest {
  record State(StateMap<String, Integer> counts) {}

  record Add(String name) implements Write<Integer> {}

  record Count(String name) implements Query<Integer> {}

  record Request(String name) implements Write<Void> {}

  record Notify(String name) {}

  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .task("notify", Notify.class)
          .write("add", Add.class, (s, w, ctx) -> s.counts().merge(w.name(), 1, Integer::sum))
          .writeVoid("request", Request.class, (s, w, ctx) -> ctx.enqueue(new Notify(w.name())))
          .query("count", Count.class, (s, q) -> s.counts().getOrDefault(q.name(), 0));

  @Test
  void aWriteWithAKeyTakesEffectOnceForAllSubscriptions() {
    Vertx vertx = Vertx.vertx();
    try (TestCluster cluster = TestCluster.start(vertx, 1, MODEL)) {
      RxAppClient rx = RxAppClient.of(cluster.client());
      Maybe<Integer> add = rx.rxApply(Idempotent.of("key", new Add("a")));

      assertThat(add.repeat(2).blockingIterable()).containsExactly(1, 1);
      assertThatThrownBy(rx.rxApply(Idempotent.of("key", new Add("b")))::blockingGet)
          .isInstanceOfSatisfying(
              CommandRefusedException.class,
              refusal -> assertThat(refusal.kind()).isEqualTo(Idempotent.KEY_REUSED));
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void theItemOfAMaybeIsAppliedAndAnEmptyOneEndsItsTask() {
    TestModel<State> model = TestModel.of(MODEL);
    model.apply(new Request("a"));
    model.apply(new Request(""));

    model.runTasks(
        Notify.class,
        RxWorkers.ofMaybe(
            task -> Maybe.just(task.value().name()).filter(name -> !name.isEmpty()).map(Add::new)));

    assertThat(model.read(new Count("a"))).isOne();
    assertThat(model.tasks(Notify.class)).isEmpty();
  }

  @Test
  void aTimeoutDisposesTheSource() {
    TestModel<State> model = TestModel.of(MODEL);
    model.apply(new Request("a"));
    CompletableSubject silent = CompletableSubject.create();

    model.runTasks(
        Notify.class, new WorkerOptions().setTimeoutMs(1), RxWorkers.ofCompletable(task -> silent));

    assertThat(model.tasks(Notify.class)).singleElement().matches(task -> task.attempt() == 2);
    assertThat(silent.hasObservers()).isFalse();
  }

  @Test
  void theErrorOfACompletableIsRetried() {
    TestModel<State> model = TestModel.of(MODEL);
    model.apply(new Request("a"));

    model.runTasks(
        Notify.class,
        RxWorkers.ofCompletable(task -> Completable.error(new IllegalStateException())));
    assertThat(model.tasks(Notify.class)).singleElement().matches(task -> task.attempt() == 2);
    model.advance(Duration.ofSeconds(1));
    model.runTasks(Notify.class, RxWorkers.ofCompletable(task -> Completable.complete()));

    assertThat(model.tasks(Notify.class)).isEmpty();
  }
}
