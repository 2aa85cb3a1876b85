package io.vertxraft.impl.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class MovableContextTest {
  private final Vertx vertx = Vertx.vertx();
  private final Context home = Contexts.newEventLoop(vertx);
  private final BlockingLanes lanes = new BlockingLanes();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private static Context contextOf(Executor tasks) {
    Promise<Context> seen = Promise.promise();
    tasks.execute(() -> seen.complete(Vertx.currentContext()));
    return seen.future().await();
  }

  @RepeatedTest(10)
  void tasksKeepTheirOrderAcrossAMove() {
    MovableContext tasks = new MovableContext(home, lanes);
    List<Integer> ran = new ArrayList<>();
    List<Integer> onEventLoop = new ArrayList<>();
    List<Integer> all = IntStream.range(0, 20_000).boxed().toList();
    for (int number : all) {
      tasks.execute(
          () -> {
            if (number == 100) {
              tasks.move();
            }
            ran.add(number);
            if (Context.isOnEventLoopThread()) {
              onEventLoop.add(number);
            }
          });
    }

    assertThat(contextOf(tasks).isWorkerContext()).isTrue();
    assertThat(ran.equals(all)).isTrue();
    assertThat(onEventLoop.equals(all.subList(0, 101))).isTrue();
  }

  @Test
  void aTaskThatAwaitsAFutureDelaysTheMove() {
    Context awaiting = CallbackThreads.contextOfHandlers(vertx);
    MovableContext tasks = new MovableContext(awaiting, lanes);
    Promise<Void> awaited = Promise.promise();
    tasks.execute(
        () -> {
          tasks.move();
          awaited.future().await();
        });

    assertThat(contextOf(tasks)).isSameAs(awaiting);
    awaited.complete();
    Await.until("the move", () -> contextOf(tasks) != awaiting);
  }

  @Test
  void stateMachinesShareLanesOnlyWhenAllAreTaken() {
    List<Context> taken = new ArrayList<>();
    for (int i = 0; i < 3 * BlockingLanes.LANES_MAX; i++) {
      MovableContext tasks = new MovableContext(home, lanes);
      tasks.move();
      taken.add(contextOf(tasks));
    }

    List<Context> first = taken.subList(0, BlockingLanes.LANES_MAX);
    assertThat(first).doesNotHaveDuplicates();
    assertThat(taken).isSubsetOf(first);
  }
}
