package io.vertxraft.impl.state;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.state.EvaluatingState.Moment;

/**
 * The entries in which a leader records the attempts of its workers. The concurrency of the workers
 * bounds them, so they pass the queue of commands and are never shed. They are evaluated only while
 * the member {@linkplain EvaluatingState#servesAsLeader serves}.
 */
public interface WorkerRecords {
  /** Sets what is called, on any thread, when a record may have become due without a command. */
  void onDue(Runnable listener);

  /**
   * Makes one record on the fork. Called on the state machine's context, after each batch of
   * commands.
   *
   * @return its effects; null if none is due
   */
  Buffer evaluateNext(Moment at);

  /** Returns the text of the alarm {@code TASKS_LATE} at a log time, or null; on any thread. */
  String lateness(long timeMs);

  /**
   * Starts no attempt until a step has ended; may be called on any thread.
   *
   * @param waitMsMax shortens the time for which a stop would wait
   * @return completes, on any thread, when the running attempts are recorded or that time is over
   */
  Future<Void> pause(Future<?> step, long waitMsMax);
}
