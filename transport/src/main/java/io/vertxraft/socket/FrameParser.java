package io.vertxraft.socket;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.peer.impl.Checked.number;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.vertxraft.peer.impl.AppendAssembly;
import io.vertxraft.peer.impl.FrameReader;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.Origin;
import java.nio.charset.StandardCharsets;

/** Reads the messages in frames. See the package for their format. Confined to one connection. */
final class FrameParser {
  private final FrameReader reader;
  private byte[] lastGroup = {};
  private String lastGroupId = "";

  private static final int ORIGIN_BYTES = 2 * Long.BYTES;
  private static final int LEVEL_AT = ORIGIN_BYTES + 2 * Long.BYTES;

  /**
   * Creates a parser.
   *
   * @param reader receives the messages
   */
  FrameParser(FrameReader reader) {
    this.reader = reader;
  }

  /**
   * Reads a frame that holds a message, and drops it if it is malformed.
   *
   * @param in positioned at the start of the frame
   * @param length the length of the frame, which is completely available
   */
  void read(ByteBuf in, int length) {
    reader.countFrame();
    try {
      byte type = in.readByte();
      ByteBuf content = in.slice(in.readerIndex(), length - 1);
      switch (type) {
        case FrameType.ENVELOPE -> reader.readEnvelope(ByteBufUtil.getBytes(content));
        case FrameType.APPEND_ENTRIES ->
            reader.read(group(content), entries -> append(content, entries), () -> origin(content));
        case FrameType.APPEND_ENTRIES_REPLY ->
            reader.read(group(content), unused -> appendReply(content), () -> origin(content));
        case FrameType.HEARTBEAT ->
            reader.read(group(content), unused -> heartbeat(content), () -> origin(content));
        case FrameType.HEARTBEAT_REPLY ->
            reader.read(group(content), unused -> heartbeatReply(content), () -> origin(content));
        case FrameType.HOST -> reader.readHostPayload(ByteBufUtil.getBytes(content));
        default -> throw new ProtocolException(format("frame of the unknown type %d", type));
      }
    } catch (ProtocolException e) {
      reader.malformed(e);
    } catch (IndexOutOfBoundsException e) {
      reader.malformed(new ProtocolException(format("frame of %d bytes is truncated", length), e));
    }
  }

  /** Reads the group id, reusing the previous frame's string if it is the same. */
  private String group(ByteBuf in) {
    int length = in.readUnsignedByte();
    if (!isLast(in, length)) {
      lastGroup = ByteBufUtil.getBytes(in, in.readerIndex(), length);
      lastGroupId = new String(lastGroup, StandardCharsets.US_ASCII);
    }
    in.skipBytes(length);
    return lastGroupId;
  }

  private boolean isLast(ByteBuf in, int length) {
    if (length != lastGroup.length) {
      return false;
    }
    int start = in.readerIndex();
    for (int i = 0; i < length; i++) {
      if (in.getByte(start + i) != lastGroup[i]) {
        return false;
      }
    }
    return true;
  }

  private static AppendEntries append(ByteBuf in, EntryCodec codec) {
    long term = number("term", in.readLong());
    long prevLogIndex = number("prev_log_index", in.readLong());
    long prevLogTerm = number("prev_log_term", in.readLong());
    long leaderCommit = number("leader_commit", in.readLong());
    int count = in.readInt();
    if (count < 0 || count > in.readableBytes() / Integer.BYTES) {
      throw new ProtocolException(
          format(
              "%s entries do not fit into a frame with %d bytes left",
              Integer.toUnsignedString(count), in.readableBytes()));
    }
    AppendAssembly append =
        new AppendAssembly(term, prevLogIndex, prevLogTerm, leaderCommit, count, codec);
    for (int i = 0; i < count; i++) {
      int length = in.readInt();
      if (length < 0 || length > in.readableBytes()) {
        throw new ProtocolException(
            format(
                "entry of %s bytes in a frame with %d left",
                Integer.toUnsignedString(length), in.readableBytes()));
      }
      byte[] entry = new byte[length];
      in.readBytes(entry);
      append.add(entry);
    }
    return append.build(idBehindOrigin(in, 0));
  }

  private static AppendEntriesReply appendReply(ByteBuf in) {
    return new AppendEntriesReply(
        number("term", in.readLong()),
        in.readBoolean(),
        number("match_index", in.readLong()),
        number("conflict_term", in.readLong()),
        number("conflict_index", in.readLong()));
  }

  private static Heartbeat heartbeat(ByteBuf in) {
    return new Heartbeat(
        number("term", in.readLong()),
        number("commit_index", in.readLong()),
        number("commit_term", in.readLong()),
        in.readLong(),
        number("heal_index", in.readLong()),
        isLeaseInUse(in),
        behindOrigin(in, 1, "quiesce_index"),
        idBehindOrigin(in, 1 + Long.BYTES),
        behindOrigin(in, 1 + 2 * Long.BYTES, "safe_index"));
  }

  /** Reads the lease flag after the origin; in use if it is omitted. */
  private static boolean isLeaseInUse(ByteBuf in) {
    return in.readableBytes() <= ORIGIN_BYTES
        || in.getByte(in.readerIndex() + ORIGIN_BYTES) != FrameWriter.LEASE_UNUSED;
  }

  private static HeartbeatReply heartbeatReply(ByteBuf in) {
    return new HeartbeatReply(
        number("term", in.readLong()),
        in.readLong(),
        in.readLong(),
        number("damaged_term", in.readLong()),
        in.readableBytes() < Integer.BYTES ? 0 : in.readInt(),
        behindOrigin(in, 0, "window_bytes"),
        behindOrigin(in, Long.BYTES, "promise_nanos"),
        in.readableBytes() < LEVEL_AT + Integer.BYTES ? 0 : in.getInt(in.readerIndex() + LEVEL_AT));
  }

  /** Returns an optional number that follows the origin; 0 if the sender has left it out. */
  private static long behindOrigin(ByteBuf in, int offset, String name) {
    return number(name, idBehindOrigin(in, offset));
  }

  private static long idBehindOrigin(ByteBuf in, int offset) {
    return in.readableBytes() < ORIGIN_BYTES + offset + Long.BYTES
        ? 0
        : in.getLong(in.readerIndex() + ORIGIN_BYTES + offset);
  }

  /** Reads the origin after the content, which is omitted if it is empty. */
  private static Origin origin(ByteBuf in) {
    return in.readableBytes() < ORIGIN_BYTES
        ? Origin.NONE
        : new Origin(in.readLong(), in.readLong());
  }
}
