package io.vertxraft.server.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.process.OutOfMemory;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Ends the process when its heap is exhausted. An {@link OutOfMemoryError} can strike any thread
 * and is often caught, which leaves a member that neither serves nor exits.
 *
 * <p>The JVM clears all soft references before it throws that error, so a cleared one reveals it
 * wherever it is caught. An error from one large allocation leaves the heap partly empty, and is
 * noticed when it is logged or ends a thread. Nothing is allocated on the way to the exit.
 *
 * <p>A member that has lost a task fails by itself, as in any process. Only a program that owns its
 * process may also end it. {@code -XX:+ExitOnOutOfMemoryError} is no alternative, because a jar
 * cannot set it.
 */
final class HeapWatch implements Runnable {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final int FULL_PERCENT = 90;

  private final Runtime runtime = Runtime.getRuntime();
  private final FileOutputStream stderr = new FileOutputStream(FileDescriptor.err);
  private final byte[] message;
  private final int exitCode;

  private HeapWatch(String program, int exitCode) {
    this.exitCode = exitCode;
    this.message =
        format(
                "%s: the Java heap of %d MiB is exhausted; exiting. Acknowledged writes are safe."
                    + " Restart with a larger -Xmx.%n",
                program, runtime.maxMemory() >> 20)
            .getBytes(StandardCharsets.UTF_8);
  }

  /** Starts watching. Applies to the whole process. */
  static void install(String program, int exitCode) {
    HeapWatch watch = new HeapWatch(program, exitCode);
    // Resolves the classes and constants that the check needs while there is memory for that.
    watch.check(new OutOfMemoryError("unrelated"));
    watch.write(0);
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> {
          watch.check(failure);
          System.err.print("Exception in thread \"" + thread.getName() + "\" ");
          failure.printStackTrace(System.err);
        });
    Logger.getLogger("").addHandler(watch.new LoggedErrors());
    Thread thread = new Thread(watch, program + "-heap-watch");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void run() {
    try {
      while (true) {
        SoftReference<Object> canary = new SoftReference<>(new Object());
        // Each get() marks it as recently used, so ordinary collections keep it.
        while (canary.get() != null) {
          LockSupport.parkNanos(INTERVAL_NANOS);
        }
        runtime.gc();
        long used = runtime.totalMemory() - runtime.freeMemory();
        if (used >= runtime.maxMemory() / 100 * FULL_PERCENT) {
          exit();
        }
      }
    } catch (OutOfMemoryError e) {
      exit();
    }
  }

  private void check(Throwable failure) {
    OutOfMemoryError error = OutOfMemory.in(failure);
    String kind = error == null ? null : error.getMessage();
    // The same class also reports a lack of direct memory or threads, which may pass.
    if (kind != null && (kind.startsWith("Java heap space") || kind.startsWith("GC overhead"))) {
      exit();
    }
  }

  /** Skips the shutdown hook, which needs memory. The log survives this as it does a crash. */
  private synchronized void exit() {
    try {
      write(message.length);
    } finally {
      runtime.halt(exitCode);
    }
  }

  private void write(int length) {
    try {
      stderr.write(message, 0, length);
    } catch (IOException ignored) {
      // The exit code still reports it.
    }
  }

  private final class LoggedErrors extends Handler {
    @Override
    public void publish(LogRecord entry) {
      check(entry.getThrown());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
