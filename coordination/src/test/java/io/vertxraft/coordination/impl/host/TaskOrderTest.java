package io.vertxraft.coordination.impl.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TaskOrderTest {
  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final List<Runnable> passed = new CopyOnWriteArrayList<>();
  private final TaskOrder order = new TaskOrder(passed::add);
  private final List<String> ran = new ArrayList<>();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void aHeldTaskJoinsTheNextAndOvertakesNothing() throws Exception {
    onEventLoop(
        () -> {
          order.execute(task("write"));
          order.executeWithNext(task("release a"));
          order.executeWithNext(task("release b"));
          order.execute(task("acquire"));
        });
    assertThat(turns()).containsExactly("[write]", "[release a]", "[release b, acquire]");
  }

  @Test
  void aHeldTaskNeedsNoSuccessor() throws Exception {
    onEventLoop(() -> order.executeWithNext(task("release")));
    assertThat(turns()).containsExactly("[release]");
  }

  @Test
  void aCallerThatMayBlockHoldsNothing() {
    order.executeWithNext(task("plain thread"));
    assertThat(passed).hasSize(1);
    int passedInWorker =
        context
            .executeBlocking(
                () -> {
                  order.executeWithNext(task("worker"));
                  return passed.size();
                })
            .await();
    assertThat(passedInWorker).isEqualTo(2);
  }

  private Runnable task(String name) {
    return () -> ran.add(name);
  }

  /** Also waits for the tasks that the action adds to the event loop. */
  private void onEventLoop(Runnable action) throws Exception {
    CompletableFuture<Void> done = new CompletableFuture<>();
    context.runOnContext(
        ignored -> {
          action.run();
          context.runOnContext(done::complete);
        });
    done.get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  private List<String> turns() {
    List<String> turns = new ArrayList<>();
    for (Runnable turn : passed) {
      ran.clear();
      turn.run();
      turns.add(ran.toString());
    }
    return turns;
  }
}
