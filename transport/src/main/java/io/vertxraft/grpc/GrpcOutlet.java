package io.vertxraft.grpc;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.grpc.proto.Frame;
import io.vertxraft.peer.MessageCodec;
import io.vertxraft.peer.Outgoing;
import io.vertxraft.peer.impl.Outlet;
import io.vertxraft.peer.impl.WriteWindow;
import java.util.List;

/** Writes frames to one direction of a gRPC stream. */
final class GrpcOutlet implements Outlet {
  /**
   * The target size of a frame; a larger message gets its own. About one HTTP/2 frame, because the
   * receiver has to copy a message that spans several.
   */
  private static final int FRAME_BYTES = 16_000;

  /** Beyond this many unwritten bytes, messages stay in the bounded send queue. */
  private static final int WRITING_BYTES_MAX = 256 * 1024;

  private final WriteStream<Buffer> stream;
  private final int messageBytesMax;
  private final WriteWindow window = new WriteWindow(WRITING_BYTES_MAX);

  /**
   * Creates an outlet.
   *
   * @param messageBytesMax the largest message that the peer is known to accept
   */
  GrpcOutlet(WriteStream<Buffer> stream, int messageBytesMax) {
    this.stream = stream;
    this.messageBytesMax = messageBytesMax;
  }

  @Override
  public int messageBytesMax() {
    return messageBytesMax;
  }

  @Override
  public int batchBytes() {
    return FRAME_BYTES;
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
    Frame.Builder frame = Frame.newBuilder();
    for (Outgoing item : batch) {
      frame.addEnvelopes(MessageCodec.encode(item));
    }
    Buffer bytes = Buffer.buffer(frame.build().toByteArray());
    window.begin(bytes.length());
    stream.write(bytes).onComplete(written -> window.end(bytes.length()));
  }
}
