package io.vertxraft.runtime.command;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks a leader's commands in log order, gives them their log time, and passes them to the {@link
 * EvaluationStage} or appends them. Confined to the node's context.
 */
record Appender(
    MemberContext parts,
    PendingProposals proposals,
    VersionGate versions,
    AppendPolicy policy,
    LogTime time,
    EvaluationStage evaluation,
    AppendWindow window) {

  /** Returns whether this member leads, and may append commands. */
  boolean acceptsCommands() {
    return time.serves() && policy.acceptsCommands();
  }

  /** Returns whether this leader cannot yet decide on a command's version or on its policy. */
  boolean mustWait(Proposal proposal) {
    int version = proposal.requiredVersion;
    return policy.isUndecided(proposal.kind())
        || evaluation.holds(proposal.kind())
        || versions.awaitsFormat()
        || (!versions.admits(version) && versions.isUndecided(version));
  }

  /** Appends the leader's own entries, and tells the backlog of its timers. */
  void turnEnded() {
    policy.turnEnded();
    versions.raiseIfSupported();
    time.turnEnded();
    evaluation.turnEnded();
    if (parts.core().isLeader()) {
      Optional<TimedState> timed = parts.features().timed();
      boolean fires = timed.isPresent() && !time.holdsTimers();
      proposals.lead(fires ? timed.get().timers() : null, fires ? time.nowMs() : 0);
    }
  }

  void append(List<Proposal> batch) {
    List<byte[]> entries = new ArrayList<>(batch.size());
    List<Proposal> appended = new ArrayList<>(batch.size());
    long timeMs = time.nowMs();
    if (parts.features().timed().isPresent()
        && batch.stream().anyMatch(each -> each.kind() == Envelope.Kind.READ_ONLY)) {
      time.beforeSwitch(timeMs);
    }
    int accepted = 0;
    for (Proposal proposal : batch) {
      byte[] entry = proposal.takeEncoded();
      boolean isEvaluated = evaluation.takes(entry, versions.effective());
      long index = parts.core().log().lastIndex() + accepted + 1;
      Rejected refusal = refusal(proposal, entry, index, isEvaluated);
      if (refusal != null) {
        proposals.fail(proposal, refusal);
        continue;
      }
      // A plain command has no room for the time, so it needs an envelope once the time has moved.
      if (time.isStale(timeMs) && !isEvaluated && EntryCodec.typeOf(entry) == EntryType.COMMAND) {
        if (time.isInUse() && fitsEnvelope(entry)) {
          entry = Envelope.wrap(entry);
        } else {
          timeMs = time.rewind();
        }
      }
      if (EntryCodec.typeOf(entry) == EntryType.ENVELOPE) {
        time.stamp(entry, timeMs);
      }
      accepted++;
      if (isEvaluated) {
        evaluation.add(proposal, entry);
      } else {
        entries.add(proposal.isValidated() ? EntryCodec.markValidated(entry) : entry);
        appended.add(proposal);
      }
    }
    if (accepted < batch.size()) {
      proposals.flush();
    }
    if (!appended.isEmpty()) {
      parts.host().step(raft -> proposals.appended(appended, raft.propose(entries), raft.term()));
      window.appended(appended);
    }
  }

  /** Returns why an entry must not get an index, or null; then the caller must append it. */
  private Rejected refusal(Proposal proposal, byte[] entry, long index, boolean isEvaluated) {
    if (!versions.admits(proposal.requiredVersion)) {
      return versions.rejection(proposal.requiredVersion);
    }
    Rejected refusal = policy.refusal(entry, index);
    if (refusal == null && isEvaluated) {
      refusal = evaluation.refusal(entry);
    }
    if (refusal != null || EntryCodec.typeOf(entry) != EntryType.ENVELOPE) {
      return refusal;
    }
    boolean isInOrder = policy.applied().admitsInOrder(entry, parts.core().term());
    return isInOrder ? null : Rejections.outOfOrder();
  }

  private boolean fitsEnvelope(byte[] plain) {
    int entryBytes = plain.length + Envelope.HEADER_BYTES + EntryCodec.FLAGS_BYTES;
    return EntrySizeCheck.refusal(entryBytes, parts.peers().endpoint()) == null;
  }
}
