package io.vertxraft.runtime.hosting;

import io.vertxraft.consensus.LogView;
import io.vertxraft.spi.RaftScheduler;

/**
 * Keeps a replica's log cache within its share of the host's memory, and within its share of the
 * much smaller budget for applied and replicated entries. Confined to the node's context.
 */
public final class CacheLimit {
  private final RaftScheduler scheduler;
  private final LogView log;

  /** Null without a host, and after the member has stopped. */
  private MemoryPool.Cache account;

  private MemoryPool.Cache spent;

  /** Creates the limit, which does nothing for {@link HostBudgets#NONE}. */
  public CacheLimit(HostBudgets budgets, RaftScheduler scheduler, LogView log) {
    this.scheduler = scheduler;
    this.log = log;
    if (budgets.memory() != null) {
      // Not a turn of the core, so a quiescent group stays quiescent.
      account = budgets.memory().cache(() -> scheduler.execute(this::shrink));
      spent = budgets.spent().cache(() -> scheduler.execute(this::shrink));
    }
  }

  /** Pays for the entries that a turn has added, or evicts older ones. */
  public void turnEnded() {
    if (account == null) {
      return;
    }
    if (log.cachedBytes() > spent.grant() && log.cachesSpent()) {
      log.shrinkSpent(spent.request(log.cachedBytes(), scheduler.nanoTime()));
    }
    if (log.cachedBytes() > account.grant()) {
      log.shrinkCache(account.request(log.cachedBytes(), scheduler.nanoTime()));
    }
  }

  private void shrink() {
    if (account != null) {
      log.shrinkSpent(spent.grant());
      log.shrinkCache(account.grant());
    }
  }

  /** Frees the cache of a member that has stopped. */
  public void stop() {
    if (account != null) {
      log.shrinkCache(0);
      spent.close();
      account.close();
      account = null;
    }
  }
}
