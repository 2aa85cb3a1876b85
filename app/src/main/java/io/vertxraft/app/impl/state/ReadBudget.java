package io.vertxraft.app.impl.state;

import io.vertxraft.impl.layers.LayerStore;
import java.util.function.Supplier;

/**
 * Limits how much a query may read on an event loop. It counts work instead of time, so that a
 * simulation is reproducible. The unit is about the time to decode one byte.
 */
public final class ReadBudget {
  /** Never runs out, and may be shared between threads. */
  public static final ReadBudget UNLIMITED = new ReadBudget(false);

  /** About 500 small rows, which take a millisecond or two. */
  private static final long UNITS = 128 * 1024;

  private static final int PER_LOOKUP = 64;
  private static final int PER_VISIT = 8;
  private static final int PER_DECODING = 128;

  /** Ends a handler that has used its budget. An error, so that ordinary handlers let it pass. */
  public static final class Exhausted extends Error {
    private static final long serialVersionUID = 1L;

    private Exhausted() {
      super("the query has used its read budget, and is repeated", null, false, false);
    }
  }

  private final boolean isLimited;
  private long left = UNITS;
  private boolean hasMissed;
  private volatile boolean isRevoked;

  /** The budget whose revocation ends this one: itself, or that of a long query. */
  private ReadBudget whole = this;

  private ReadBudget(boolean isLimited) {
    this.isLimited = isLimited;
  }

  /** Returns the budget of one query on an event loop. */
  public static ReadBudget ofShortQuery() {
    return new ReadBudget(true);
  }

  /** Returns the budget of one query on a worker thread, which lasts until it is revoked. */
  public static ReadBudget ofLongQuery() {
    return new ReadBudget(false);
  }

  /** Returns the budget of a short attempt at this long query. */
  public ReadBudget ofShortAttempt() {
    ReadBudget attempt = ofShortQuery();
    attempt.whole = this;
    return attempt;
  }

  /** Returns whether reads throw {@link Exhausted}, which the handler may have caught. */
  public boolean isExhausted() {
    return left < 0 || whole.isRevoked;
  }

  /** Runs a short query, which ends as soon as it needs a file that is not cached. */
  public <T> T fromCache(Supplier<T> query) {
    return LayerStore.fromCache(this::miss, query);
  }

  private void miss() {
    hasMissed |= !isExhausted();
    left = -1;
    throw new Exhausted();
  }

  /** Returns whether it was exhausted by the need for a file. */
  public boolean hasMissed() {
    return hasMissed;
  }

  /** Ends the query at its next read; may be called on any thread. */
  void revoke() {
    isRevoked = true;
  }

  public void lookUp() {
    spend(PER_LOOKUP);
  }

  public void visit() {
    spend(PER_VISIT);
  }

  public void decode(byte[] bytes) {
    spend(PER_DECODING + bytes.length);
  }

  private void spend(long units) {
    if (isLimited) {
      left -= units;
    }
    if (isExhausted()) {
      throw new Exhausted();
    }
  }
}
