package io.vertxraft.grpc;

import io.vertx.core.Context;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.peer.impl.EventLoops;
import java.util.concurrent.RejectedExecutionException;

/**
 * Keeps an event loop awake for a moment after a client's call or reply, because waking it would
 * take longer than a short call. Each poll is an ordinary iteration of the loop, so its other
 * sockets, timers and tasks run as usual. There is one instance for each event loop.
 */
final class BusyPolling {
  /** On a single CPU, the awaited process could not run meanwhile. */
  private static final boolean HAS_SPARE_CPU = Runtime.getRuntime().availableProcessors() > 1;

  private static final ThreadLocal<BusyPolling> OF_LOOP = ThreadLocal.withInitial(BusyPolling::new);

  private final PollCredit credit = new PollCredit();

  /** When the latest batch of messages had been handled. */
  private long idleSince = System.nanoTime();

  /** The messages of the batch that is being handled. */
  private int messages;

  private boolean isPolling;

  private BusyPolling() {}

  /** Returns what a stream runs, on its event loop, for each message that it sends or receives. */
  static Runnable onMessage(Context context, boolean isEnabled) {
    return isEnabled && HAS_SPARE_CPU ? () -> OF_LOOP.get().note(context) : () -> {};
  }

  /** Returns whether the calling event loop is polling. */
  static boolean isPolling() {
    return OF_LOOP.get().isPolling;
  }

  private void note(Context context) {
    if (messages++ == 0) {
      long waitedNanos = System.nanoTime() - idleSince;
      try {
        context.runOnContext(handled -> endBatch(context, waitedNanos));
      } catch (RejectedExecutionException closed) {
        // The count stays above 0, so nothing is scheduled again.
      }
    }
  }

  private void endBatch(Context context, long waitedNanos) {
    credit.waited(waitedNanos, messages);
    messages = 0;
    idleSince = System.nanoTime();
    if (!isPolling) {
      pollAgain(context, idleSince);
    }
  }

  private void pollAgain(Context context, long now) {
    isPolling = credit.pays() && now - idleSince <= PollCredit.WINDOW_NANOS;
    if (isPolling) {
      Contexts.afterIo(context, () -> polled(context));
    }
  }

  @SuppressWarnings("ThreadPriorityCheck") // only the speed depends on the scheduler
  private void polled(Context context) {
    long now = System.nanoTime();
    if (!EventLoops.hasTasks(context)) {
      // The awaited process may need this CPU.
      Thread.yield();
      credit.yielded(System.nanoTime() - now);
    }
    pollAgain(context, now);
  }
}
