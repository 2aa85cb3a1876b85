package io.vertxraft.runtime.command;

import io.vertxraft.RaftException.Unknown;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.context.PendingCall;
import java.util.Arrays;
import java.util.concurrent.Executor;

/** One pending call of {@code apply}. */
public final class Proposal extends PendingCall {
  /**
   * The caller's constraints; most proposals share one instance.
   *
   * @param allowedNanos the timeout
   * @param requiredTerm the only term in which the command may be appended, or 0 for any
   * @param passedOn whether another member forwarded it to the leader of that term, in which case
   *     it is never forwarded again
   */
  record Conditions(long allowedNanos, long requiredTerm, boolean passedOn) {}

  public final int bytes;
  final Conditions conditions;

  /** The application version that it needs, or {@link CommandValidation#UNVALIDATED}. */
  final int requiredVersion;

  /** Whether it is a replica check, which no client has sent. */
  final boolean isCheck;

  final boolean isKeepAlive;

  private byte[] encoded;

  /** Whether its deadline is being enforced. */
  boolean watched;

  /** Whether it has returned its share of the budget. */
  boolean released;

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

  /** Takes the entry, and returns its payload for forwarding. */
  public byte[] takeCommand() {
    byte[] taken = takeEncoded();
    return Arrays.copyOfRange(taken, EntryCodec.HEADER_BYTES, taken.length);
  }

  /** Creates the failure for an unknown outcome, with the proposal's log position. */
  Unknown unknown(Unknown.Reason reason, String message, String leaderId) {
    return new Unknown(reason, message, leaderId, term, index);
  }
}
