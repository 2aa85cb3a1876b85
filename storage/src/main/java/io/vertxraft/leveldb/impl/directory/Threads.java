package io.vertxraft.leveldb.impl.directory;

import io.vertx.core.Future;
import io.vertxraft.impl.logging.Logs;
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

  /** Returns an executor with one daemon thread. */
  public static ExecutorService single(String name) {
    return Executors.newSingleThreadExecutor(
        task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          return thread;
        });
  }

  /**
   * Runs a task on a context, unless the context has been stopped.
   *
   * <p>Never throws, so that a failing context, or a listener that it runs inline, cannot prevent
   * the caller from serving other groups.
   *
   * @return false if the task will never run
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
      if (refused && e instanceof RejectedExecutionException) {
        LOG.log(System.Logger.Level.DEBUG, "a stopped context takes no more completions", e);
      } else {
        LOG.log(System.Logger.Level.ERROR, "the context of a group, or a listener, failed", e);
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
