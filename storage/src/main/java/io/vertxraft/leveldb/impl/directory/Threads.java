package io.vertxraft.leveldb.impl.directory;

import io.vertx.core.Future;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.process.Vitals;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Helpers for the storage's own threads. */
public final class Threads {
  private static final System.Logger LOG = Logs.of(Threads.class);

  private Threads() {}

  /** Returns an executor with one daemon thread, whose tasks report their own failures. */
  public static ExecutorService single(String name) {
    return single(name, null);
  }

  /** Returns an executor with one daemon thread, which fails {@code vitals} if a task throws. */
  public static ExecutorService vital(String name, Vitals vitals) {
    return single(name, (thread, failure) -> vitals.fail(failure));
  }

  private static ExecutorService single(String name, Thread.UncaughtExceptionHandler onDeath) {
    return Executors.newSingleThreadExecutor(
        task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          thread.setUncaughtExceptionHandler(onDeath);
          return thread;
        });
  }

  /**
   * Runs a task on a context, unless the context has been stopped.
   *
   * <p>A failing context, or a listener that it runs inline, cannot prevent the caller from serving
   * other groups.
   *
   * @return false if the task will never run
   * @throws OutOfMemoryError if that has lost the task, for which its group would wait forever
   */
  public static boolean post(Executor context, Runnable task) {
    AtomicBoolean decided = new AtomicBoolean();
    try {
      context.execute(
          () -> {
            if (decided.compareAndSet(false, true)) {
              task.run();
            }
          });
      return true;
    } catch (Throwable e) {
      boolean refused = decided.compareAndSet(false, true);
      if (refused) {
        OutOfMemory.rethrowFrom(e);
      }
      if (refused && e instanceof RejectedExecutionException) {
        LOG.log(System.Logger.Level.DEBUG, "a stopped context takes no more completions", e);
      } else {
        SafeLog.log(
            LOG, System.Logger.Level.ERROR, "the context of a group, or a listener, failed", e);
      }
      return !refused;
    }
  }

  /** Waits uninterruptibly for the termination of an executor that has been shut down. */
  public static void awaitEnd(ExecutorService executor) {
    boolean interrupted = false;
    while (true) {
      try {
        if (executor.awaitTermination(1, TimeUnit.MINUTES)) {
          break;
        }
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Blocks on a future of a storage that is used without an event loop. */
  public static <T> T await(Future<T> future) throws IOException {
    try {
      return future.toCompletionStage().toCompletableFuture().get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(
          Kind.CLOSED, "the operation on the storage directory was interrupted", e);
    }
  }
}
