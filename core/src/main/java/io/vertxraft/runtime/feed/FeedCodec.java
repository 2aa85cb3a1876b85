package io.vertxraft.runtime.feed;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.Command;
import io.vertxraft.LogCompactedException;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.StateUpdate;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.feed.FeedSource.Page;
import io.vertxraft.spi.ClientRequest;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes replies of the kinds {@link ClientRequest.Kind#FEED} and {@code WATCH}. */
public final class FeedCodec {
  // The type 1 is reserved.
  private static final byte STATE = 2;
  private static final byte GONE = 3;
  private static final byte CHUNK = 4;
  private static final byte COMMANDS = 5;
  private static final byte EVENTS = 6;

  /** Index and length. */
  private static final int EVENT_HEADER_BYTES = Long.BYTES + Integer.BYTES;

  /** Index, term, session, application version and length. */
  private static final int COMMAND_HEADER_BYTES = 3 * Long.BYTES + Short.BYTES + Integer.BYTES;

  /** A client needs no group for entry checksums, because the member has verified the entries. */
  private static final String NO_GROUP = "";

  private FeedCodec() {}

  /**
   * A part of a state, or all of it.
   *
   * @param index the log index that the state reflects
   * @param transferId 0 if the state arrived in one reply
   * @param memberId the member that holds the rest, or null if the state arrived in one reply
   */
  record Chunk(
      long index, long transferId, long stateBytes, long offset, String memberId, Buffer bytes) {}

  /**
   * Encodes a page.
   *
   * @param bytesMax the page ends at the last entry that fits, but has at least one; 0 for no limit
   */
  static Buffer commands(Page<Command> whole, long bytesMax) {
    Page<Command> page = bytesMax > 0 ? truncated(whole, bytesMax) : whole;
    Buffer out = Buffer.buffer().appendByte(COMMANDS).appendLong(page.nextIndex());
    for (Command command : page.items()) {
      out.appendLong(command.index()).appendLong(command.term()).appendLong(command.sessionId());
      out.appendUnsignedShort(command.applicationVersion());
      out.appendInt(command.payloadBytes()).appendBuffer(command.payload());
    }
    return out;
  }

  /** The commands of one entry share an index, so a page cannot end between them. */
  private static Page<Command> truncated(Page<Command> page, long bytesMax) {
    List<Command> commands = page.items();
    long bytes = 0;
    int entryStart = 0;
    for (int i = 0; i < commands.size(); i++) {
      if (commands.get(i).index() != commands.get(entryStart).index()) {
        entryStart = i;
      }
      bytes += COMMAND_HEADER_BYTES + (long) commands.get(i).payloadBytes();
      if (bytes > bytesMax && entryStart > 0) {
        return new Page<>(commands.subList(0, entryStart), commands.get(entryStart).index());
      }
    }
    return page;
  }

  /** Encodes a watch's page, up to the last whole index that fits, but at least the first. */
  static Buffer events(Page<Change> page, int bytesMax) {
    Buffer out = Buffer.buffer().appendByte(EVENTS).appendLong(page.nextIndex());
    int head = out.length();
    int indexStart = head;
    long index = 0;
    for (Change event : page.items()) {
      if (event.index() != index) {
        index = event.index();
        indexStart = out.length();
      }
      long length = (long) out.length() + EVENT_HEADER_BYTES + event.data().length();
      if (length > bytesMax && indexStart > head) {
        return out.getBuffer(0, indexStart).setLong(1, index);
      }
      out.appendLong(index).appendInt(event.data().length()).appendBuffer(event.data());
    }
    return out;
  }

  /** Decodes the reply to a request for the events from an index on. */
  static Future<Page<Change>> readEvents(long fromIndex, Buffer answer) {
    int at = 1 + Long.BYTES;
    if (answer.length() < at || answer.getByte(0) != EVENTS) {
      return senseless("it holds no events");
    }
    long nextIndex = answer.getLong(1);
    long last = fromIndex;
    List<Change> events = new ArrayList<>();
    while (at < answer.length()) {
      int dataAt = at + EVENT_HEADER_BYTES;
      int length = dataAt > answer.length() ? -1 : answer.getInt(at + Long.BYTES);
      if (length < 0 || length > answer.length() - dataAt) {
        return senseless("it is truncated");
      }
      long index = answer.getLong(at);
      if (index < last || index >= nextIndex) {
        return senseless("its events are out of order");
      }
      last = index;
      at = dataAt + length;
      events.add(new Change(index, answer.getBuffer(dataAt, at)));
    }
    return nextIndex < fromIndex && nextIndex != FeedSource.STATE
        ? senseless("its position moves backwards")
        : Future.succeededFuture(new Page<>(events, nextIndex));
  }

  static Buffer chunk(Chunk chunk) {
    byte[] id = chunk.memberId().getBytes(StandardCharsets.UTF_8);
    return Buffer.buffer(2 + 4 * Long.BYTES + id.length + chunk.bytes().length())
        .appendByte(CHUNK)
        .appendLong(chunk.index())
        .appendLong(chunk.transferId())
        .appendLong(chunk.stateBytes())
        .appendLong(chunk.offset())
        .appendByte((byte) id.length)
        .appendBytes(id)
        .appendBuffer(chunk.bytes());
  }

  static Buffer state(StateUpdate state) {
    return Buffer.buffer().appendByte(STATE).appendLong(state.index()).appendBuffer(state.state());
  }

  public static Buffer gone(LogCompactedException gone) {
    return Buffer.buffer()
        .appendByte(GONE)
        .appendLong(gone.firstIndex())
        .appendString(gone.nodeId());
  }

  /** Decodes the reply to a request for commands. */
  static Future<Page<Command>> readCommands(long wantedIndex, Buffer answer) {
    ByteBuffer in = ByteBuffer.wrap(answer.getBytes());
    try {
      byte kind = in.get();
      long index = in.getLong();
      if (kind == COMMANDS) {
        return Future.succeededFuture(new Page<>(commands(in), index));
      }
      if (kind == GONE) {
        String nodeId = StandardCharsets.UTF_8.decode(in).toString();
        return Future.failedFuture(new LogCompactedException(nodeId, wantedIndex, index));
      }
      return senseless("unexpected kind " + kind);
    } catch (BufferUnderflowException e) {
      return senseless("it is truncated");
    }
  }

  /**
   * Decodes the reply to a request for the state.
   *
   * @throws Unknown if it is malformed
   */
  static Chunk readChunk(Buffer answer) {
    int head = 1 + Long.BYTES;
    if (answer.length() >= head && answer.getByte(0) == STATE) {
      Buffer state = answer.getBuffer(head, answer.length());
      return new Chunk(answer.getLong(1), 0, state.length(), 0, null, state);
    }
    int idAt = head + 3 * Long.BYTES + 1;
    if (answer.length() < idAt || answer.getByte(0) != CHUNK) {
      throw malformed("it holds no state");
    }
    int bytesAt = idAt + answer.getUnsignedByte(idAt - 1);
    long stateBytes = answer.getLong(head + Long.BYTES);
    long offset = answer.getLong(head + 2 * Long.BYTES);
    int length = answer.length() - bytesAt;
    if (length < 1
        || stateBytes < length
        || stateBytes > Integer.MAX_VALUE
        || offset < 0
        || offset > stateBytes - length) {
      throw malformed("its chunk does not lie within the state");
    }
    return new Chunk(
        answer.getLong(1),
        answer.getLong(head),
        stateBytes,
        offset,
        answer.getString(idAt, bytesAt, "UTF-8"),
        answer.slice(bytesAt, answer.length()));
  }

  private static List<Command> commands(ByteBuffer in) {
    EntryCodec codec = new EntryCodec(NO_GROUP);
    List<Command> commands = new ArrayList<>();
    while (in.hasRemaining()) {
      long index = in.getLong();
      long term = in.getLong();
      long sessionId = in.getLong();
      int version = in.getChar();
      int length = in.getInt();
      if (length < 0 || length > in.remaining()) {
        throw new BufferUnderflowException();
      }
      byte[] entry = EntryCodec.allocate(length);
      in.get(entry, EntryCodec.HEADER_BYTES, length);
      LogEntry sealed = codec.seal(entry, index, term, EntryType.COMMAND);
      commands.add(
          new Command(sealed, entry, EntryCodec.HEADER_BYTES, length, sessionId)
              .withApplicationVersion(version));
    }
    return commands;
  }

  private static <T> Future<T> senseless(String why) {
    return Future.failedFuture(malformed(why));
  }

  private static Unknown malformed(String why) {
    return new Unknown(Unknown.Reason.FORWARD_LOST, "malformed feed response: " + why, null);
  }
}
