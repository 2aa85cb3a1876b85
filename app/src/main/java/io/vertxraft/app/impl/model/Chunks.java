package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Objects;

/** A file in memory, in chunks, so that it needs no large array and is freed as it is read. */
final class Chunks extends OutputStream {
  private static final int CHUNK_BYTES = 128 * 1024;

  private final ArrayDeque<Buffer> chunks = new ArrayDeque<>();

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] data, int offset, int length) {
    if (chunks.isEmpty() || chunks.getLast().length() + length > CHUNK_BYTES) {
      chunks.add(Buffer.buffer(chunks.isEmpty() ? length : CHUNK_BYTES));
    }
    chunks.getLast().appendBytes(data, offset, length);
  }

  /** Appends a chunk without copying it. */
  void add(Buffer chunk) {
    chunks.add(chunk);
  }

  /** Removes and returns the first chunk; null if there is none. */
  Buffer poll() {
    return chunks.poll();
  }

  /** Returns a second file that shares the chunks. */
  Chunks copy() {
    Chunks copy = new Chunks();
    chunks.forEach(copy::add);
    return copy;
  }

  /** Returns a stream that consumes the chunks. */
  InputStream drain() {
    return new InputStream() {
      private Buffer current = Buffer.buffer(0);
      private int position;

      @Override
      public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] target, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, target.length);
        while (position == current.length()) {
          if (chunks.isEmpty()) {
            return -1;
          }
          current = chunks.poll();
          position = 0;
        }
        int count = Math.min(length, current.length() - position);
        current.getBytes(position, position + count, target, offset);
        position += count;
        return count;
      }
    };
  }
}
