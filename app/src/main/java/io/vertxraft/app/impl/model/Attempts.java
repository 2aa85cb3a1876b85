package io.vertxraft.app.impl.model;

import io.vertx.core.Future;
import io.vertxraft.app.impl.service.StoredTask;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The attempts that one process makes for one group, as its state machine sees them. Thread-safe;
 * no method blocks or calls a worker.
 */
public interface Attempts {
  /**
   * The outcome of an attempt.
   *
   * @param recorded is called once the entry with its record is applied
   */
  record Report(AttemptEnd end, Runnable recorded) {}

  /** Returns the tags that have a worker. */
  Collection<String> tags();

  /** Returns how many tasks of a tag run at once; the tag must have a worker. */
  int concurrency(String tag);

  /** Returns how many tasks of one key run at once; the tag must have a worker. */
  int concurrencyPerKey(String tag);

  /** Learns whether this member records attempts. */
  void serves(boolean isLeader);

  /** Learns that the records which are not applied yet never will be. */
  void forkDiscarded();

  /** Takes the next outcome that the fork lacks. */
  Optional<Report> nextReport();

  /** Returns whether the attempt at a place in the queue is one of these. */
  boolean isOwn(byte[] place);

  /**
   * Takes a slot for the next attempt of a task. If none is free, the group waits for its turn.
   *
   * @param task decodes the task; called later, on another thread
   * @return starts the attempt, once its record is applied
   */
  Optional<Runnable> claim(String tag, byte[] place, Supplier<StoredTask> task);

  /** Gives up the turn for a slot of a tag, because no task can use it. */
  void needsNoSlot(String tag);

  /** Returns the failure of an attempt that has lost its leader. */
  AttemptEnd lost(StoredTask task);

  /** Leaves a tag alone for a moment, because its first result cannot be applied. */
  void holdBack(String tag);

  boolean isHeldBack(String tag);

  /** See {@link io.vertxraft.impl.state.WorkerRecords#pause}. */
  Future<Void> pause(Future<?> step, long waitMsMax);
}
