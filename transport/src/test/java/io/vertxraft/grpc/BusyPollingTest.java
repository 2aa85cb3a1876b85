package io.vertxraft.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.impl.context.Contexts;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BusyPollingTest {
  private final Vertx vertx = Vertx.vertx();
  private final Context loop = Contexts.newEventLoop(vertx);
  private int messages;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  /** Runs a task in each iteration of the event loop, until a condition holds. */
  private void repeat(Runnable task, BooleanSupplier isOver) throws Exception {
    Promise<Void> over = Promise.promise();
    loop.runOnContext(start -> repeat(task, isOver, over));
    over.future().await(30, TimeUnit.SECONDS);
  }

  private void repeat(Runnable task, BooleanSupplier isOver, Promise<Void> over) {
    if (isOver.getAsBoolean()) {
      over.complete();
    } else {
      task.run();
      Contexts.afterIo(loop, () -> repeat(task, isOver, over));
    }
  }

  @Test
  void pollingFollowsTheMessagesAndLetsOtherTasksRun() throws Exception {
    assumeTrue(Runtime.getRuntime().availableProcessors() > 1);

    repeat(BusyPolling.onMessage(loop, true), BusyPolling::isPolling);

    repeat(() -> {}, () -> !BusyPolling.isPolling());
  }

  @Test
  void theOptionTurnsItOff() throws Exception {
    repeat(
        BusyPolling.onMessage(loop, false), () -> BusyPolling.isPolling() || ++messages == 20_000);

    assertThat(messages).isEqualTo(20_000);
  }
}
