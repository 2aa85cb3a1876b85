package io.vertxraft.leveldb;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.Vitals;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The single writer thread. Writes that arrive during an fsync form the next batch, so group commit
 * needs no timer. Other tasks run in queue order between the writes.
 *
 * <p>No error ends the thread. One that may have cut a task short fails the storage's {@link
 * Vitals}, and the thread continues, to refuse the remaining jobs and to close the storage.
 */
final class WriterThread {
  /** An element of the queue: a {@link WriteJob}, a {@link Step} or a {@link Task}. */
  interface Job {}

  /** Other work for the writer thread, which runs after the writes queued before it. */
  record Task(Runnable body) implements Job {}

  /**
   * A change in memory that {@link Sink#flush} makes durable. It joins a batch instead of ending
   * it, and runs before the writes of that batch.
   *
   * @param group the group whose earlier writes must be committed first, or null
   */
  record Step(LevelDbGroup group, Runnable body) implements Job {}

  /** Executes batches on the writer thread. */
  interface Sink {
    /** Makes the steps of a batch durable and completes them. */
    void flush();

    /**
     * Writes and completes the jobs, of which there is at least one.
     *
     * @return whether {@link #idle} has work and should be called as soon as the queue is empty
     */
    boolean commit(List<WriteJob> jobs);

    /**
     * Called while the queue is empty: a few milliseconds after the last job, then about once a
     * second.
     *
     * @return whether it should be called again immediately
     */
    boolean idle();

    /**
     * Handles an unexpected exception from {@link #commit}. Must fail the jobs and refuse all later
     * writes.
     */
    void broken(List<WriteJob> jobs, Throwable cause);
  }

  private static final System.Logger LOG = Logs.of(WriterThread.class);

  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long to wait for further jobs before the writer counts as idle. */
  private static final long LULL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Limits how long the steps of one batch delay its writes. */
  private static final int STEPS_MAX = 1024;

  private final Sink sink;
  private final BooleanSupplier idle;
  private final Vitals vitals;
  private final String failureText;
  private final int batchBytesMax;
  private final int batchWritesMax;
  private final Thread thread;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition arrived = lock.newCondition();
  private final ArrayDeque<Job> queue = new ArrayDeque<>();

  /** The batch being written. Confined to the thread. */
  private final List<WriteJob> batch = new ArrayList<>();

  /** The steps that precede {@link #batch}. Confined to the thread. */
  private final List<Step> steps = new ArrayList<>();

  /** The task that follows {@link #batch}, or null. Confined to the thread. */
  private Task task;

  /** When the thread began its current turn; valid while {@link #busy}. */
  private volatile long busySince;

  private volatile boolean busy;

  /** The delay before the next call of {@link Sink#idle}. Confined to the thread. */
  private long patienceNanos = IDLE_NANOS;

  private long queuedBytes;
  private boolean started;
  private boolean closed;

  WriterThread(String name, LevelDbOptions options, Sink sink, Vitals vitals) {
    this.sink = sink;
    this.idle = sink::idle;
    this.vitals = vitals;
    this.failureText = "a task of " + name + " failed";
    this.batchBytesMax = options.getBatchBytesMax();
    this.batchWritesMax = options.getBatchWritesMax();
    this.thread = new Thread(this::run, name);
    this.thread.setDaemon(true);
  }

