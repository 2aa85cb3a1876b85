package io.vertxraft.app;

import io.vertx.core.Future;

/**
 * Runs the tasks of one class on the leader. It may call other systems, which a handler must not.
 *
 * <p>A task runs at least once, and only after its write has committed. It can run again after a
 * change of leader or a timeout, even while an earlier attempt continues, so its receiver should
 * deduplicate by {@link Task#id()}. Tasks start in the order in which they become due, and end in
 * any order.
 *
 * <p>A task can end its process, for example by exhausting the heap. After a change of leader, the
 * tasks that may have been running therefore wait for up to a second, and four times as long at
 * each repetition. A task fails at the sixth in a row.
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
   * @return a registered write, or a null result for none. The write is applied in the transaction
   *     that ends the task, so it takes effect once. If its handler fails, or the state has no room
   *     for it, the attempt fails. If its handler refuses it, the task fails without another
   *     attempt
   */
  Future<? extends Write<?>> run(Task<T> task) throws Exception;
}
