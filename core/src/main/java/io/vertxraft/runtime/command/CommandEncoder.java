package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.client.JoinedBuffers;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.ReplicaCheckEntry;
import java.nio.ByteBuffer;

/** Encodes commands as unsealed log entries, and enforces the size limit. Thread-safe. */
public final class CommandEncoder {
  private final int commandBytesMax;
  private final int compressFromBytes;

  public CommandEncoder(RaftOptions options) {
    this.commandBytesMax = options.getCommandBytesMax();
    this.compressFromBytes = options.getCompressFromBytes();
  }

  /**
   * Encodes a single command outside a session.
   *
   * @throws Rejected if it is too large
   */
  public byte[] command(Buffer command) {
    requireRoom(command.length());
    if (isWorthDeflating(command)) {
      return envelope(command, false, 0, 0, 0);
    }
    byte[] entry = EntryCodec.allocate(command.length());
    command.getBytes(0, command.length(), entry, EntryCodec.HEADER_BYTES);
    return entry;
  }

  /**
   * Encodes a session command, or several commands that are applied together.
   *
   * @param body the command, or several {@linkplain JoinedBuffers#of joined} ones
   * @throws Rejected if it is too large
   */
  public byte[] envelope(
      Buffer body, boolean several, long sessionId, long sequence, long acknowledged) {
    requireRoom(body.length());
    return effects(body, several, sessionId, sequence, acknowledged);
  }

  /** Like {@link #envelope}, for a body whose evaluation has kept the size limit. */
  byte[] effects(Buffer body, boolean several, long sessionId, long sequence, long acknowledged) {
    byte[] deflated = isWorthDeflating(body) ? CommandBodies.deflate(body) : null;
    int bytes = deflated == null ? body.length() : deflated.length;
    byte[] entry =
        Envelope.allocate(
            Envelope.Kind.COMMAND,
            several,
            deflated != null,
            sessionId,
            sequence,
            acknowledged,
            bytes);
    if (deflated == null) {
      body.getBytes(0, bytes, entry, Envelope.BODY_AT);
    } else {
      System.arraycopy(deflated, 0, entry, Envelope.BODY_AT, bytes);
    }
    return entry;
  }

  /**
   * Validates and encodes an entry that another member has forwarded.
   *
   * @throws CorruptEntryException if it is malformed, or of a type that this version does not
   *     forward
   */
  public byte[] passedOn(EntryType type, byte[] payload) {
    if (type != EntryType.COMMAND && type != EntryType.ENVELOPE) {
      throw new CorruptEntryException("an entry of type " + type + " cannot be forwarded");
    }
    if (type == EntryType.ENVELOPE && ReplicaCheckEntry.isPayload(payload)) {
      return ReplicaCheckEntry.of(ByteBuffer.wrap(payload)).toEntry();
    }
    byte[] entry = EntryCodec.allocate(payload.length, type);
    System.arraycopy(payload, 0, entry, EntryCodec.HEADER_BYTES, payload.length);
    if (type == EntryType.ENVELOPE) {
      Envelope envelope = Envelope.ofUnsealed(entry);
      requireRoom(CommandBodies.bytesOf(envelope));
      // A malformed envelope must never reach the log.
      CommandBodies.check(envelope);
    } else {
      requireRoom(payload.length);
    }
    return entry;
  }

  private boolean isWorthDeflating(Buffer body) {
    return compressFromBytes > 0 && body.length() >= compressFromBytes;
  }

  private void requireRoom(int bytes) {
    if (bytes > commandBytesMax) {
      throw new Rejected(
          Rejected.Reason.TOO_LARGE,
          format("command of %d bytes exceeds commandBytesMax = %d", bytes, commandBytesMax),
          null);
    }
  }
}
