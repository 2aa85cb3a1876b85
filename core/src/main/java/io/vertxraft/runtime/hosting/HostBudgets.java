package io.vertxraft.runtime.hosting;

import io.vertxraft.HostStatus;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.consensus.LogView;
import io.vertxraft.runtime.events.EventBudget;

/**
 * The limits that all replicas of a host share. Thread-safe.
 *
 * @param memory the memory of pending commands and log caches; null if only the group's own limits
 *     apply
 * @param spent the part of the log caches that is kept for late readers; null with {@code memory}
 * @param events the events that the replicas keep in memory; null with {@code memory}
 * @param saves the slots for snapshot saves
 * @param installs the slots for snapshot installs. Neither a save nor serving a snapshot waits for
 *     one, so hosts that install from each other cannot deadlock
 */
public record HostBudgets(
    MemoryPool memory, MemoryPool spent, EventBudget events, Slots saves, Slots installs) {
  /** The budgets of a node without a host, which limit nothing. */
  public static final HostBudgets NONE =
      new HostBudgets(null, null, null, Slots.UNLIMITED, Slots.UNLIMITED);

  /** Creates the budgets of a host. */
  public static HostBudgets of(RaftHostOptions options) {
    return new HostBudgets(
        new MemoryPool(options.effectiveMemoryBytesMax()),
        new MemoryPool(LogView.SPENT_BYTES_MAX),
        new EventBudget(),
        new Slots(options.getSnapshotSavesMax()),
        new Slots(options.getSnapshotInstallsMax()));
  }

  /** Returns the present use of a host's budgets. */
  public HostStatus.Budget describe(int groupsMax) {
    return new HostStatus.Budget(
        groupsMax,
        memory.bytesMax(),
        memory.proposalBytes(),
        memory.cacheBytes(),
        memory.overloads(),
        saves.held(),
        saves.queued(),
        installs.held(),
        installs.queued());
  }
}
