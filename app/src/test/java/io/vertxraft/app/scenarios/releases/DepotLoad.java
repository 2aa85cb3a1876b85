package io.vertxraft.app.scenarios.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.scenarios.releases.Depot.IsQueued;
import io.vertxraft.app.scenarios.releases.Depot.Step;
import io.vertxraft.app.scenarios.releases.Depot.Take;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.LoadDriver;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** Takes ids through their steps, and records which release has handled each step. */
final class DepotLoad {
  private static final int RATE_PER_SECOND = 50;
  private static final int IN_FLIGHT_MAX = 64;
  private static final List<Step> STEPS = List.of(Step.values());

  private final AppClient client;
  private final AtomicLong lastId = new AtomicLong();
  private final AtomicLong writes = new AtomicLong();
  private final Map<Long, Map<Step, Depot>> handlers = new ConcurrentHashMap<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();

  /** The unfinished ids of the steady load that have no call in flight. */
  private final Queue<Long> idle = new ConcurrentLinkedQueue<>();

  private LoadDriver steady;

  DepotLoad(AppClient client) {
    this.client = client;
  }

  /** Returns the release that has handled each step of each id. */
  Map<Long, Map<Step, Depot>> handlers() {
    return handlers;
  }

  /** Starts a steady load that begins ids faster than it finishes them. */
  void start() {
    steady = driver(this::advanceAny).start(RATE_PER_SECOND);
  }

  void stop() {
    Await.result(steady.stop());
  }

  void awaitWrites(int count) {
    long goal = writes.get() + count;
    Await.until(count + " more writes", () -> writes.get() >= goal || !failures.isEmpty());
    assertThat(failures).isEmpty();
  }

  /** Leaves one id after each step, which only {@link #finishAll} continues. */
  void leaveOneAfterEachStep() {
    for (Step last : STEPS) {
      advance(newId(), last.ordinal() + 1).await();
    }
  }

  /** Takes all remaining steps, once the steady load has stopped. */
  void finishAll() {
    idle.clear();
    Await.result(driver(number -> advance(number + 1, STEPS.size())).run(lastId.get()));
  }

  private LoadDriver driver(LongFunction<Future<?>> call) {
    return new LoadDriver(
        Runnable::run,
        IN_FLIGHT_MAX,
        (number, due) -> call.apply(number).onFailure(failures::add).toCompletionStage());
  }

  private long newId() {
    long id = lastId.incrementAndGet();
    handlers.put(id, new ConcurrentHashMap<>());
    return id;
  }

  private Future<?> advanceAny(long number) {
    Long waiting = number % 5 == 0 ? null : idle.poll();
    long id = waiting == null ? newId() : waiting;
    int goal = handlers.get(id).size() + 1;
    return advance(id, goal)
        .compose(done -> client.read(new IsQueued(id)))
        .map(
            isQueued -> {
              assertThat(isQueued).isEqualTo(!handlers.get(id).containsKey(Step.CLAIM));
              return goal < STEPS.size() && idle.add(id);
            });
  }

  /** Takes an id's next steps, until it has taken {@code goal} of them. */
  private Future<?> advance(long id, int goal) {
    Future<?> taken = Future.succeededFuture();
    for (Step step : STEPS.subList(handlers.get(id).size(), goal)) {
      taken =
          taken
              .compose(previous -> client.apply(new Take(id, step)))
              .map(
                  release -> {
                    handlers.get(id).put(step, release);
                    return writes.incrementAndGet();
                  });
    }
    return taken;
  }
}
