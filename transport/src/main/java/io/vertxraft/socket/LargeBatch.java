package io.vertxraft.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertxraft.peer.Outgoing;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.LogEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes a large batch on the heap, to avoid a direct buffer of its size. Large entries are not
 * copied: the result refers to their arrays, which never change.
 */
final class LargeBatch {
  private static final int SHARED_BYTES_MIN = 64 * 1024;

  private LargeBatch() {}

  /**
   * Returns the frames of a batch.
   *
   * @param bytesMax an upper bound of their size
   */
  static ByteBuf encode(List<Outgoing> batch, int bytesMax) {
    ByteBuf copied = Unpooled.buffer(bytesMax - sharedBytes(batch));
    List<ByteBuf> parts = new ArrayList<>();
    FrameWriter.Gaps gaps =
        entry -> {
          if (isShared(entry)) {
            parts.add(copied.readRetainedSlice(copied.readableBytes()));
            parts.add(Unpooled.wrappedBuffer(entry));
          }
          return isShared(entry);
        };
    for (Outgoing item : batch) {
      FrameWriter.write(copied, item, gaps);
    }
    parts.add(copied);
    return Unpooled.wrappedBuffer(parts.toArray(ByteBuf[]::new));
  }

  private static int sharedBytes(List<Outgoing> batch) {
    int bytes = 0;
    for (Outgoing item : batch) {
      if (item.message() instanceof AppendEntries append) {
        for (LogEntry entry : append.entries()) {
          bytes += isShared(entry.encoded()) ? entry.encodedBytes() : 0;
        }
      }
    }
    return bytes;
  }

  private static boolean isShared(byte[] entry) {
    return entry.length >= SHARED_BYTES_MIN;
  }
}
