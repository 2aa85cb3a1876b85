package io.vertxraft.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.SessionOptions;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the number and the bytes of pending calls, and notifies waiters when capacity is released.
 * Thread-safe.
 *
 * <p>The budgets that share their {@link PendingBytes} have twice the byte limit together, and each
 * may take half of what the others leave. A group without a quorum therefore cannot starve the
 * others. A call's own size does not count, so a large one is admitted whenever a small one is.
 */
final class CallBudget {
  private static final int PART_OF_HEAP = 12;

  private final int callsMax;
  private final long bytesMax;
  private final PendingBytes shared;
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();

  private CallBudget(int callsMax, SessionOptions options, PendingBytes shared) {
    this.callsMax = callsMax;
    this.bytesMax =
        options.getBytesInFlightMax() == 0
            ? Runtime.getRuntime().maxMemory() / PART_OF_HEAP
            : options.getBytesInFlightMax();
    this.shared = shared;
  }

  /** Returns the budget for the commands of a session. */
  static CallBudget ofCommands(SessionOptions options, PendingBytes shared) {
    return new CallBudget(options.getInFlightMax(), options, shared);
  }

  /** Returns a budget that does not limit the number of calls. */
  static CallBudget ofBytes(SessionOptions options, PendingBytes shared) {
    return new CallBudget(Integer.MAX_VALUE, options, shared);
  }

  /** Reserves capacity for one call if it is available. */
  boolean tryAcquire(long callBytes) {
    if (!hasBytesLeft()) {
      return false;
    }
    if (calls.incrementAndGet() > callsMax) {
      calls.decrementAndGet();
      return false;
    }
    add(callBytes);
    return true;
  }

  /** Reserves capacity for one call, and returns what releases it. Throws if there is none. */
  Runnable hold(long callBytes) {
    if (!tryAcquire(callBytes)) {
      throw overloaded("the client");
    }
    return () -> release(callBytes);
  }

  private boolean hasBytesLeft() {
    return (bytes.get() + shared.total.get()) / 2 < bytesMax;
  }

  /** Reserves capacity even beyond the limit, for the retry of a call that was admitted. */
  void acquire(long callBytes) {
    calls.incrementAndGet();
    add(callBytes);
  }

  /** Releases the capacity of one call and notifies the waiters. */
  void release(long callBytes) {
    add(-callBytes);
    calls.decrementAndGet();
    shared.waiting.tell();
  }

  private void add(long callBytes) {
    bytes.addAndGet(callBytes);
    shared.total.addAndGet(callBytes);
  }

  /** See {@link BoundedCommands#whenRoom}. */
  void whenRoom(Runnable call) {
    shared.waiting.add(call);
  }

  int calls() {
    return calls.get();
  }

  /**
   * Returns the failure of a call that has found no capacity.
   *
   * @param owner names the client or session
   */
  Rejected overloaded(String owner) {
    long own = bytes.get();
    String state =
        hasBytesLeft() && callsMax < Integer.MAX_VALUE
            ? format("%d pending calls (inFlightMax=%d)", calls(), callsMax)
            : format(
                "%d bytes of pending calls, and other sessions have %d (bytesInFlightMax=%d)",
                own, Math.max(0, shared.total.get() - own), bytesMax);
    return new Rejected(
        Rejected.Reason.OVERLOADED, format("%s has %s; retry with backoff", owner, state), null);
  }
}
