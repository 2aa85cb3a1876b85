package io.vertxraft.runtime.meters;

import static io.vertxraft.impl.text.Text.format;

import java.util.List;
import java.util.stream.Stream;

/**
 * Captures the current thread, so that its position in application code can be reported if a call
 * hangs.
 */
public final class BusyThread {
  private static final List<String> NOT_THE_APPLICATION =
      List.of(
          "java.",
          "javax.",
          "jdk.",
          "sun.",
          "io.vertx.",
          "io.netty.",
          "io.vertxraft.runtime.",
          "io.vertxraft.impl.",
          "io.vertxraft.app.impl.",
          "org.pcollections.",
          "com.fasterxml.");

  private static final int FRAMES_MAX = 8;

  private static final String FUTURE = "java.util.concurrent.CompletableFuture";

  private final Thread thread = Thread.currentThread();

  /**
   * Returns the location and advice to append to the description of a slow call.
   *
   * @param busy the thread that runs the call, or null if the call has returned
   */
  public static String describe(BusyThread busy) {
    if (busy == null) {
      return ": its future is incomplete; check what it waits for, such as a database, or the snapshot"
          + " or checksum of a large state";
    }
    StackTraceElement[] stack = busy.thread.getStackTrace();
    String place =
        Stream.of(stack)
            .filter(
                frame -> NOT_THE_APPLICATION.stream().noneMatch(frame.getClassName()::startsWith))
            .limit(FRAMES_MAX)
            .map(BusyThread::text)
            .reduce((inner, outer) -> inner + ", called from " + outer)
            .map(frames -> ": its thread is at " + frames)
            .orElse("");
    boolean waits = Stream.of(stack).anyMatch(frame -> frame.getClassName().equals(FUTURE));
    return waits
        ? place
            + ", and blocks on a future that may need this same thread: return the future, or"
            + " await it on a virtual thread"
        : place + "; check what blocks it, such as a lock, disk I/O or an infinite loop";
  }

  private static String text(StackTraceElement at) {
    return format(
        "%s.%s (%s:%d)",
        at.getClassName(), at.getMethodName(), at.getFileName(), at.getLineNumber());
  }
}
