package io.vertxraft.tools.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AwaitTest {
  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void polls_until_the_value_is_accepted() {
    assertThat(Await.value("three", attempts::incrementAndGet, n -> n >= 3)).isEqualTo(3);

    Await.until(() -> attempts.incrementAndGet() >= 5);
    assertThat(attempts).hasValue(5);
  }

  @Test
  void repeats_assertions_and_io_failures() {
    Await.untilAsserted(
        "three",
        () -> {
          if (attempts.incrementAndGet() == 1) {
            throw new IOException("refused");
          }
          assertThat(attempts).hasValue(3);
        });

    assertThat(attempts).hasValue(3);
  }

  @Test
  void a_timeout_names_the_goal_and_the_last_value() {
    assertThatThrownBy(
            () -> Await.poll("a leader", Duration.ofMillis(5), () -> "FOLLOWER", "LEADER"::equals))
        .isInstanceOf(AssertionError.class)
        .hasMessage("waited 5 ms for a leader; last observed: FOLLOWER");
  }

  @Test
  void a_timeout_has_the_last_failure_as_its_cause() {
    IOException refused = new IOException("refused");

    assertThatThrownBy(() -> Await.poll("a server", Duration.ZERO, failing(refused), up -> up))
        .hasMessageEndingWith("for a server; last observed: java.io.IOException: refused")
        .hasCause(refused);
  }

  @Test
  void other_exceptions_end_the_wait() {
    RuntimeException bug = new IllegalStateException("bug");

    assertThatThrownBy(() -> Await.until("anything", failing(bug))).isSameAs(bug);
    assertThat(attempts).hasValue(1);
  }

  @Test
  void a_running_server_must_respond() {
    IOException reset = new IOException("reset");

    assertThatThrownBy(() -> Await.response("an answer", failing(reset), ok -> ok)).isSameAs(reset);
  }

  @Test
  void an_interrupt_ends_the_wait_and_is_kept() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> Await.until(() -> false))
        .hasCauseInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void returns_a_result_or_throws_its_failure() {
    RuntimeException unchecked = new IllegalStateException("bug");
    IOException checked = new IOException("refused");

    assertThat(Await.result(CompletableFuture.supplyAsync(() -> 7))).isEqualTo(7);
    assertThatThrownBy(() -> Await.result(CompletableFuture.failedFuture(unchecked)))
        .isSameAs(unchecked);
    assertThatThrownBy(() -> Await.result(CompletableFuture.failedFuture(checked)))
        .isInstanceOf(AssertionError.class)
        .hasCause(checked);
  }

  @Test
  void the_factor_may_be_a_fraction() {
    assertThat(Await.parseFactor("2.5")).isEqualTo(2.5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "slow", "NaN"})
  void an_invalid_factor_is_refused(String factor) {
    assertThatThrownBy(() -> Await.parseFactor(factor))
        .hasMessageStartingWith("tests.timeFactor is '" + factor + "'");
  }

  private Callable<Boolean> failing(Exception failure) {
    return () -> {
      attempts.incrementAndGet();
      throw failure;
    };
  }
}
