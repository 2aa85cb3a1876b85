package io.vertxraft.socket;

import static io.vertxraft.impl.text.Text.format;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.MultiMap;
import io.vertxraft.peer.impl.ProtocolException;

/**
 * Splits the incoming bytes of a connection into a greeting and frames. A frame that arrives in one
 * buffer is read in place, and only a fragmented one is reassembled. Confined to the connection's
 * context.
 */
final class InboundDecoder {
  private static final int LENGTH_BYTES = Integer.BYTES;

  /** Larger frames grow on the heap as they arrive, because their stated length is untrusted. */
  private static final int DIRECT_BYTES_MAX = 1024 * 1024;

  private final ByteBufAllocator allocator;
  private final int frameBytesMax;
  private final Sink sink;
  private ByteBuf part;
  private long skipBytes;
  private boolean greeted;
  private boolean over;

  /** Receives the greeting and the frames. */
  interface Sink {
    /** Receives the peer's greeting. */
    void greeted(MultiMap greeting);

    /**
     * Receives a frame.
     *
     * @param in positioned at the start of the frame; valid only during the call
     * @param length the length of the frame, at least 1
     */
    void frame(ByteBuf in, int length);

    /** Reports a frame that is skipped because it exceeds the size limit. */
    void tooLarge();

    /** Reports a framing error, after which nothing more is read. */
    void broken(String why);
  }

  InboundDecoder(ByteBufAllocator allocator, int frameBytesMax, Sink sink) {
    this.allocator = allocator;
    this.frameBytesMax = frameBytesMax;
    this.sink = sink;
  }

  /** Decodes a received buffer, and releases it. */
  void read(Object arrived) {
    ByteBuf in = (ByteBuf) arrived;
    try {
      while (!over && in.isReadable()) {
        step(in);
      }
    } catch (ProtocolException e) {
      close();
      sink.broken(e.getMessage());
    } finally {
      in.release();
    }
  }

  /** Reads nothing more. */
  void close() {
    over = true;
    if (part != null) {
      part.release();
      part = null;
    }
  }

  private void step(ByteBuf in) {
    if (skipBytes > 0) {
      int skipped = (int) Math.min(skipBytes, in.readableBytes());
      in.skipBytes(skipped);
      skipBytes -= skipped;
    } else if (part != null) {
      complete(in);
    } else {
      int length = pieceLength(in);
      if (length > 0 && length <= in.readableBytes()) {
        int end = in.readerIndex() + length;
        piece(in, length);
        in.readerIndex(end);
      } else if (skipBytes == 0) {
        int bytes = Math.min(length, DIRECT_BYTES_MAX);
        part = allocator.directBuffer(Math.max(bytes, Greeting.HEADER_BYTES));
        part.writeBytes(in);
      }
    }
  }

  /** Continues to reassemble a fragmented greeting or frame. */
  private void complete(ByteBuf in) {
    int length = pieceLength(part);
    if (length < 0) {
      part.writeByte(in.readByte());
      // If the frame turns out to be too large, its buffered bytes count as skipped.
      length = pieceLength(part);
    }
    if (skipBytes > 0) {
      skipBytes -= part.readableBytes();
      part.release();
      part = null;
    } else if (length > 0) {
      int bytes = Math.min(in.readableBytes(), length - part.readableBytes());
      if (part.writableBytes() < bytes) {
        grow(length, bytes);
      }
      part.writeBytes(in, bytes);
      if (part.readableBytes() == length) {
        ByteBuf whole = part;
        part = null;
        try {
          piece(whole, length);
        } finally {
          whole.release();
        }
      }
    }
  }

  /** Extends a large frame by a further array, so that the bytes so far are not copied again. */
  private void grow(int length, int bytes) {
    int capacity = (int) Math.min(length, 2L * (part.readableBytes() + bytes));
    if (capacity > DIRECT_BYTES_MAX && !(part instanceof CompositeByteBuf)) {
      part = Unpooled.compositeBuffer(Integer.MAX_VALUE).addComponent(true, part);
    }
    part.capacity(capacity);
  }

  /**
   * Returns the size of the next greeting or frame, and starts skipping it if it is too large.
   *
   * @return -1 if more bytes are needed, or if it is skipped
   */
  private int pieceLength(ByteBuf in) {
    if (!greeted) {
      return Greeting.length(in);
    }
    if (in.readableBytes() < LENGTH_BYTES) {
      return -1;
    }
    int length = in.getInt(in.readerIndex());
    if (length < 1) {
      throw new ProtocolException(
          format("it sent a frame of %s bytes", Integer.toUnsignedString(length)));
    }
    if (length > frameBytesMax) {
      skipBytes = (long) LENGTH_BYTES + length;
      sink.tooLarge();
      return -1;
    }
    return LENGTH_BYTES + length;
  }

  private void piece(ByteBuf in, int length) {
    if (greeted) {
      in.skipBytes(LENGTH_BYTES);
      sink.frame(in, length - LENGTH_BYTES);
    } else {
      greeted = true;
      sink.greeted(Greeting.decode(in, length));
    }
  }
}
