package io.vertxraft.runtime.command;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.impl.event.WriteCounts;
import java.util.HashSet;
import java.util.Set;

/**
 * Counts the calls that the lack of a leader has affected on this member. Confined to the node's
 * context.
 *
 * <p>The member knows the outcome only of a direct call. A client retries, perhaps on other
 * members, so its attempts give just a lower bound: one call for each distinct session command, and
 * at least one in all. Any caller may repeat a rejected call, so equal commands that are rejected
 * count once. A forwarded command is counted by the member that has forwarded it.
 */
public final class DelayedWrites {
  private static final int IDS_MAX = 1_000;

  private final boolean isHosted;
  private final Set<CommandId> ids = new HashSet<>();
  private final Set<Long> rejected = new HashSet<>();
  private boolean hasAttempts;
  private boolean hasRejections;
  private long waited;
  private long unknown;
  private boolean isLed;
  private long ledAt;

  DelayedWrites(boolean isHosted) {
    this.isHosted = isHosted;
  }

  /** Records that a leader is known, so that calls submitted later do not count. */
  public void led(long now) {
    isLed = true;
    ledAt = now;
  }

  /** Counts an outcome; the failure is null for a success. */
  void ended(Proposal proposal, Throwable failure) {
    boolean isLater = isLed && proposal.takenAt() - ledAt > 0;
    if (isLater || proposal.commands == 0 || proposal.conditions.passedOn()) {
      return;
    }
    // A host continues a rejected call in a session.
    if (!proposal.isDirect || (isHosted && failure instanceof Rejected)) {
      hasAttempts = true;
      if (proposal.id != null && ids.size() < IDS_MAX) {
        ids.add(proposal.id);
      }
    } else if (failure instanceof Rejected) {
      hasRejections = true;
      if (!proposal.isHandedOn() && rejected.size() < IDS_MAX) {
        rejected.add(proposal.checksum());
      }
    } else {
      waited += failure == null ? 1 : 0;
      unknown += failure instanceof Unknown ? 1 : 0;
    }
  }

  WriteCounts counts() {
    return new WriteCounts(
        waited,
        unknown,
        Math.max(hasRejections ? 1 : 0, rejected.size()),
        Math.max(hasAttempts ? 1 : 0, ids.size()));
  }
}
