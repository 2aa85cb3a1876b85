package io.vertxraft.runtime.calls;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A lock-free queue of calls to the node's context. Calls are added on any thread, and removed on
 * that context all at once in arrival order. The list is intrusive, so adding allocates nothing.
 */
public final class CallQueue<T extends PendingCall> {
  private final AtomicReference<T> newest = new AtomicReference<>();

  /**
   * Adds a call.
   *
   * @return whether the queue was empty, in which case the caller must schedule its draining
   */
  public boolean add(T call) {
    T before;
    do {
      before = newest.get();
      call.before = before;
    } while (!newest.compareAndSet(before, call));
    return before == null;
  }

  /** Removes all calls and returns them oldest first; called on the node's context. */
  public List<T> takeAll() {
    T last = newest.getAndSet(null);
    int count = 0;
    for (T call = last; call != null; call = before(call)) {
      count++;
    }
    List<T> calls = new ArrayList<>(count);
    while (last != null) {
      T next = before(last);
      // Unlink, or each call would retain all earlier ones.
      last.before = null;
      calls.add(last);
      last = next;
    }
    Collections.reverse(calls);
    return calls;
  }

  /** Visits the queued calls, newest first; called on the node's context. */
  public void forEach(Consumer<T> look) {
    for (T call = newest.get(); call != null; call = before(call)) {
      look.accept(call);
    }
  }

  /** The cast is safe because the queue links only calls of type {@code T}. */
  @SuppressWarnings("unchecked")
  private T before(T call) {
    return (T) call.before;
  }
}
