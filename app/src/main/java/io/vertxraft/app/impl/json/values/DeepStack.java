package io.vertxraft.app.impl.json.values;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs recursive work on a stack that holds {@link Fingerprint#DEPTH_MAX} levels even before the
 * code is compiled. A state that one member could save must not overflow another's stack.
 */
public final class DeepStack {
  /** Only the part that is used takes memory. */
  private static final long STACK_BYTES = 128L << 20;

  private static final ExecutorService THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          5,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          task -> {
            Thread thread = new Thread(null, task, "vertx-raft-state", STACK_BYTES, false);
            thread.setDaemon(true);
            return thread;
          });

  private DeepStack() {}

  /** Blocks until the task has ended, even if interrupted, because it may read a live state. */
  public static <T> T call(Callable<T> task) throws IOException {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    CompletableFuture<T> result = new CompletableFuture<>();
    THREADS.execute(
        () -> {
          Thread.currentThread().setContextClassLoader(loader);
          try {
            result.complete(ClosedFields.during(task));
          } catch (Throwable t) {
            result.completeExceptionally(new CompletionException(t));
          }
        });
    try {
      return result.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      if (e.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    }
  }
}
