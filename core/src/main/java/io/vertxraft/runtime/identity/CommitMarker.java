package io.vertxraft.runtime.identity;

import io.vertxraft.consensus.Histories;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;

/**
 * Stores the commit mark when it has moved, at most once a second. Confined to the node's context.
 */
final class CommitMarker {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final MemberContext parts;
  private final Histories histories;
  private long storedIndex;
  private long notBefore;

  /** Null unless a write waits for the end of the interval. */
  private RaftScheduler.Timer timer;

  CommitMarker(MemberContext parts) {
    this.parts = parts;
    this.histories = parts.core().histories();
    this.storedIndex = histories.durableMarkIndex();
    this.notBefore = parts.scheduler().nanoTime();
  }

  void turnEnded() {
    if (timer != null || histories.durableMarkIndex() <= storedIndex) {
      return;
    }
    long wait = notBefore - parts.scheduler().nanoTime();
    if (wait > 0) {
      timer = parts.scheduler().schedule(wait, this::store);
    } else {
      store();
    }
  }

  /** Stores the last mark. */
  void stop() {
    if (timer != null) {
      timer.cancel();
    }
    store();
  }

  private void store() {
    timer = null;
    if (histories.durableMarkIndex() > storedIndex) {
      storedIndex = histories.durableMarkIndex();
      notBefore = parts.scheduler().nanoTime() + INTERVAL_NANOS;
      parts.storage().markCommitted(histories.durableMark());
    }
  }
}
