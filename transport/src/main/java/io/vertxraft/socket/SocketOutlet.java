package io.vertxraft.socket;

import io.netty.buffer.ByteBuf;
import io.vertx.core.net.NetSocket;
import io.vertxraft.peer.Outgoing;
import io.vertxraft.peer.impl.Outlet;
import io.vertxraft.peer.impl.WriteWindow;
import java.util.List;

/** One direction of a socket: a batch is one buffer and one write, unless it is large. */
final class SocketOutlet implements Outlet {
  private static final int BATCH_BYTES = 64 * 1024;

  /** Beyond this many unwritten bytes, messages stay in the bounded send queue. */
  private static final int WRITING_BYTES_MAX = 256 * 1024;

  /** Larger batches are written in chunks, so that their progress is observable. */
  private static final int WHOLE_BYTES_MAX = 512 * 1024;

  private static final int PIECE_BYTES = 64 * 1024;

  private final NetSocket socket;
  private final int messageBytesMax;
  private final Runnable whenWritten;
  private final WriteWindow window = new WriteWindow(WRITING_BYTES_MAX);

  /**
   * Creates an outlet.
   *
   * @param messageBytesMax the largest message that the peer is known to accept
   * @param whenWritten called when a chunk of a large message has been written, which shows that
   *     the peer is reading
   */
  SocketOutlet(NetSocket socket, int messageBytesMax, Runnable whenWritten) {
    this.socket = socket;
    this.messageBytesMax = messageBytesMax;
    this.whenWritten = whenWritten;
    socket.setWriteQueueMaxSize(WRITING_BYTES_MAX);
  }

  @Override
  public int batchBytes() {
    return BATCH_BYTES;
  }

  @Override
  public int messageBytesMax() {
    return messageBytesMax;
  }

  @Override
  public boolean isFull() {
    return window.isFull();
  }

  @Override
  public void whenDrained(Runnable task) {
    window.whenDrained(task);
  }

  @Override
  public void write(List<Outgoing> batch) {
    long bytesMax = 0;
    for (Outgoing item : batch) {
      bytesMax += item.bytesMax();
    }
    if (bytesMax > WHOLE_BYTES_MAX) {
      writeInPieces(batch, Math.toIntExact(bytesMax));
      return;
    }
    ByteBuf out = buffer(socket, (int) bytesMax);
    boolean written = false;
    try {
      for (Outgoing item : batch) {
        FrameWriter.write(out, item);
      }
      written = true;
    } finally {
      if (!written) {
        out.release();
      }
    }
    int bytes = out.readableBytes();
    window.begin(bytes);
    write(socket, out, () -> window.end(bytes));
  }

  private void writeInPieces(List<Outgoing> batch, int bytesMax) {
    ByteBuf out = LargeBatch.encode(batch, bytesMax);
    int length = out.readableBytes();
    window.begin(length);
    while (out.isReadable()) {
      int bytes = Math.min(PIECE_BYTES, out.readableBytes());
      RawSockets.write(socket, out.readRetainedSlice(bytes))
          .onComplete(
              done -> {
                if (done.succeeded()) {
                  whenWritten.run();
                }
                window.end(bytes);
              });
    }
    out.release();
  }

  /** Writes a frame without content, bypassing the send queue. */
  static void writeEmpty(NetSocket socket, byte type) {
    ByteBuf out = buffer(socket, Integer.BYTES + 1);
    FrameWriter.writeEmpty(out, type);
    write(socket, out, () -> {});
  }

  /**
   * Writes a buffer and releases it. Vert.x releases written buffers, but leaks those still in its
   * queue when the connection ends. An extra reference makes it safe to release them here.
   */
  private static void write(NetSocket socket, ByteBuf out, Runnable over) {
    RawSockets.write(socket, out.retain())
        .onComplete(
            done -> {
              out.release(done.failed() ? out.refCnt() : 1);
              over.run();
            });
  }

  /** Allocates a direct buffer, which is written without a copy. */
  private static ByteBuf buffer(NetSocket socket, int bytes) {
    return RawSockets.allocator(socket).directBuffer(bytes);
  }
}
