package io.vertxraft.leveldb.impl.snapshot;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.Vitals;
import io.vertxraft.leveldb.impl.directory.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The single thread for all snapshot file I/O of a storage. Tasks are queued in {@link Lane lanes}.
 * Each lane is FIFO, and lanes are served round-robin one step at a time, so that verifying a large
 * snapshot does not block other work.
 */
public final class SnapshotThread {
  private static final System.Logger LOG = Logs.of(SnapshotThread.class);

  private final Thread thread;
  private final Vitals vitals;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition arrived = lock.newCondition();
  private final ArrayDeque<Lane> ready = new ArrayDeque<>();

  /** Resources to close when the thread ends. Confined to the thread. */
  private final Set<Closeable> open = new LinkedHashSet<>();

  private boolean started;
  private volatile boolean closed;

  /** Set when closing has timed out. The directory may have another owner by now. */
  private volatile boolean abandoned;

  /** Creates a thread that fails {@code vitals} if it loses a task, and then continues. */
  public SnapshotThread(String name, Vitals vitals) {
    this.vitals = vitals;
    thread = new Thread(this::run, name);
    thread.setDaemon(true);
  }

  /** A queued task, which runs one step and returns whether it was the last. Must not throw. */
  @FunctionalInterface
  public interface Turn {
    boolean run(boolean cancelled);
  }

  /** A FIFO queue of tasks. */
  public final class Lane {
    private final ArrayDeque<Turn> queue = new ArrayDeque<>();
    private volatile boolean cancelled;

    /** Queues a task. Returns false after {@link SnapshotThread#close}. */
    public boolean add(Turn turn) {
      lock.lock();
      try {
        if (closed) {
          return false;
        }
        if (!started) {
          thread.start();
          started = true;
        }
        queue.add(turn);
        if (queue.size() == 1) {
          ready.add(this);
          arrived.signal();
        }
        return true;
      } finally {
        lock.unlock();
      }
    }

    /** Cancels multi-step tasks after their next step. */
    void cancel() {
      cancelled = true;
    }

    /**
     * Queues a task.
     *
     * @param context the context on which the future completes
     * @param errors maps a failure to the caller's exception
     * @param closedFailure supplies the exception for a cancelled or rejected task
     */
    public <T> Future<T> submit(
        SteppedTask<T> task,
        Executor context,
        Function<Throwable, Throwable> errors,
        Supplier<? extends Throwable> closedFailure) {
      Promise<T> promise = Promise.promise();
      boolean accepted =
          add(
              ended -> {
                T result;
                try {
                  if (!task.step()) {
                    if (!ended) {
                      return false;
                    }
                    throw new CancelledException();
                  }
                  result = task.result();
                } catch (Throwable e) {
                  Throwable failure =
                      e instanceof CancelledException ? closedFailure.get() : errors.apply(e);
                  afterFailure(task, failure);
                  Threads.post(context, () -> promise.fail(failure));
                  return true;
                }
                Threads.post(context, () -> promise.complete(result));
                return true;
              });
      return accepted ? promise.future() : Future.failedFuture(closedFailure.get());
    }

    private void turn() {
      Turn head;
      lock.lock();
      try {
        head = queue.peek();
      } finally {
        lock.unlock();
      }
      boolean finished = true;
      try {
        finished = head.run(closed || cancelled);
      } finally {
        lock.lock();
        try {
          if (finished) {
            queue.poll();
          }
          if (!queue.isEmpty()) {
            ready.add(this);
          }
        } finally {
          lock.unlock();
        }
      }
    }
  }

  private static void afterFailure(SteppedTask<?> task, Throwable failure) {
    try {
      task.failed(failure);
    } catch (Throwable e) {
      LOG.log(System.Logger.Level.WARNING, "cleanup failed after: " + failure.getMessage(), e);
    }
  }

  /** A task was cancelled because the storage or the group is closing. */
  private static final class CancelledException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  public Lane lane() {
    return new Lane();
  }

  /** Registers a resource to close when the thread ends. Call on the thread. */
  public <T extends Closeable> T opened(T resource) {
    open.add(resource);
    return resource;
  }

  /** Closes a resource that was registered by {@link #opened}. Call on the thread. */
  public void close(Closeable resource) throws IOException {
    open.remove(resource);
    resource.close();
  }

  private void run() {
    while (true) {
      try {
        Lane lane = next();
        if (lane == null || abandoned) {
          break;
        }
        lane.turn();
      } catch (Throwable e) {
        // The groups log it.
        vitals.fail(e);
      }
    }
    for (Closeable resource : new ArrayList<>(open)) {
      try {
        close(resource);
      } catch (IOException e) {
        LOG.log(System.Logger.Level.WARNING, "could not close a file of a snapshot", e);
      }
    }
  }

  private Lane next() {
    lock.lock();
    try {
      while (ready.isEmpty() && !closed) {
        arrived.awaitUninterruptibly();
      }
      return ready.poll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Rejects new tasks, cancels multi-step tasks and waits for the rest. The timeout keeps an
   * unresponsive disk from blocking the shutdown.
   *
   * @return whether all tasks ended in time
   */
  public boolean close(long timeoutNanos) {
    lock.lock();
    try {
      closed = true;
      arrived.signal();
      if (!started) {
        return true;
      }
    } finally {
      lock.unlock();
    }
    boolean interrupted = false;
    long deadline = System.nanoTime() + timeoutNanos;
    while (thread.isAlive() && System.nanoTime() - deadline < 0) {
      try {
        TimeUnit.NANOSECONDS.timedJoin(thread, Math.max(1, deadline - System.nanoTime()));
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    abandoned = thread.isAlive();
    return !abandoned;
  }
}
