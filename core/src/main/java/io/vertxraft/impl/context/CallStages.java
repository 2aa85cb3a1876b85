package io.vertxraft.impl.context;

import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where one attempt of a call has spent its time, on the member that ran it. Thread-safe, as long
 * as the stages follow each other.
 *
 * <p>A member measures them if its own Vert.x has a tracer, so a request need not ask for them.
 * They return in the message of a successful reply, which other releases ignore.
 */
public final class CallStages {
  /** Records nothing, and reads no clock. */
  public static final CallStages NONE = new CallStages();

  private static final long UNKNOWN = -1;
  private static final Pattern TEXT =
      Pattern.compile("ns (-1|\\d{1,18}) (-1|\\d{1,18}) (-1|\\d{1,18})");

  private final long arrivedAt = System.nanoTime();
  private volatile long queueNanos = UNKNOWN;
  private volatile long handlerNanos = UNKNOWN;
  private volatile long commitNanos = UNKNOWN;

  CallStages() {}

  /** Returns whether the object with this executor measures stages. */
  public static boolean areMeasured(Executor owner) {
    return owner instanceof VertxExecutor real && real.hasTracer();
  }

  /** Returns the stages of a request that arrives now; {@link #NONE} without a tracer. */
  public static CallStages begin(Executor owner) {
    return areMeasured(owner) ? new CallStages() : NONE;
  }

  /** Notes that the handler starts. */
  public void handling() {
    if (this != NONE) {
      queueNanos = elapsed();
    }
  }

  /** Notes that the handler has finished. */
  public void handled() {
    if (this != NONE) {
      handlerNanos = elapsed() - queueNanos;
    }
  }

  /** Notes that a write is in the log, which ends its wait unless a handler has done so. */
  public void appended() {
    if (this != NONE && queueNanos == UNKNOWN) {
      queueNanos = elapsed();
    }
  }

  /** Notes that an appended write is applied. */
  public void applied() {
    if (this != NONE) {
      commitNanos = elapsed() - queueNanos - Math.max(0, handlerNanos);
    }
  }

  private long elapsed() {
    return System.nanoTime() - arrivedAt;
  }

  /** Returns the message of a successful reply, which is empty if nothing was measured. */
  public String toMessage() {
    return queueNanos == UNKNOWN ? "" : "ns " + queueNanos + " " + handlerNanos + " " + commitNanos;
  }

  /** Takes the stages from another member's {@link #toMessage}, and ignores any other text. */
  public void takeFrom(String message) {
    if (this != NONE) {
      Matcher numbers = TEXT.matcher(message);
      if (numbers.matches()) {
        queueNanos = Long.parseLong(numbers.group(1));
        handlerNanos = Long.parseLong(numbers.group(2));
        commitNanos = Long.parseLong(numbers.group(3));
      }
    }
  }

  /** Passes on the name and the nanoseconds of each known stage. */
  void forEach(long clientQueueNanos, BiConsumer<String, Long> stage) {
    if (queueNanos != UNKNOWN) {
      stage.accept("queue", clientQueueNanos + queueNanos);
    }
    if (handlerNanos != UNKNOWN) {
      stage.accept("handler", handlerNanos);
    }
    if (commitNanos != UNKNOWN) {
      stage.accept("commit", commitNanos);
    }
  }
}
