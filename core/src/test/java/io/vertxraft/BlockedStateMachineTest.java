package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.runtime.context.StateMachineCalls;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A state machine whose thread does not come back is told where that thread is. */
class BlockedStateMachineTest {
  private static final List<Command> BATCH = List.of(Command.of(7, Buffer.buffer("a")));

  private final CompletableFuture<List<Buffer>> answer = new CompletableFuture<>();

  private static String words(StateMachineCalls calls) {
    return calls.slowest(TimeUnit.SECONDS.toNanos(6)).words();
  }

  @Test
  void the_alarm_for_a_blocking_wait_advises_returning_the_future() throws InterruptedException {
    StateMachineCalls calls =
        new StateMachineCalls(batch -> Future.succeededFuture(answer.join()), () -> 0);
    Thread thread = new Thread(() -> calls.apply(BATCH), "state machine");
    thread.start();
    Await.value("a blocked thread", thread::getState, Thread.State.WAITING::equals);

    assertThat(words(calls))
        .startsWith(
            "StateMachine.apply has not finished the commands from index 7 on: its thread is at")
        .contains("BlockedStateMachineTest.java:")
        .endsWith("return the future, or await it on a virtual thread");

    answer.complete(List.of(Buffer.buffer()));
    thread.join();
    assertThat(calls.slowest(TimeUnit.SECONDS.toNanos(6))).isNull();
  }

  @Test
  void a_handler_on_its_callers_thread_is_timed_until_it_returns() {
    StateMachineCalls calls = new StateMachineCalls(batch -> Future.succeededFuture(), () -> 0);

    assertThat(calls.timeQuery(() -> words(calls)))
        .startsWith("StateMachine.query has not answered a query after index 0: its thread is at");
    assertThat(calls.slowest(TimeUnit.SECONDS.toNanos(6))).isNull();
  }

  @Test
  void a_query_that_continues_on_another_thread_is_not_slow() {
    StateMachine reporting =
        new DelegatingStateMachine(batch -> Future.succeededFuture()) {
          @Override
          public Future<Buffer> query(Buffer query) {
            return Future.future(never -> {});
          }
        };
    StateMachineCalls calls = new StateMachineCalls(reporting, () -> 0);

    assertThat(calls.query(Buffer.buffer()).isComplete()).isFalse();
    assertThat(calls.slowest(TimeUnit.SECONDS.toNanos(6))).isNull();
  }

  @Test
  void a_call_that_has_returned_is_at_no_place() {
    StateMachineCalls calls =
        new StateMachineCalls(batch -> Future.fromCompletionStage(answer), () -> 0);
    Future<List<Buffer>> replies = calls.apply(BATCH);

    assertThat(replies.isComplete()).isFalse();
    assertThat(words(calls)).contains("from index 7 on: its future is incomplete");
  }
}
