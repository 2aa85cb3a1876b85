package io.vertxraft.leveldb.impl.engine;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.compression.DecompressionException;
import io.netty.handler.codec.compression.Snappy;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Reads the blocks of one table.
 *
 * <pre>
 *   table    data blocks, meta index block, index block, footer
 *   block    entries, u32 restart offsets, u32 restart count, u8 compression, u32 masked CRC32C
 *   entry    varint shared key bytes, varint other key bytes, varint value bytes, key rest, value
 *   handle   varint offset, varint size of a block without its last five bytes
 *   footer   handles of the meta index and the index, padded to 40 bytes; u64 magic number
 * </pre>
 *
 * <p>The index has one entry per data block: an upper bound of its keys, and its handle.
 */
final class TableReader implements Closeable {
  static final long MAGIC = 0xdb4775248b80fb57L;
  static final int HANDLES_BYTES = 40;
  static final int FOOTER_BYTES = HANDLES_BYTES + Long.BYTES;
  static final int UNCOMPRESSED = 0;
  private static final int SNAPPY = 1;

  /** A copy of 64 bytes takes three. */
  private static final int SNAPPY_EXPANSION_MAX = 22;

  private static final int TRAILER_BYTES = 1 + Integer.BYTES;

  private final Table table;
  private final Path file;
  private final FileChannel channel;

  TableReader(Path directory, Table table) throws IOException {
    this.table = table;
    this.file = Table.file(directory, table.number);
    try {
      this.channel = FileChannel.open(file);
    } catch (NoSuchFileException e) {
      throw new CorruptionException(file, "missing file", e);
    } catch (IOException e) {
      throw ShortageException.of(e);
    }
  }

  /** Returns the entries of the index block. */
  List<Cell> index() throws IOException {
    List<Cell> index = table.index.get();
    if (index == null) {
      ByteBuffer footer = read(table.bytes - FOOTER_BYTES, FOOTER_BYTES);
      if (footer.getLong(HANDLES_BYTES) != MAGIC) {
        throw new CorruptionException(file, "not an sstable (bad magic number)");
      }
      // The meta index lists only filters, and is not needed.
      index = block(footer, 1);
      table.index = new SoftReference<>(index);
    }
    return index;
  }

  /** Returns the cells of the data block that an index entry points to. */
  List<Cell> block(Cell indexEntry) throws IOException {
    return block(ByteBuffer.wrap(indexEntry.value), 0);
  }

  private List<Cell> block(ByteBuffer handles, int skip) throws IOException {
    try {
      for (int i = 0; i < 2 * skip; i++) {
        long unused = Decoder.varint(handles);
      }
      long offset = Decoder.varint(handles);
      int size = Decoder.varint(handles, Integer.MAX_VALUE - TRAILER_BYTES);
      ByteBuffer block = read(offset, size + TRAILER_BYTES);
      CRC32C crc = new CRC32C();
      crc.update(block.array(), 0, size + 1);
      if (block.getInt(size + 1) != Encoder.masked(crc)) {
        throw new CorruptionException(file, "block checksum mismatch at offset " + offset);
      }
      return switch (block.get(size)) {
        case UNCOMPRESSED -> decode(block.limit(size));
        case SNAPPY -> decode(uncompress(block.limit(size)));
        // The block is intact. The text is that of the native library.
        default -> throw new IOException("bad block type " + block.get(size) + ": " + file);
      };
    } catch (BufferUnderflowException e) {
      throw new CorruptionException(file, "malformed block or block handle", e);
    }
  }

  /**
   * Expands a Snappy block. Neither engine writes them, but other LevelDB programs do by default.
   *
   * @throws BufferUnderflowException if the block is malformed
   */
  static ByteBuffer uncompress(ByteBuffer block) {
    long bytesMax = Math.min(Integer.MAX_VALUE, (long) SNAPPY_EXPANSION_MAX * block.remaining());
    byte[] original = new byte[Decoder.varint(block.duplicate(), (int) bytesMax)];
    ByteBuf out = Unpooled.wrappedBuffer(original).clear();
    try {
      new Snappy().decode(Unpooled.wrappedBuffer(block.slice()), out);
    } catch (DecompressionException | IndexOutOfBoundsException | IllegalArgumentException e) {
      throw (BufferUnderflowException) new BufferUnderflowException().initCause(e);
    }
    // The decoder waits for more input instead of reporting a truncated block.
    if (out.isWritable()) {
      throw new BufferUnderflowException();
    }
    return ByteBuffer.wrap(original).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static List<Cell> decode(ByteBuffer block) {
    int countAt = block.limit() - Integer.BYTES;
    int restarts = countAt < 0 ? -1 : block.getInt(countAt);
    if (restarts < 0 || restarts > countAt / Integer.BYTES) {
      throw new BufferUnderflowException();
    }
    block.limit(countAt - restarts * Integer.BYTES);
    List<Cell> cells = new ArrayList<>();
    byte[] key = Cell.NO_BYTES;
    while (block.hasRemaining()) {
      int shared = Decoder.varint(block, key.length);
      int rest = Decoder.varint(block, block.remaining());
      byte[] value = new byte[Decoder.varint(block, block.remaining())];
      key = Arrays.copyOf(key, shared + rest);
      block.get(key, shared, rest).get(value);
      cells.add(Decoder.cell(key, value));
    }
    return cells;
  }

  private ByteBuffer read(long offset, int length) throws IOException {
    if (offset < 0 || offset > table.bytes - length) {
      throw new CorruptionException(file, "block outside the table at offset " + offset);
    }
    ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    while (bytes.hasRemaining()) {
      if (channel.read(bytes, offset + bytes.position()) < 0) {
        throw new CorruptionException(file, "truncated table");
      }
    }
    return bytes.flip();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
