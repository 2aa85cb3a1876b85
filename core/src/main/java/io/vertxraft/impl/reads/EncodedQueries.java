package io.vertxraft.impl.reads;

import io.vertx.core.buffer.Buffer;

/** A published state that answers the encoded queries of clients. Immutable and thread-safe. */
public interface EncodedQueries {
  /**
   * Returns the name of the query's handler, from a fixed set; null if only the state machine
   * answers this query.
   */
  String kindOf(Buffer query);

  /**
   * Returns what the state machine would reply to a query that has a kind; null if the query is
   * long or its handler fails.
   */
  Buffer answer(Buffer query);
}
