package io.vertxraft.impl.process;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.ProcessUse;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Detects process pauses for all members in this process. A thread sleeps repeatedly and measures
 * how late it wakes, which distinguishes a paused process from a single blocked thread. The thread
 * exits when the measurements have not been requested for a while.
 */
public final class ProcessWatch {
  private static final ProcessWatch SHARED =
      new ProcessWatch(JvmStatistics::read, Logs.of(ProcessWatch.class));

  private static final long SLEEP_MS = 50;
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long MEASURE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long UNASKED_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  /** On Linux, contains the thread's CPU time and run queue wait time, both in nanoseconds. */
  private static final Path SCHEDULING = Path.of("/proc/thread-self/schedstat");

  private final Supplier<JvmStatistics> statistics;
  private final Logger log;
  private volatile ProcessUse newest = ProcessUse.UNKNOWN;
  private volatile long askedAt;
  private boolean running;

  /** Totals across the earlier and current watcher threads; accessed only by the current one. */
  private long stoppedNanos;

  private long waitedNanosBefore;
  private long waitedNanos;
  private boolean lacksFiles;

  ProcessWatch(Supplier<JvmStatistics> statistics, Logger log) {
    this.statistics = statistics;
    this.log = log;
  }

  /** Returns the latest measurements of this process. Thread-safe. */
  public static ProcessUse use() {
    return SHARED.ask();
  }

  ProcessUse ask() {
    long now = System.nanoTime();
    if (newest == ProcessUse.UNKNOWN || now - askedAt > MEASURE_NANOS) {
      askedAt = now;
      begin();
    }
    return withCurrentHeap(newest);
  }

  /** The heap can fill between two measurements, and is cheap to read. */
  private static ProcessUse withCurrentHeap(ProcessUse use) {
    return new ProcessUse(
        use.cpuPercent(),
        Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory(),
        Runtime.getRuntime().maxMemory(),
        use.openFiles(),
        use.openFilesMax(),
        use.stoppedMs(),
        use.collectorMs(),
        use.cpuWaitMs(),
        use.heapLiveBytes());
  }

  private synchronized void begin() {
    if (!running) {
      running = true;
      Thread thread = new Thread(this::watch, "raft-process-watch");
      thread.setDaemon(true);
      thread.start();
    }
  }

  /** Returns whether the idle thread should exit. A later request starts a new one. */
  private synchronized boolean ends(long now) {
    running = now - askedAt <= UNASKED_NANOS_MAX;
    return !running;
  }

  private void watch() {
    waitedNanosBefore += waitedNanos;
    guarded(Logs::preload);
    guarded(this::measure);
    long measuredAt = System.nanoTime();
    long before = measuredAt;
    try {
      while (!ends(before)) {
        Thread.sleep(SLEEP_MS);
        long now = System.nanoTime();
        long late = now - before - TimeUnit.MILLISECONDS.toNanos(SLEEP_MS);
        if (late >= LATE_NANOS) {
          stoppedNanos += late;
        }
        if (late >= LATE_NANOS || now - measuredAt >= MEASURE_NANOS) {
          guarded(this::measure);
          measuredAt = now;
        }
        before = System.nanoTime();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      synchronized (this) {
        running = false;
      }
    }
  }

  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | InternalError | LinkageError e) {
      log.log(Level.DEBUG, "the process cannot be measured", e);
    }
  }

  /** Logs when the last file descriptor is taken, and when a tenth of them is free again. */
  void checkFiles(long open, long max) {
    if (!lacksFiles && max > 0 && open >= max) {
      lacksFiles = true;
      log.log(
          Level.WARNING,
          format(
              "all %d file descriptors of the process are in use, so it cannot open files or"
                  + " connections: raise the limit (ulimit -n)",
              max));
    } else if (lacksFiles && open < max - max / 10) {
      lacksFiles = false;
      log.log(
          Level.INFO, format("file descriptors are free again: %d of %d are in use", open, max));
    }
  }

  private void measure() {
    JvmStatistics jvm = statistics.get();
    checkFiles(jvm.openFiles(), jvm.openFilesMax());
    long waited = cpuWaitNanos();
    waitedNanos = Math.max(waitedNanos, waited);
    newest =
        new ProcessUse(
            jvm.cpuPercent(),
            -1,
            -1,
            jvm.openFiles(),
            jvm.openFilesMax(),
            TimeUnit.NANOSECONDS.toMillis(stoppedNanos),
            jvm.collectorMs(),
            waited < 0 ? -1 : TimeUnit.NANOSECONDS.toMillis(waitedNanosBefore + waitedNanos),
            jvm.heapLiveBytes());
  }

  /** Returns how long this thread has waited for a CPU; -1 if the system does not report it. */
  private static long cpuWaitNanos() {
    try {
      List<String> fields = List.of(Files.readString(SCHEDULING).strip().split(" "));
      return fields.size() < 2 ? -1 : Long.parseLong(fields.get(1));
    } catch (IOException | NumberFormatException e) {
      // Not Linux, or a kernel without scheduler statistics.
      return -1;
    }
  }
}
