package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.runtime.hosting.MemoryPool;
import io.vertxraft.spi.RaftScheduler;

/**
 * Limits the number and the size of a member's pending commands. Capacity is acquired on any
 * thread, and released on the node's context in batches, because callers contend for it.
 */
final class PendingLimits {
  private final RaftOptions options;
  private final ProposalBudget budget;

  /** Keep-alives have their own limit, so that load from other clients cannot expire a session. */
  private final ProposalBudget keepAlives = new ProposalBudget(16_384, Long.MAX_VALUE);

  /** Null without a host. */
  private final HostShare hostShare;

  /** Capacity that the next flush returns to the budget. */
  private int releasedCount;

  private long releasedBytes;

  /** Creates the limits; {@code memory} is null without a host. */
  PendingLimits(RaftScheduler scheduler, RaftOptions options, MemoryPool memory) {
    this.options = options;
    this.budget =
        new ProposalBudget(
            options.getProposalsInFlightMax(), options.getProposalBytesInFlightMax());
    this.hostShare = memory == null ? null : new HostShare(memory, scheduler, options, budget);
  }

  /** Returns the budget of the commands, without the keep-alives. */
  ProposalBudget commands() {
    return budget;
  }

  /** Returns the number of pending proposals, with the keep-alives. */
  int count() {
    return budget.count() + keepAlives.count();
  }

  /** Acquires the capacity for a proposal, or returns why there is none. */
  Rejected acquire(Proposal proposal) {
    if (!(proposal.isKeepAlive ? keepAlives : budget).tryAcquire(proposal.bytes)) {
      return new Rejected(
          Rejected.Reason.OVERLOADED,
          format(
              "too many pending commands (%d of %d commands, %d of %d bytes); retry with backoff",
              budget.count(),
              options.getProposalsInFlightMax(),
              budget.bytes(),
              options.getProposalBytesInFlightMax()),
          null);
    }
    if (hostShare != null && !proposal.isKeepAlive && !hostShare.admits(proposal.bytes)) {
      budget.release(1, proposal.bytes);
      return hostShare.overloaded();
    }
    return null;
  }

  /** Frees a proposal's capacity, for a command at the next {@link #flush}. */
  void release(Proposal proposal) {
    if (proposal.isKeepAlive) {
      keepAlives.release(1, proposal.bytes);
    } else {
      releasedCount++;
      releasedBytes += proposal.bytes;
    }
  }

  /** Returns whether commands have been released since the last flush. */
  boolean hasReleased() {
    return releasedCount > 0;
  }

  void flush() {
    budget.release(releasedCount, releasedBytes);
    releasedCount = 0;
    releasedBytes = 0;
  }

  void close() {
    if (hostShare != null) {
      hostShare.close();
    }
  }
}