  /** Queues a job. Returns false after {@link #close}. */
  boolean enqueue(Job job) {
    lock.lock();
    try {
      if (closed) {
        return false;
      }
      add(job);
      return true;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Refuses further jobs, runs {@code last} after those already queued, and ends the thread.
   *
   * @return whether this was the first call; otherwise {@code last} is dropped
   */
  boolean close(Runnable last) {
    lock.lock();
    try {
      if (closed) {
        return false;
      }
      add(new Task(last));
      closed = true;
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void add(Job job) {
    if (!started) {
      // Set the flag second, so that the next job retries if the thread cannot be started.
      thread.start();
      started = true;
    }
    queue.add(job);
    if (job instanceof WriteJob write) {
      queuedBytes += write.bytes();
    }
    arrived.signal();
  }

  /** Returns the bytes of queued entries, excluding the batch being written. */
  long queuedBytes() {
    lock.lock();
    try {
      return queuedBytes;
    } finally {
      lock.unlock();
    }
  }

  /** Returns how long the current batch or task has been running, or 0. Thread-safe. */
  long busyNanos() {
    return busy ? Math.max(0, System.nanoTime() - busySince) : 0;
  }

  private void run() {
    boolean more = true;
    while (more) {
      try {
        more = takeTurn();
      } catch (Throwable e) {
        vitals.fail(e);
        report(e);
      }
      vitals.inform();
    }
  }

  /** Runs one iteration. Returns false when the writer is closed and its queue is empty. */
  private boolean takeTurn() {
    busy = false;
    if (task == null && !awaitJobs(patienceNanos)) {
      return false;
    }
    busySince = System.nanoTime();
    busy = true;
    task = task == null ? take() : task;
    if (batch.isEmpty() && steps.isEmpty() && task == null) {
      patienceNanos = guarded(idle) ? 0 : IDLE_NANOS;
      return true;
    }
    if (!steps.isEmpty()) {
      steps.forEach(step -> runGuarded(step.body()));
      steps.clear();
      runGuarded(sink::flush);
    }
    boolean more = !batch.isEmpty() && guarded(this::commit);
    batch.clear();
    if (task != null) {
      Runnable body = task.body();
      task = null;
      runGuarded(body);
    }
    patienceNanos = more ? 0 : LULL_NANOS;
    return true;
  }

  private void runGuarded(Runnable body) {
    try {
      body.run();
    } catch (Throwable e) {
      report(e);
    }
  }

  private boolean commit() {
    try {
      return sink.commit(batch);
    } catch (Throwable e) {
      sink.broken(batch, e);
      throw e;
    }
  }

  /**
   * Keeps the thread alive whatever a context or listener throws, even if logging fails for lack of
   * memory or file descriptors.
   */
  private boolean guarded(BooleanSupplier body) {
    try {
      return body.getAsBoolean();
    } catch (Throwable e) {
      report(e);
      return false;
    }
  }

  private void report(Throwable failure) {
    vitals.failIfOutOfMemory(failure);
    try {
      LOG.log(System.Logger.Level.ERROR, failureText, failure);
    } catch (Throwable e) {
      // Not SafeLog, because loading that class can fail too.
      vitals.failIfOutOfMemory(e);
    }
  }

  /**
   * Waits for jobs, up to the given time. Returns false when the writer is closed and its queue is
   * empty.
   */
  private boolean awaitJobs(long nanos) {
    lock.lock();
    try {
      long left = nanos;
      while (queue.isEmpty() && !closed && left > 0) {
        left = arrived.awaitNanos(left);
      }
      return !queue.isEmpty() || !closed;
    } catch (InterruptedException e) {
      // This thread is private and is never stopped by an interrupt.
      LOG.log(System.Logger.Level.DEBUG, "interrupted", e);
      return true;
    } catch (OutOfMemoryError losesNothing) {
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Fills the batch up to its limits or up to the next task. Returns that task, or null. */
  private Task take() {
    lock.lock();
    try {
      long bytes = 0;
      while (queue.peek() instanceof WriteJob write
          && batch.size() < batchWritesMax
          && (batch.isEmpty() || bytes + write.bytes() <= batchBytesMax)) {
        batch.add(write);
        queue.poll();
        bytes += write.bytes();
      }
      queuedBytes -= bytes;
      if (queue.peek() instanceof Step) {
        takeWithSteps(bytes);
      }
      if (queue.peek() instanceof Task task) {
        queue.poll();
        return task;
      }
      return null;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Continues to fill a batch that includes steps. A step that follows a write of its group stays
   * queued, with the group's later jobs, while the jobs of other groups pass it.
   */
  private void takeWithSteps(long bytesTaken) {
    Set<LevelDbGroup> writing = new HashSet<>();
    batch.forEach(write -> writing.add(write.group()));
    Set<LevelDbGroup> postponed = new HashSet<>();
    ArrayDeque<Job> later = new ArrayDeque<>();
    long bytes = bytesTaken;
    while (batch.size() < batchWritesMax && steps.size() + later.size() < STEPS_MAX) {
      Job job = queue.peek();
      if (job instanceof Step step) {
        if (writing.contains(step.group())) {
          postponed.add(step.group());
          later.push(job);
        } else {
          steps.add(step);
        }
      } else if (!(job instanceof WriteJob write)) {
        break;
      } else if (postponed.contains(write.group())) {
        later.push(job);
      } else if (batch.isEmpty() || bytes + write.bytes() <= batchBytesMax) {
        batch.add(write);
        writing.add(write.group());
        bytes += write.bytes();
      } else {
        break;
      }
      queue.poll();
    }
    queuedBytes -= bytes - bytesTaken;
    later.forEach(queue::addFirst);
  }
}
