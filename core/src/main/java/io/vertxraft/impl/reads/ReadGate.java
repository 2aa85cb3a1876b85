package io.vertxraft.impl.reads;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.state.PublishedState;
import java.util.function.Supplier;

/**
 * Lets a caller in a member's process query its {@link PublishedState}. Thread-safe.
 *
 * <p>Invariant: once the gate has confirmed a consistency, the state that is published from then on
 * has it, until the state machine loads a snapshot.
 */
public interface ReadGate {
  /** See {@link PublishedState#published}. */
  Object published();

  /** Confirms a consistency for a read that begins now, if that needs no wait. */
  boolean isCurrent(Consistency consistency);

  /** Confirms it after a wait, on the caller's context. Fails like one attempt of a read. */
  Future<?> whenCurrent(Consistency consistency);

  /**
   * Answers a client's query on this thread, if it is short and its consistency needs no wait.
   * Returns null otherwise.
   */
  Buffer answerNow(Consistency consistency, Buffer query, CallStages stages);

  /**
   * Runs a query here, reports it if it is slow, and counts it as a read unless it returns null.
   */
  <T> T query(Supplier<T> handler);
}
