package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.client.JoinedBuffers;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.Envelope;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Splits joined envelope bodies ({@link JoinedBuffers}), and compresses and inflates bodies. */
public final class CommandBodies {
  /** The maximum compression ratio of DEFLATE (RFC 1951). */
  private static final int INFLATION_MAX = 1_032;

  private static final int WORTH_DEFLATING = 64;

  private static final int INFLATED_BYTES_AT_FIRST = 1024 * 1024;

  private CommandBodies() {}

  /** A part of an array. */
  public record Part(byte[] bytes, int from, int length) {}

  /**
   * Returns the commands in an envelope.
   *
   * @throws CorruptEntryException if the body is malformed
   */
  public static List<Part> commandsOf(Envelope envelope) {
    byte[] bytes = envelope.bytes();
    int from = envelope.bodyAt();
    if (envelope.deflated()) {
      bytes = inflate(bytes, from);
      from = 0;
    }
    if (!envelope.several()) {
      return List.of(new Part(bytes, from, bytes.length - from));
    }
    List<Part> parts = new ArrayList<>();
    ByteBuffer body = ByteBuffer.wrap(bytes, from, bytes.length - from);
    while (body.hasRemaining()) {
      int length = body.remaining() < Integer.BYTES ? -1 : body.getInt();
      if (length < 0 || length > body.remaining()) {
        throw new CorruptEntryException("the commands of an envelope do not fit into it");
      }
      parts.add(new Part(bytes, body.position(), length));
      body.position(body.position() + length);
    }
    return parts;
  }

  /** Returns the body's declared uncompressed size, without inflating it. */
  static int bytesOf(Envelope envelope) {
    boolean says = envelope.deflated() && envelope.bodyBytes() >= Integer.BYTES;
    return says
        ? Math.max(0, ByteBuffer.wrap(envelope.bytes()).getInt(envelope.bodyAt()))
        : envelope.bodyBytes();
  }

  /**
   * Validates an envelope before it is appended to the log.
   *
   * @throws CorruptEntryException if it is malformed
   */
  public static void check(Envelope envelope) {
    if (envelope.isEvaluated()) {
      throw new CorruptEntryException("an evaluated envelope cannot be forwarded");
    }
    switch (envelope.kind()) {
      case COMMAND -> {
        if (commandsOf(envelope).isEmpty()) {
          throw new CorruptEntryException("an envelope without a command");
        }
      }
      case OPEN_SESSION -> envelope.terms();
      case KEEP_ALIVE, CLOSE_SESSION, READ_ONLY -> {}
      default ->
          throw new CorruptEntryException(
              "an envelope of kind " + envelope.kind() + " cannot be forwarded");
    }
  }

  /** Returns the deflated body prefixed with its original length, or null if that saves nothing. */
  static byte[] deflate(Buffer body) {
    if (body.length() < WORTH_DEFLATING) {
      return null;
    }
    Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
    try {
      deflater.setInput(body.getBytes());
      deflater.finish();
      byte[] out = new byte[body.length()];
      ByteBuffer.wrap(out).putInt(body.length());
      int bytes = deflater.deflate(out, Integer.BYTES, out.length - Integer.BYTES);
      return deflater.finished() ? Arrays.copyOf(out, Integer.BYTES + bytes) : null;
    } finally {
      deflater.end();
    }
  }

  private static byte[] inflate(byte[] bytes, int from) {
    int available = bytes.length - from - Integer.BYTES;
    int length = available < 0 ? -1 : ByteBuffer.wrap(bytes).getInt(from);
    if (length < 0 || length > (long) available * INFLATION_MAX) {
      throw new CorruptEntryException("a compressed envelope has no valid length");
    }
    Inflater inflater = new Inflater(true);
    try {
      inflater.setInput(bytes, from + Integer.BYTES, available);
      // The declared length is trusted only as far as the data bears it out.
      byte[] out = new byte[Math.min(length, INFLATED_BYTES_AT_FIRST)];
      int filled = inflater.inflate(out);
      while (filled == out.length && filled < length) {
        out = Arrays.copyOf(out, (int) Math.min(length, 4L * filled));
        filled += inflater.inflate(out, filled, out.length - filled);
      }
      if (filled != length || (!inflater.finished() && inflater.inflate(new byte[1]) != 0)) {
        throw new CorruptEntryException(
            format("a compressed envelope does not contain the declared %d bytes", length));
      }
      return out;
    } catch (DataFormatException e) {
      throw new CorruptEntryException("a compressed envelope is corrupt");
    } finally {
      inflater.end();
    }
  }
}
