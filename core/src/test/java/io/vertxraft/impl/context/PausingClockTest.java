package io.vertxraft.impl.context;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.tools.harness.Await;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PausingClockTest {
  private final Vertx vertx = Vertx.vertx();
  private final AtomicLong real = new AtomicLong();
  private final PausingClock clock = new PausingClock(real::get);
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();

  @AfterEach
  void close() {
    resumed.complete(null);
    vertx.close().await();
  }

  @Test
  void stops_while_an_event_loop_is_blocked() {
    blockAnEventLoop();
    assertThat(advanceMs(40)).isEqualTo(40);
    assertThat(advanceMs(5_000)).isEqualTo(50);

    resumed.complete(null);

    Await.value("a running clock", () -> advanceMs(10), ms -> ms > 50);
  }

  @Test
  void runs_again_when_the_event_loop_counts_as_failed() {
    blockAnEventLoop();
    assertThat(advanceMs(9_990)).isEqualTo(50);

    assertThat(advanceMs(1_000)).isEqualTo(1_050);
  }

  @Test
  void does_not_jump_after_a_long_pause_of_the_process() {
    blockAnEventLoop();

    real.set(MILLISECONDS.toNanos(3_600_000));

    assertThat(NANOSECONDS.toMillis(clock.nanoTime())).isEqualTo(50);
  }

  @Test
  void is_used_only_where_it_is_installed() {
    Context context = vertx.getOrCreateContext();
    assertThat(PausingClock.join(vertx, context)).isNull();

    PausingClock installed = PausingClock.join(PausingClock.install(vertx), context);

    assertThat(installed).isNotNull();
    assertThat(PausingClock.join(PausingClock.install(vertx), context)).isSameAs(installed);
  }

  private void blockAnEventLoop() {
    Context context = vertx.getOrCreateContext();
    Promise<Void> watched = Promise.promise();
    context.runOnContext(
        ignored -> {
          clock.watch(context);
          watched.complete();
          resumed.join();
        });
    watched.future().await();
  }

  /** Lets real time pass in small steps, and returns the clock's time in milliseconds. */
  private long advanceMs(long ms) {
    for (long passed = 0; passed < ms; passed += 10) {
      real.addAndGet(MILLISECONDS.toNanos(10));
      clock.nanoTime();
    }
    return NANOSECONDS.toMillis(clock.nanoTime());
  }
}
