package io.vertxraft.testkit.impl.run;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.command.CommandBodies;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.impl.sim.SimReply;
import java.util.List;

/**
 * The effects of one evaluation of an {@link EvaluatingStateMachine}.
 *
 * @param readDigest the digest of the fork on which it ran
 * @param commandHash the hash of the command; for a timer, a random number
 * @param timerMs the timer that it sets, or 0; for a timer, the one that it removes
 * @param operation a key-value command; empty for a refusal and for a timer
 * @param reply has the index 0, and a random number in place of the state's hash
 */
record SimEffects(
    Kind kind, long readDigest, long commandHash, long timerMs, Buffer operation, SimReply reply) {
  private static final int COMMAND_AT = 9;
  private static final int TIMER_AT = 17;
  private static final int LENGTH_AT = 25;
  private static final int OPERATION_AT = 29;

  enum Kind {
    COMMAND,
    REFUSAL,
    TIMER
  }

  Buffer encode() {
    return Buffer.buffer()
        .appendByte((byte) kind.ordinal())
        .appendLong(readDigest)
        .appendLong(commandHash)
        .appendLong(timerMs)
        .appendInt(operation.length())
        .appendBuffer(operation)
        .appendBuffer(reply.encode());
  }

  static SimEffects decode(Buffer bytes) {
    int replyAt = OPERATION_AT + bytes.getInt(LENGTH_AT);
    return new SimEffects(
        Kind.values()[bytes.getByte(0)],
        bytes.getLong(1),
        bytes.getLong(COMMAND_AT),
        bytes.getLong(TIMER_AT),
        bytes.getBuffer(OPERATION_AT, replyAt),
        SimReply.decode(bytes.getBuffer(replyAt, bytes.length())));
  }

  /** Returns the effects in an entry; none unless it was evaluated and has a base. */
  static List<SimEffects> in(LogEntry entry) {
    if (entry.type() != EntryType.ENVELOPE || Envelope.of(entry).base() < 0) {
      return List.of();
    }
    return CommandBodies.commandsOf(Envelope.of(entry)).stream()
        .map(part -> decode(Buffer.buffer().appendBytes(part.bytes(), part.from(), part.length())))
        .toList();
  }

  /** Returns what {@link ChainHash#command} would for the commands before their evaluation. */
  static long commandHash(LogEntry entry) {
    return in(entry).stream()
        .mapToLong(SimEffects::commandHash)
        .reduce(ChainHash::link)
        .orElseGet(() -> ChainHash.command(entry));
  }

  /** Returns the reply that a client receives if these effects are applied at an index. */
  SimReply replyAt(long index) {
    return new SimReply(index, reply.stateHash(), reply.value(), reply.elements());
  }
}
