package io.vertxraft.runtime.apply;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.runtime.calls.PendingCall;
import java.util.concurrent.Executor;

/** One pending call of {@code read}. */
public final class Read extends PendingCall {
  public final Consistency consistency;
  public final Buffer query;

  /** The term of the lease on which the read relies, or 0 if it relies on none. */
  public long leaseTerm;

  /** The state machine's applied index when the query ran. */
  public long stateIndex;

  /** How long a caller that would retry waits for the read; 0 if the caller does not retry. */
  public long attemptNanos;

  /** Whether the caller may be in another process. */
  public boolean isOfClient;

  /** When that wait began. */
  public long askedAt;

  /** The position of the command whose fate is requested, or null for a state machine query. */
  public final Place place;

  /** A position in a leader's log. */
  public record Place(long term, long index) {}

  public Read(Executor caller, Consistency consistency, Buffer query, Place place, long deadline) {
    super(caller, deadline);
    this.consistency = consistency;
    this.query = query;
    this.place = place;
  }

  /** Returns whether the caller only waits for the index, and runs its query itself. */
  boolean isBarrier() {
    return query == null && place == null;
  }
}
