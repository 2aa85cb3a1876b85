package io.vertxraft.leveldb;

import io.vertxraft.leveldb.impl.log.Database;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StorageException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Commits the writes of all groups in shared batches, on the writer thread. While disk space or
 * file descriptors are exhausted, writes wait, and so do reads of entries that LevelDB has not
 * received yet. The groups are notified so that leaders can transfer leadership. Waiting work
 * resumes automatically.
 */
final class Committer implements WriterThread.Sink {
  /** The storage that the committer works for. */
  interface Host {
    /** Returns the open directory, or null before the first group is opened. */
    OpenStorage opened();

    /** Reports the free disk space to all groups. */
    void report(Room room);

    /** Schedules a compaction of the group's deleted runs on another thread. */
    void compact(GroupState group);
  }

  /** A read of entries that are only in the journal so far. */
  record Read(LevelDbGroup group, Runnable body, Consumer<StorageException> refused) {}

  /**
   * Retry interval while writes keep arriving. Otherwise retries happen when the writer is idle.
   */
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Host host;
  private final int batchBytesMax;
  private final int batchWritesMax;

  /** Writes that wait for the shortage to end, in order. */
  private final ArrayDeque<WriteJob> waiting = new ArrayDeque<>();

  private final List<Read> waitingReads = new ArrayList<>();

  /** The callers whose changes of groups and records are not durable yet. */
  private List<Consumer<StorageException>> unflushed = new ArrayList<>();

  /** Since when changes wait for a shortage to end; null if none do. */
  private volatile Long blockedSince;

  private volatile boolean failed;

  /** The current shortage; null if nothing waits. */
  private StorageException shortage;

  /** When the shortage was last observed. */
  private long triedAt;

  private final AtomicLong waitingBytes = new AtomicLong();

  Committer(Host host, LevelDbOptions options) {
    this.host = host;
    this.batchBytesMax = options.getBatchBytesMax();
    this.batchWritesMax = options.getBatchWritesMax();
  }

  /** Returns the bytes of waiting writes. Thread-safe. */
  long waitingBytes() {
    return waitingBytes.get();
  }

  /** Returns how long changes have been waiting, or the maximum after a failure. Thread-safe. */
  long blockedNanos() {
    Long since = blockedSince;
    return failed ? Long.MAX_VALUE : since == null ? 0 : System.nanoTime() - since;
  }

  /** Calls {@code done} with null once the changes so far are durable, or with the failure. */
  void afterFlush(Consumer<StorageException> done) {
    unflushed.add(done);
  }

  @Override
  public void flush() {
    if (unflushed.isEmpty()) {
      return;
    }
    StorageException failure = host.opened().flush();
    boolean waits = failure != null && !host.opened().hasFailed();
    if (waits) {
      recordShortage(failure);
    }
    if (failure != null) {
      reportDiskSpace();
    }
    if (!waits) {
      completeUnflushed(failure);
    }
  }

  private void completeUnflushed(StorageException failure) {
    List<Consumer<StorageException>> callers = unflushed;
    unflushed = new ArrayList<>();
    callers.forEach(done -> done.accept(failure));
  }

  @Override
  public boolean commit(List<WriteJob> jobs) {
    // A write must not overtake earlier ones.
    List<WriteJob> left = waiting.isEmpty() ? write(jobs) : jobs;
    left.forEach(this::hold);
    if (shortage != null && System.nanoTime() - triedAt >= RETRY_NANOS) {
      retry();
    }
    return waiting.isEmpty() && maintain(false);
  }

  @Override
  public boolean idle() {
    OpenStorage opened = host.opened();
    if (opened == null) {
      return false;
    }
    try {
      opened.checkDiskSpace();
    } catch (OutOfMemoryError losesNothing) {
      // A handler may be filling the heap, which its own error frees again.
      return false;
    }
    if (shortage == null) {
      reportDiskSpace();
    } else {
      retry();
    }
    return waiting.isEmpty() && maintain(true);
  }

  @Override
  public void broken(List<WriteJob> jobs, Throwable cause) {
    StorageException failure = host.opened().fail(cause);
    Set<LevelDbGroup> groups = new LinkedHashSet<>();
    jobs.forEach(job -> groups.add(job.group()));
    for (LevelDbGroup group : groups) {
      group.refuse(failure);
      group.complete(jobs.stream().filter(job -> job.group() == group).toList(), failure);
    }
  }

  /** Retries the waiting writes and reads. */
  private void retry() {
    shortage = null;
    flush();
    while (!waiting.isEmpty() && shortage == null) {
      List<WriteJob> left = write(takeWaiting());
      for (int i = left.size() - 1; i >= 0; i--) {
        waiting.addFirst(left.get(i));
        waitingBytes.addAndGet(left.get(i).bytes());
      }
    }
    List<Read> reads = List.copyOf(waitingReads);
    waitingReads.clear();
    reads.forEach(this::read);
    reportDiskSpace();
  }

