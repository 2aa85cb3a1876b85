package io.vertxraft.socket;

import com.google.protobuf.CodedOutputStream;
import io.netty.buffer.ByteBuf;
import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.peer.MessageCodec;
import io.vertxraft.peer.Outgoing;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes messages as frames, straight into a buffer. See the package for their format. */
final class FrameWriter {
  /** The flag after a heartbeat that states that the leader's lease is not in use. */
  static final byte LEASE_UNUSED = 1;

  private FrameWriter() {}

  /** Decides which entries are left out of the buffer, to be sent from their own arrays. */
  interface Gaps {
    /** Returns whether the caller sends this entry itself, at the buffer's writer index. */
    boolean leave(byte[] entry);
  }

  /** Writes a message. */
  static void write(ByteBuf out, Outgoing item) {
    write(out, item, entry -> false);
  }

  /** Writes a message, except for some entries. The length of the frame includes those. */
  static void write(ByteBuf out, Outgoing item, Gaps gaps) {
    int start = out.writerIndex();
    int gapBytes = 0;
    out.writeInt(0);
    Message message = item.message();
    if (message instanceof AppendEntries m) {
      gapBytes = append(out, item.groupId(), m, gaps);
      if (m.prevLogTermId() == 0) {
        origin(out, item.origin());
      } else {
        fullOrigin(out, item.origin());
        out.writeLong(m.prevLogTermId());
      }
    } else if (message instanceof AppendEntriesReply m) {
      head(out, FrameType.APPEND_ENTRIES_REPLY, item.groupId());
      out.writeLong(m.term())
          .writeBoolean(m.accepted())
          .writeLong(m.matchIndex())
          .writeLong(m.conflictTerm())
          .writeLong(m.conflictIndex());
      origin(out, item.origin());
    } else if (message instanceof Heartbeat m) {
      heartbeat(out, item, m);
    } else if (message instanceof HeartbeatReply m) {
      head(out, FrameType.HEARTBEAT_REPLY, item.groupId());
      out.writeLong(m.term())
          .writeLong(m.sentAtNanos())
          .writeLong(m.clockNanos())
          .writeLong(m.damagedTerm());
      if (m.windowBytes() != 0 || m.promiseNanos() != 0 || m.protocolLevel() != 0) {
        out.writeInt(m.features());
        fullOrigin(out, item.origin());
        out.writeLong(m.windowBytes()).writeLong(m.promiseNanos());
        if (m.protocolLevel() != 0) {
          out.writeInt(m.protocolLevel());
        }
      } else if (m.features() != 0 || !item.origin().equals(Origin.NONE)) {
        out.writeInt(m.features());
        origin(out, item.origin());
      }
    } else if (item.hostPayload() != null) {
      out.writeByte(FrameType.HOST).writeBytes(item.hostPayload());
    } else {
      envelope(out, MessageCodec.encode(item.groupId(), item.origin(), message));
    }
    out.setInt(start, out.writerIndex() - start - Integer.BYTES + gapBytes);
  }

  /** Writes a frame without content. */
  static void writeEmpty(ByteBuf out, byte type) {
    out.writeInt(1).writeByte(type);
  }

  private static void heartbeat(ByteBuf out, Outgoing item, Heartbeat m) {
    head(out, FrameType.HEARTBEAT, item.groupId());
    out.writeLong(m.term())
        .writeLong(m.commitIndex())
        .writeLong(m.commitTerm())
        .writeLong(m.sentAtNanos())
        .writeLong(m.healIndex());
    boolean hasId = m.commitTermId() != 0 || m.safeIndex() != 0;
    boolean hasIndex = m.quiesceIndex() != 0 || hasId;
    if (m.leaseInUse() && !hasIndex) {
      origin(out, item.origin());
      return;
    }
    fullOrigin(out, item.origin());
    out.writeByte(m.leaseInUse() ? 0 : LEASE_UNUSED);
    if (hasIndex) {
      out.writeLong(m.quiesceIndex());
    }
    if (hasId) {
      out.writeLong(m.commitTermId());
    }
    if (m.safeIndex() != 0) {
      out.writeLong(m.safeIndex());
    }
  }

  /** Returns the bytes that were left out. */
  private static int append(ByteBuf out, String groupId, AppendEntries m, Gaps gaps) {
    head(out, FrameType.APPEND_ENTRIES, groupId);
    out.writeLong(m.term())
        .writeLong(m.prevLogIndex())
        .writeLong(m.prevLogTerm())
        .writeLong(m.leaderCommit())
        .writeInt(m.entries().size());
    int gapBytes = 0;
    for (LogEntry entry : m.entries()) {
      byte[] encoded = entry.encoded();
      out.writeInt(encoded.length);
      if (gaps.leave(encoded)) {
        gapBytes += encoded.length;
      } else {
        out.writeBytes(encoded);
      }
    }
    return gapBytes;
  }

  private static void origin(ByteBuf out, Origin origin) {
    if (!origin.equals(Origin.NONE)) {
      fullOrigin(out, origin);
    }
  }

  /** Writes the origin even if it is empty, because further fields follow. */
  private static void fullOrigin(ByteBuf out, Origin origin) {
    out.writeLong(origin.groupId()).writeLong(origin.incarnation());
  }

  private static void head(ByteBuf out, byte type, String groupId) {
    int length = groupId.length();
    out.writeByte(type).writeByte(length);
    // Ids are ASCII.
    for (int i = 0; i < length; i++) {
      out.writeByte(groupId.charAt(i));
    }
  }

  private static void envelope(ByteBuf out, Envelope envelope) {
    out.writeByte(FrameType.ENVELOPE);
    int bytes = envelope.getSerializedSize();
    out.ensureWritable(bytes);
    CodedOutputStream to = CodedOutputStream.newInstance(out.nioBuffer(out.writerIndex(), bytes));
    try {
      envelope.writeTo(to);
      to.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    out.writerIndex(out.writerIndex() + bytes);
  }
}
