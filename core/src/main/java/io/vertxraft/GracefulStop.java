package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.shareddata.Shareable;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.ExitHook;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.impl.context.StopSequence.Phase;
import java.util.List;

/**
 * Stops a process without losing a call, on SIGTERM, SIGINT or {@code System.exit}. If a launcher
 * closes Vert.x, the sequence covers what belongs to verticles.
 *
 * <pre>{@code
 * GracefulStop.install(vertx, httpServer);
 * }</pre>
 *
 * <ol>
 *   <li>Members report that they are not ready, and keep serving for the {@linkplain #setDelayMs
 *       delay}.
 *   <li>The given HTTP servers finish their requests.
 *   <li>Jobs, singletons and lock holders stop.
 *   <li>The application's verticles are undeployed. Those that contain a member stop after it.
 *   <li>Clients finish their calls and end their sessions.
 *   <li>Members transfer their leadership, and Vert.x closes.
 * </ol>
 *
 * <p>A step that fails or is late is logged, and the next one runs. {@code System.exit} blocks its
 * thread and the requests on it, so a handler calls {@link #stop} first. All methods are
 * thread-safe.
 */
public final class GracefulStop {
  /** Default of {@link #setDelayMs}: {@value}. */
  public static final long DEFAULT_DELAY_MS = 1_000;

  /** Default of {@link #setTimeoutMs}: {@value}. Container platforms kill a process after 30 s. */
  public static final long DEFAULT_TIMEOUT_MS = 25_000;

  /** What runs on a blocked event loop never stops, so waiting longer gains nothing. */
  private static final long BLOCKED_TIMEOUT_MS = 5_000;

  private static final long MS_MAX = 86_400_000;

  private record Installed(GracefulStop stop) implements Shareable {}

  private final StopSequence sequence;
  private volatile long delayMs = DEFAULT_DELAY_MS;
  private volatile long timeoutMs = DEFAULT_TIMEOUT_MS;

  private GracefulStop(Vertx vertx) {
    sequence = StopSequence.of(vertx);
    sequence.add(Phase.VERTICLES, () -> sequence.undeployOthers(vertx));
    Promise<Void> mayClose = Promise.promise();
    sequence.add(
        Phase.VERTX,
        () -> {
          mayClose.complete();
          return vertx.close();
        });
    // Vert.x undeploys its verticles only after its hooks.
    CloseHook.add(Contexts.newEventLoop(vertx), this::stop, mayClose.future());
    ExitHook.add(vertx, this::stop);
  }

  /**
   * Registers the shutdown hook of a Vert.x instance. Further calls, such as from the verticles
   * that create servers, return the same object.
   *
   * @param servers the servers whose requests are finished first; they need not listen yet
   */
  public static GracefulStop install(Vertx vertx, HttpServer... servers) {
    GracefulStop stop =
        vertx
            .sharedData()
            .<String, Installed>getLocalMap("__vertx-raft.hook")
            .computeIfAbsent("stop", first -> new Installed(new GracefulStop(vertx)))
            .stop();
    for (HttpServer server : List.of(servers)) {
      stop.sequence.add(
          Phase.REQUESTS,
          () -> server.shutdown(Phase.REQUESTS.deadlineMs(stop.timeoutMs), MILLISECONDS),
          CloseHook.endOfCaller(vertx));
    }
    return stop;
  }

  /**
   * Sets how long the process keeps serving after it has reported that it is not ready. Choose more
   * than the load balancer needs to notice.
   *
   * @throws IllegalArgumentException if it is negative or more than a day
   */
  public GracefulStop setDelayMs(long delayMs) {
    this.delayMs = checked("delayMs", delayMs, 0);
    return this;
  }

  /**
   * Sets the time limit for all steps after the delay. Requests get 40% of it.
   *
   * @throws IllegalArgumentException if it is less than a second or more than a day
   */
  public GracefulStop setTimeoutMs(long timeoutMs) {
    this.timeoutMs = checked("timeoutMs", timeoutMs, 1_000);
    return this;
  }

  private static long checked(String name, long ms, long least) {
    if (ms < least || ms > MS_MAX) {
      throw new IllegalArgumentException(
          format("%s is %d, but must be from %d to %d", name, ms, least, MS_MAX));
    }
    return ms;
  }

  /** Returns whether the stop has begun, for the application's own readiness check. */
  public boolean isStopping() {
    return sequence.isStarted();
  }

  /**
   * Runs the sequence now, without ending the JVM. Idempotent.
   *
   * @return succeeds when Vert.x is closed or the time is up; bound to no context
   */
  public Future<Void> stop() {
    return sequence.run(
        delayMs,
        !isStopping() && ExitHook.blocksEventLoop()
            ? Math.min(timeoutMs, BLOCKED_TIMEOUT_MS)
            : timeoutMs);
  }
}