  private void hold(WriteJob job) {
    waiting.add(job);
    waitingBytes.addAndGet(job.bytes());
  }

  private void recordShortage(StorageException cause) {
    shortage = cause;
    triedAt = System.nanoTime();
  }

  private List<WriteJob> takeWaiting() {
    List<WriteJob> batch = new ArrayList<>();
    long bytes = 0;
    while (!waiting.isEmpty()
        && batch.size() < batchWritesMax
        && (batch.isEmpty() || bytes + waiting.peek().bytes() <= batchBytesMax)) {
      bytes += waiting.peek().bytes();
      batch.add(waiting.poll());
    }
    waitingBytes.addAndGet(-bytes);
    return batch;
  }

  /**
   * Writes and completes the jobs.
   *
   * @return the jobs that must wait, in order: all that were not permanently refused, or none
   */
  private List<WriteJob> write(List<WriteJob> jobs) {
    Map<LevelDbGroup, List<WriteJob>> byGroup = new LinkedHashMap<>();
    for (WriteJob job : jobs) {
      byGroup.computeIfAbsent(job.group(), group -> new ArrayList<>()).add(job);
    }
    byGroup.entrySet().removeIf(ofGroup -> isRefused(ofGroup.getKey(), ofGroup.getValue()));
    if (byGroup.isEmpty()) {
      return List.of();
    }
    OpenStorage opened = host.opened();
    StorageException failure = opened.commit(byGroup);
    boolean waits = failure != null && !opened.hasFailed();
    if (waits) {
      recordShortage(failure);
    }
    // Report low disk space before any of these writes completes.
    reportDiskSpace();
    if (waits) {
      return jobs.stream().filter(job -> byGroup.containsKey(job.group())).toList();
    }
    byGroup.forEach(
        (group, ofGroup) -> {
          if (failure != null) {
            group.refuse(failure);
          }
          group.complete(ofGroup, failure);
        });
    return List.of();
  }

  private static boolean isRefused(LevelDbGroup group, List<WriteJob> jobs) {
    StorageException refusal = group.refusal();
    if (refusal != null) {
      group.complete(jobs, refusal);
    }
    return refusal != null;
  }

  /** Runs a read once the database contains every earlier write. */
  void read(Read read) {
    OpenStorage opened = host.opened();
    try {
      Database unused = opened.settled();
    } catch (StorageException e) {
      if (opened.hasFailed()) {
        read.refused().accept(e);
      } else {
        hold(read, e);
      }
      return;
    }
    read.body().run();
  }

  /** Holds a read until the shortage ends. */
  void hold(Read read, StorageException cause) {
    waitingReads.add(read);
    recordShortage(cause);
  }

  /**
   * Fails the writes and reads of a closing group that still have to wait, or those of all groups
   * if it is null. None of these writes has reached the disk.
   */
  void failWaiting(LevelDbGroup closing) {
    if (shortage != null) {
      retry();
    }
    StorageException cause = shortage;
    if (cause == null) {
      return;
    }
    if (closing == null) {
      completeUnflushed(cause);
    }
    Map<LevelDbGroup, List<WriteJob>> over = new LinkedHashMap<>();
    for (WriteJob job : waiting) {
      if (closing == null || closing == job.group()) {
        over.computeIfAbsent(job.group(), group -> new ArrayList<>()).add(job);
      }
    }
    over.forEach(
        (group, jobs) -> {
          waiting.removeIf(job -> job.group() == group);
          jobs.forEach(job -> waitingBytes.addAndGet(-job.bytes()));
          group.refuse(cause);
          group.complete(jobs, cause);
        });
    List<Read> reads =
        waitingReads.stream().filter(read -> closing == null || closing == read.group()).toList();
    waitingReads.removeAll(reads);
    reads.forEach(read -> read.refused().accept(cause));
  }

  private boolean maintain(boolean idle) {
    OpenStorage opened = host.opened();
    boolean more = opened.maintain(idle);
    GroupState group = opened.takeCompaction();
    if (group != null) {
      host.compact(group);
    }
    return more || group != null;
  }

  private void reportDiskSpace() {
    OpenStorage opened = host.opened();
    failed = opened.hasFailed();
    if (shortage == null) {
      blockedSince = null;
    } else if (blockedSince == null) {
      blockedSince = triedAt;
    }
    Room room = opened.room();
    if (opened.hasFailed()) {
      // Report the failure now, because the next write may be a long time away.
      room = asLow(room, opened.failure());
    } else if (shortage != null && !room.low()) {
      room = asLow(room, shortage);
    }
    host.report(room);
  }

  private static Room asLow(Room room, Throwable cause) {
    return new Room(
        true,
        room.usableBytes(),
        cause.getMessage(),
        room.totalBytes(),
        room.lowBytes(),
        room.budget());
  }
}
