package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.impl.bytes.Varints;
import io.vertxraft.impl.layers.Rewrite;
import java.nio.ByteBuffer;

/**
 * Reads what the log holds for one call of a transactional model. {@code docs/managed-format.md}
 * specifies the bytes; their first differs from that of a {@link Frame}.
 */
public final class Effects {
  static final byte FORMAT = 2;

  /** Stands for a refusal that must fit into any entry. The limit follows. */
  private static final byte TOO_LARGE = 3;

  /** The operations, which are applied in their order. */
  enum Operation {
    END(0),
    PUT(1),
    CLEAR(2),
    ADD_TIMER(3),
    REMOVE_TIMER(4),
    EMIT(5),
    DECLARE(6),
    FREEZE(7),
    RELEASE_EVENTS(8);

    private static final Operation[] BY_CODE = values();

    final byte code;

    Operation(int code) {
      this.code = (byte) code;
    }
  }

  /** Receives the operations. */
  public interface Sink extends RowChanges {
    default void addTimer(long id, long dueMs, String tag, byte[] payload) {}

    default void removeTimer(long id) {}

    default void emit(long revision, String tag, byte[] payload) {}

    /** Ends the retention of all events so far. */
    default void releaseEvents() {}

    default void declare(String path, String kind) {}

    /** Receives the tag of the write or timer, and the counters after it. */
    default void end(String tag, long revision, long lastCall, long lastTimer) {}
  }

  private final ByteBuffer in;

  private Effects(ByteBuffer in) {
    this.in = in;
  }

  /** Returns whether a command holds effects instead of a write. */
  public static boolean isIn(ByteBuffer command) {
    return command.hasRemaining() && (command.get(0) == FORMAT || command.get(0) == TOO_LARGE);
  }

  /** Returns the effects of a call that is refused for their size. */
  static byte[] ofTooLarge(int entryBytesMax) {
    return ByteBuffer.allocate(1 + Integer.BYTES).put(TOO_LARGE).putInt(entryBytesMax).array();
  }

  static String tooLarge(int entryBytesMax) {
    return format(
        "the changed rows, timers, events and replies exceed the %d bytes of a log entry"
            + " (commandBytesMax): change fewer rows in one call",
        entryBytesMax);
  }

  /** Passes the operations to a sink, and returns the reply. */
  public static Buffer read(ByteBuffer command, Sink sink) {
    if (command.get() == TOO_LARGE) {
      return DataRefusals.of(tooLarge(command.getInt())).toReply();
    }
    return new Effects(command).read(sink);
  }

  private Buffer read(Sink sink) {
    String tag = text();
    for (Operation next; (next = Operation.BY_CODE[in.get()]) != Operation.END; ) {
      switch (next) {
        case PUT -> sink.put(text(), array(), array());
        case CLEAR -> sink.clear(text(), array(), array());
        case ADD_TIMER -> sink.addTimer(number(), number(), text(), array());
        case REMOVE_TIMER -> sink.removeTimer(number());
        case EMIT -> sink.emit(number(), text(), array());
        case FREEZE -> sink.freeze(text(), new Rewrite((int) number(), (int) number()));
        case RELEASE_EVENTS -> sink.releaseEvents();
        default -> sink.declare(text(), text());
      }
    }
    long revision = number();
    sink.end(tag, revision, revision - number(), number());
    return Buffer.buffer(take(in.remaining()));
  }

  private String text() {
    return new String(array(), UTF_8);
  }

  private byte[] array() {
    int length = (int) number();
    return length < 0 ? null : take(length);
  }

  private byte[] take(int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private long number() {
    long zigzag = Varints.read(in::get);
    return (zigzag >>> 1) ^ -(zigzag & 1);
  }
}
