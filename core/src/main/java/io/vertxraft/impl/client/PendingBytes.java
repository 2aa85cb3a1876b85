package io.vertxraft.impl.client;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes of the pending calls of all {@link CallBudget}s on one member, host or remote client.
 * Thread-safe.
 */
public final class PendingBytes {
  final AtomicLong total = new AtomicLong();

  /** The waiters of all budgets, because any of them may release what another needs. */
  final RoomWaiters waiting = new RoomWaiters();
}
