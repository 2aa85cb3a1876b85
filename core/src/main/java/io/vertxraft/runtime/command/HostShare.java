package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.runtime.hosting.MemoryPool;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Admits a replica's commands within the memory of its host. Thread-safe. */
final class HostShare {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final MemoryPool pool;
  private final MemoryPool.Commands account;
  private final RaftScheduler scheduler;
  private final RaftOptions options;
  private final ProposalBudget budget;
  private final AtomicBoolean isRetryDue = new AtomicBoolean();

  HostShare(MemoryPool pool, RaftScheduler scheduler, RaftOptions options, ProposalBudget budget) {
    this.pool = pool;
    this.account = pool.commands(budget::bytes);
    this.scheduler = scheduler;
    this.options = options;
    this.budget = budget;
  }

  /** Returns whether there is memory for a command that the group's own budget has just counted. */
  boolean admits(int commandBytes) {
    if (account.admits(budget.bytes(), commandBytes, scheduler)) {
      return true;
    }
    // Another group frees the memory, so no completion here may come to resume a waiting stream.
    if (!isRetryDue.get() && isRetryDue.compareAndSet(false, true)) {
      scheduler.execute(() -> scheduler.schedule(RETRY_NANOS, this::retry));
    }
    return false;
  }

  private void retry() {
    isRetryDue.set(false);
    budget.tellWaiting();
  }

  Rejected overloaded() {
    return new Rejected(
        Rejected.Reason.OVERLOADED,
        format(
            "the pending commands on %s approach memoryBytesMax = %d, and group '%s' holds %d bytes"
                + " of them; retry with backoff, or raise the limit",
            options.getNodeId(), pool.bytesMax(), options.getGroupId(), budget.bytes()),
        null);
  }

  void close() {
    account.close();
  }
}
