package io.vertxraft.impl.context;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A monotonic clock for tests that stops while one of its event loops is paused, for example by
 * garbage collection, class loading or a busy machine. Members that share it never mistake a pause
 * for a failure, however short their timeouts are, yet detect crashes and partitions as quickly as
 * usual. Thread-safe.
 *
 * <p>Leases are safe only if all members of a group use the same clock, so it must not be installed
 * in production.
 */
public final class PausingClock implements Shareable {
  private static final String KEY = PausingClock.class.getName();

  /** How often each event loop reports that it runs. */
  private static final long PULSE_MS = 20;

  /** How far the clock may get ahead of a loop's last pulse; a round trip takes three at most. */
  private static final long LEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** An event loop that is blocked for longer counts as failed, and no longer stops the clock. */
  private static final long PAUSE_MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

  private record Pulse(long realNanos, long clockNanos) {}

  private final Map<Thread, Pulse> pulses = new HashMap<>();
  private final Map<String, Long> skewsMs = new ConcurrentHashMap<>();
  private final LongSupplier realClock;
  private long realNanos;
  private long clockNanos;

  PausingClock(LongSupplier realClock) {
    this.realClock = realClock;
    this.realNanos = realClock.getAsLong();
    this.clockNanos = realNanos;
  }

  /**
   * Gives one clock to all members, hosts and clients that are created on {@code vertx} from now
   * on. Idempotent.
   *
   * @return {@code vertx}
   */
  public static Vertx install(Vertx vertx) {
    registry(vertx).putIfAbsent(KEY, new PausingClock(System::nanoTime));
    return vertx;
  }

  /**
   * Returns the installed clock, which from now on also stops with the event loop of {@code
   * context}.
   *
   * @return null if none is installed
   */
  public static PausingClock join(Vertx vertx, Context context) {
    PausingClock clock = registry(vertx).get(KEY);
    if (clock != null && context.isEventLoopContext()) {
      runOn(context, () -> clock.watch(context));
    }
    return clock;
  }

  private static LocalMap<String, PausingClock> registry(Vertx vertx) {
    return vertx.sharedData().getLocalMap(KEY);
  }

  /** Sets how far the wall clock of the members with an id is ahead, if a clock is installed. */
  public static void skew(Vertx vertx, String nodeId, long aheadMs) {
    PausingClock clock = registry(vertx).get(KEY);
    if (clock != null) {
      clock.skewsMs.put(nodeId, aheadMs);
    }
  }

  /** Returns how far the wall clock of a member is ahead. */
  public long skewMs(String nodeId) {
    return skewsMs.getOrDefault(nodeId, 0L);
  }

  /** Returns the time in nanoseconds. It never advances faster than {@link System#nanoTime()}. */
  public synchronized long nanoTime() {
    long real = realClock.getAsLong();
    // Also limited here, because a long pause of the whole process outdates all pulses.
    long step = Math.min(real - realNanos, LEAD_NANOS);
    for (Pulse pulse : pulses.values()) {
      if (real - pulse.realNanos() < PAUSE_MAX_NANOS) {
        step = Math.min(step, pulse.clockNanos() + LEAD_NANOS - clockNanos);
      }
    }
    realNanos = real;
    clockNanos += Math.max(0, step);
    return clockNanos;
  }

  /** Starts the pulses of an event loop, unless it has them. Called on {@code context}. */
  synchronized void watch(Context context) {
    if (!pulses.containsKey(Thread.currentThread())) {
      pulse(context);
    }
  }

  private synchronized void pulse(Context context) {
    long now = nanoTime();
    pulses.put(Thread.currentThread(), new Pulse(realNanos, now));
    // Not a Vert.x timer, which would end with its verticle while others still use the event loop.
    CompletableFuture.delayedExecutor(PULSE_MS, TimeUnit.MILLISECONDS, task -> runOn(context, task))
        .execute(() -> pulse(context));
  }

  private static void runOn(Context context, Runnable task) {
    try {
      context.runOnContext(ignored -> task.run());
    } catch (RejectedExecutionException e) {
      // Vert.x is closed, which ends the pulses.
    }
  }
}
