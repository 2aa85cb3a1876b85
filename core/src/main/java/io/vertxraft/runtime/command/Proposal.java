package io.vertxraft.runtime.command;

import io.vertxraft.RaftException.Unknown;
import io.vertxraft.impl.client.CallTerms;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.calls.PendingCall;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

/** One pending call of {@code apply}. */
public final class Proposal extends PendingCall {
  /**
   * The caller's constraints; most proposals share one instance.
   *
   * @param allowedNanos the timeout
   * @param requiredTerm the only term in which the command may be appended, or 0 for any
   * @param passedOn whether another member forwarded it to the leader of that term, in which case
   *     it is never forwarded again
   * @param call what the caller has stated about all its attempts
   * @param source the member that has submitted it
   */
  record Conditions(
      long allowedNanos,
      long requiredTerm,
      boolean passedOn,
      CallTerms call,
      FairShares.Source source) {
    /** Returns how long an outcome is of use to the caller. */
    long deadlineNanos() {
      return call.timeoutMs() == 0 ? allowedNanos : TimeUnit.MILLISECONDS.toNanos(call.timeoutMs());
    }
  }

  /**
   * What a proposal counts against. It starts at {@link #BUDGET}, and ends at {@link #RELEASED}.
   *
   * <pre>
   * BUDGET        -> SHARE     it has commands, and the backlog does not reject it
   * SHARE         -> BACKLOG   this member takes it as leader
   * SHARE/BACKLOG -> BUDGET    it is forwarded
   * any           -> RELEASED  its entry is applied or lost, or it ends without an entry
   * </pre>
   */
  enum Claim {
    /** Only the {@link PendingLimits}. */
    BUDGET,
    /** Also the share of its source; see {@link FairShares}. */
    SHARE,
    /** Also this leader's {@link Backlog}. */
    BACKLOG,
    RELEASED
  }

  public final int bytes;
  final Conditions conditions;

  /** The application version that it needs, or {@link CommandValidation#UNVALIDATED}. */
  final int requiredVersion;

  /** Whether it is a replica check, which no client has sent. */
  final boolean isCheck;

  final boolean isKeepAlive;

  /** The number of commands for the state machine in it. */
  final int commands;

  /** Null unless it is a session's command. */
  final CommandId id;

  /** Whether it belongs to a session's ordered stream. */
  final boolean isOrdered;

  /** Whether its outcome is that of a local call, and not of one attempt of a client. */
  boolean isDirect;

  private byte[] encoded;

  Claim claim = Claim.BUDGET;

  /** The share of its session, if it has arrived during a backlog; otherwise null. */
  FairShares.Source session;

  /** Whether it has timed out in the backlog, and still waits for its real outcome. */
  boolean lingers;

  /** The latest retry that waits for its outcome, or null. */
  Proposal retry;

  /** Whether its deadline is being enforced. */
  boolean watched;

  long index;
  long term;

  Proposal(byte[] encoded, Executor caller, long now, Conditions conditions, int requiredVersion) {
    super(caller, now + conditions.allowedNanos);
    this.requiredVersion = requiredVersion;
    this.isCheck = EntryCodec.typeOf(encoded) == EntryType.NO_OP;
    this.isKeepAlive = Envelope.isKeepAlive(encoded);
    this.conditions = conditions;
    this.encoded = encoded;
    this.bytes = encoded.length;
    boolean isCommand = !isCheck && kind() == Envelope.Kind.COMMAND;
    Envelope envelope =
        isCommand && type() == EntryType.ENVELOPE ? Envelope.ofUnsealed(encoded) : null;
    this.id = envelope == null ? null : CommandId.of(envelope);
    this.isOrdered = id != null && Envelope.followed(encoded) != 0;
    if (envelope != null && envelope.several()) {
      this.commands = CommandBodies.commandsOf(envelope).size();
    } else {
      this.commands = isCommand ? 1 : 0;
    }
  }

  /** Returns whether its caller retries it, and accepts the reply of an earlier attempt. */
  boolean isResumable() {
    return id != null && conditions.call.timeoutMs() > 0;
  }

  /** Returns whether it has ended, and must not be appended any more. */
  boolean isDropped() {
    return isDone() && !lingers;
  }

  /** Returns whether this member has taken it as leader, and it is still pending there. */
  boolean isInBacklog() {
    return claim == Claim.BACKLOG;
  }

  /** Returns whether its entry has been taken, for example for the log or for an evaluation. */
  boolean isHandedOn() {
    return encoded == null;
  }

  /** Returns how much longer an outcome is of use to the caller. */
  long leftNanos(long now) {
    return takenAt() + conditions.deadlineNanos() - now;
  }

  /** Returns whether the command may be appended in the given term. */
  public boolean fits(long currentTerm) {
    return conditions.requiredTerm == 0 || conditions.requiredTerm == currentTerm;
  }

  /** Returns the time at which the command was submitted. */
  long takenAt() {
    return deadline - conditions.allowedNanos;
  }

  /** Returns the unsealed entry and gives up ownership of it; null if it has been taken. */
  public byte[] takeEncoded() {
    byte[] taken = encoded;
    encoded = null;
    return taken;
  }

  /** Returns the entry's type; call before the entry is taken. */
  public EntryType type() {
    return EntryCodec.typeOf(encoded);
  }

  /** Returns the kind of envelope, or {@code COMMAND} for a plain command; not for a check. */
  Envelope.Kind kind() {
    return type() == EntryType.ENVELOPE ? Envelope.kindOfUnsealed(encoded) : Envelope.Kind.COMMAND;
  }

  /** Returns whether it turns read-only mode on; call before the entry is taken. */
  boolean startsReadOnly() {
    return !isCheck
        && kind() == Envelope.Kind.READ_ONLY
        && Envelope.ofUnsealed(encoded).sequence() != 0;
  }

  /** Returns a checksum of the entry; call before the entry is taken. */
  long checksum() {
    CRC32C checksum = new CRC32C();
    checksum.update(encoded);
    return checksum.getValue();
  }

  /** Takes the entry, and returns its payload for forwarding. */
  public byte[] takeCommand() {
    byte[] taken = takeEncoded();
    return Arrays.copyOfRange(taken, EntryCodec.HEADER_BYTES, taken.length);
  }

  /** Creates the failure for an unknown outcome, with the proposal's log position. */
  Unknown unknown(Unknown.Reason reason, String message, String leaderId) {
    return new Unknown(reason, message, leaderId, term, index);
  }

  boolean isValidated() {
    return requiredVersion != CommandValidation.UNVALIDATED;
  }
}
