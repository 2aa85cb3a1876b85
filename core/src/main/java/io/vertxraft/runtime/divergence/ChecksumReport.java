package io.vertxraft.runtime.divergence;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.NodeState;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaChecksum;
import io.vertxraft.ReplicaVerdict;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a status that a replica check compares. The members of every busy group exchange it
 * periodically, and a whole status in JSON would keep the JIT compiler busy for seconds.
 *
 * <p>The format is the byte 1, the state, the verdict, the number of checksums, and the fields of
 * each. Numbers are big-endian, and a text is its length in four bytes, -1 for null, and its UTF-8.
 * Later versions may only append.
 */
public final class ChecksumReport {
  private static final byte VERSION = 1;

  private ChecksumReport() {}

  /** Returns the report of a status. */
  public static byte[] encode(RaftStatus status) {
    Buffer out = Buffer.buffer().appendByte(VERSION);
    append(out, status.getState().name());
    append(out, status.getReplicaVerdict() == null ? null : status.getReplicaVerdict().name());
    out.appendInt(status.getChecksums().size());
    for (ReplicaChecksum taken : status.getChecksums()) {
      append(out, taken.getNodeId());
      out.appendLong(taken.getIndex())
          .appendInt(taken.getApplicationVersion())
          .appendLong(taken.getRepliesAfterIndex());
      append(out, taken.getReplies());
      append(out, taken.getOutcomes());
      append(out, taken.getState());
    }
    return out.getBytes();
  }

  private static void append(Buffer out, String text) {
    if (text == null) {
      out.appendInt(-1);
    } else {
      byte[] bytes = text.getBytes(UTF_8);
      out.appendInt(bytes.length).appendBytes(bytes);
    }
  }

  /** Reads a report. Throws an unchecked exception if it is malformed. */
  static RaftStatus decode(byte[] reply) {
    ByteBuffer in = ByteBuffer.wrap(reply);
    if (in.get() != VERSION) {
      throw new IllegalArgumentException("a checksum report has the unknown version " + reply[0]);
    }
    RaftStatus status = new RaftStatus().setState(NodeState.valueOf(text(in)));
    String verdict = text(in);
    List<ReplicaChecksum> checksums = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      checksums.add(
          new ReplicaChecksum()
              .setNodeId(text(in))
              .setIndex(in.getLong())
              .setApplicationVersion(in.getInt())
              .setRepliesAfterIndex(in.getLong())
              .setReplies(text(in))
              .setOutcomes(text(in))
              .setState(text(in)));
    }
    return status
        .setReplicaVerdict(verdict == null ? null : ReplicaVerdict.valueOf(verdict))
        .setChecksums(checksums);
  }

  private static String text(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0) {
      return null;
    }
    int start = in.position();
    in.position(start + length);
    return new String(in.array(), start, length, UTF_8);
  }
}
