package io.vertxraft.tools.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoadDriverTest {
  private static final long SILENCE_MS = 100;

  private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();

  private record Call(long number, long dueNanos, long startedNanos, CompletableFuture<Void> end) {}

  private LoadDriver driver(int inFlightMax) {
    return new LoadDriver(
        Runnable::run,
        inFlightMax,
        (number, due) -> {
          Call call = new Call(number, due, System.nanoTime(), new CompletableFuture<>());
          calls.add(call);
          return call.end();
        });
  }

  @Test
  void a_full_window_holds_back_the_next_operation() throws Exception {
    CompletableFuture<Void> done = driver(2).run(3);
    Call first = calls.take();
    Call second = calls.take();
    assertThat(calls.poll(SILENCE_MS, TimeUnit.MILLISECONDS)).isNull();

    second.end().complete(null);
    Call third = calls.take();
    third.end().complete(null);
    assertThat(calls.poll(SILENCE_MS, TimeUnit.MILLISECONDS)).isNull();
    assertThat(done).isNotDone();

    first.end().complete(null);
    done.get();
    assertThat(List.of(first, second, third)).map(Call::number).containsExactly(0L, 1L, 2L);
  }

  @Test
  void operations_keep_their_schedule_and_never_start_early() throws Exception {
    LoadDriver driver = driver(3).start(20);
    List<Call> started = List.of(calls.take(), calls.take(), calls.take());

    CompletableFuture<Void> stopped = driver.stop();
    started.forEach(call -> call.end().complete(null));
    stopped.get();

    assertThat(calls).isEmpty();
    assertThat(started.get(2).dueNanos() - started.get(0).dueNanos()).isEqualTo(100_000_000);
    assertThat(started).allMatch(call -> call.startedNanos() - call.dueNanos() >= 0);
  }

  @Test
  void a_failure_ends_the_load() throws Exception {
    CompletableFuture<Void> done = driver(1).run(10);

    calls.take().end().completeExceptionally(new IllegalStateException("disk full"));

    assertThatThrownBy(done::get).hasRootCauseMessage("disk full");
    assertThat(calls).isEmpty();
  }
}
