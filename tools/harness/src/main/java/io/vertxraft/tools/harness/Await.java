package io.vertxraft.tools.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Waits in real time for a state that another thread or process brings about.
 *
 * <p>A wait ends as soon as the state is reached, so only a failing test pays for the generous
 * {@link #TIMEOUT}. It then gets an {@link AssertionError} with the goal and the last observation.
 * An {@link IOException} from a probe, such as a refused connection, means "not yet". Other
 * exceptions end the wait.
 *
 * <p>The system property {@code tests.timeFactor} multiplies all timeouts, for slow machines.
 */
public final class Await {
  private static final String FACTOR_PROPERTY = "tests.timeFactor";
  private static final double FACTOR = parseFactor(System.getProperty(FACTOR_PROPERTY, "1"));
  private static final long PAUSE_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long PAUSE_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** The limit of every wait: one minute times the factor. */
  public static final Duration TIMEOUT = scaled(Duration.ofMinutes(1));

  /** {@link #TIMEOUT} in milliseconds, for latches, queues and sockets. */
  public static final int TIMEOUT_MS = Math.toIntExact(TIMEOUT.toMillis());

  /** Assertions that fail until a state is reached. */
  @FunctionalInterface
  public interface Assertions {
    /** Throws an {@link AssertionError} unless the state is reached. */
    void check() throws Exception;
  }

  /** The end of a wait whose goal was not reached. */
  static final class TimedOut extends AssertionError {
    TimedOut(String goal, Duration timeout, Object last) {
      super(
          "waited " + timeout.toMillis() + " ms for " + goal + "; last observed: " + last,
          last instanceof Throwable failure ? failure : null);
    }
  }

  private Await() {}

  /** Waits until a condition holds. The error names the calling line as the goal. */
  public static void until(Callable<Boolean> condition) {
    until("the condition at " + caller(), condition);
  }

  /**
   * Waits until a condition holds.
   *
   * @param goal names the condition in the error, such as "a leader"
   */
  public static void until(String goal, Callable<Boolean> condition) {
    value(goal, condition, Boolean.TRUE::equals);
  }

  /** Waits until a probe returns a value other than null, and returns it. */
  public static <T> T value(String goal, Callable<T> probe) {
    return value(goal, probe, Objects::nonNull);
  }

  /** Waits until a probe returns an accepted value, and returns it. */
  public static <T> T value(String goal, Callable<T> probe, Predicate<? super T> accepted) {
    return unchecked(() -> poll(goal, TIMEOUT, probe, accepted));
  }

  /**
   * Like {@link #value(String, Callable, Predicate)}, for a server that is already running: an
   * {@link IOException} ends the wait.
   */
  public static <T> T response(String goal, Callable<T> request, Predicate<? super T> accepted)
      throws IOException {
    Callable<T> strict =
        () -> {
          try {
            return request.call();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    try {
      return value(goal, strict, accepted);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Repeats assertions until they pass. */
  public static void untilAsserted(String goal, Assertions assertions) {
    value(goal, () -> failureOf(assertions), Objects::isNull);
  }

  /**
   * Waits for a result. A failure is thrown as it is if it is unchecked, and otherwise as the cause
   * of an {@link AssertionError}.
   */
  public static <T> T result(CompletionStage<T> stage) {
    return unchecked(() -> get(stage));
  }

  /** Returns a timeout multiplied by the time factor. */
  public static Duration scaled(Duration timeout) {
    return Duration.ofNanos(Math.round(timeout.toNanos() * FACTOR));
  }

  /** Probes at least once. The pauses grow with the time waited, to leave the CPU to others. */
  static <T> T poll(String goal, Duration timeout, Callable<T> probe, Predicate<? super T> accepted)
      throws InterruptedException {
    long start = System.nanoTime();
    while (true) {
      // Read before the probe, so that a pause of this thread is followed by one more attempt.
      long waited = System.nanoTime() - start;
      Object last;
      try {
        T value = probe.call();
        if (accepted.test(value)) {
          return value;
        }
        last = value;
      } catch (IOException notYet) {
        last = notYet;
      } catch (RuntimeException | InterruptedException e) {
        throw e;
      } catch (Exception e) {
        throw new AssertionError("failed while waiting for " + goal, e);
      }
      if (waited >= timeout.toNanos()) {
        throw new TimedOut(goal, timeout, last);
      }
      TimeUnit.NANOSECONDS.sleep(Math.max(PAUSE_MIN_NANOS, Math.min(waited / 10, PAUSE_MAX_NANOS)));
    }
  }

  static double parseFactor(String text) {
    if (!text.matches("[1-9][0-9]?(\\.[0-9]+)?")) {
      throw new IllegalArgumentException(
          FACTOR_PROPERTY + " is '" + text + "'; expected a number from 1 to 99, such as 2.5");
    }
    return Double.parseDouble(text);
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    try {
      return stage.toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new TimedOut("the result at " + caller(), TIMEOUT, "pending");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  private static AssertionError failureOf(Assertions assertions) throws Exception {
    try {
      assertions.check();
      return null;
    } catch (AssertionError notYet) {
      return notYet;
    }
  }

  private static <T> T unchecked(Callable<T> call) {
    try {
      return call.call();
    } catch (RuntimeException e) {
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting", e);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static String caller() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .filter(frame -> !frame.getClassName().equals(Await.class.getName()))
                    .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                    .findFirst()
                    .orElseThrow());
  }
}
