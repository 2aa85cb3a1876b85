package io.vertxraft.app;

import io.vertx.core.Future;

/**
 * Runs the tasks of one class on the leader. It may call other systems, which a handler must not.
 *
 * <p>A task runs at least once, and only after its write and the record of its attempt have
 * committed. An attempt that fails, times out or loses its leader is a failed attempt. The next one
 * can start while it continues, so the receiver should deduplicate by {@link Task#id()}. Tasks
 * start in the order in which they become due, and end in any order, unless they have the same
 * {@linkplain TaskOptions#getKey key}.
 *
 * <p>It is called on an event loop, and must not block. Run blocking code with {@code
 * vertx.executeBlocking(callable, false)}.
 *
 * @param <T> the type of the tasks' values
 */
@FunctionalInterface
public interface TaskWorker<T> {
  /**
   * Makes one attempt. An exception, a failed future and a timeout are retried as the {@link
   * WorkerOptions} say. The start of the exception's message is stored with the task.
   *
   * @return a registered write, or a null result for none. A success ends the task whenever it
   *     arrives. The write is applied in that transaction, so it takes effect once. If its handler
   *     fails, or the state has no room for it, the write is stored and repeated, and the worker is
   *     not. If it is refused or cannot be encoded, the task fails without another attempt
   */
  Future<? extends Write<?>> run(Task<T> task) throws Exception;
}
