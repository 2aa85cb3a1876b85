package io.vertxraft.impl.context;

import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs tasks that may block, on as many threads as they need. The tasks must not throw.
 *
 * <p>Invariant: while a task waits, one thread is on its way to the queue. A task may therefore
 * block on another one, while a burst of short ones needs only a few threads.
 */
final class CallbackQueue implements Executor {
  private static final Logger LOG = Logs.of(CallbackThreads.class);

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isThreadComing = new AtomicBoolean();
  private final AtomicInteger busy = new AtomicInteger();
  private final Executor threads;
  private final int eagerThreads;
  private final Runnable pause;

  /**
   * Creates a queue.
   *
   * @param threads runs each task at once, on an idle or a new thread
   * @param eagerThreads beyond so many busy threads, another joins only if the queue has stalled
   * @param pause blocks for as long as the queue must stand still to count as stalled
   */
  CallbackQueue(Executor threads, int eagerThreads, Runnable pause) {
    this.threads = threads;
    this.eagerThreads = eagerThreads;
    this.pause = pause;
  }

  /** Returns a queue in which no task waits for a busy thread, however many there are. */
  static CallbackQueue unthrottled(Executor threads) {
    return new CallbackQueue(threads, Integer.MAX_VALUE, () -> {});
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    callThread();
  }

  private void callThread() {
    if (!tasks.isEmpty() && isThreadComing.compareAndSet(false, true)) {
      try {
        threads.execute(this::work);
      } catch (OutOfMemoryError e) {
        isThreadComing.set(false);
        LOG.log(Logger.Level.ERROR, "no further thread can be started, so callbacks wait", e);
      }
    }
  }

  private void work() {
    waitWhileBusyThreadsAdvance();
    busy.incrementAndGet();
    isThreadComing.set(false);
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      // This task may block, so the next one needs another thread.
      callThread();
      task.run();
    }
    busy.decrementAndGet();
  }

  private void waitWhileBusyThreadsAdvance() {
    boolean isAdvancing = true;
    while (isAdvancing && busy.get() >= eagerThreads) {
      isAdvancing = advancesDuringPause();
    }
  }

  /** Returns whether a task is waiting, and a busy thread takes it within one pause. */
  private boolean advancesDuringPause() {
    Runnable oldest = tasks.peek();
    if (oldest == null) {
      return false;
    }
    pause.run();
    return !oldest.equals(tasks.peek());
  }
}
