package io.vertxraft.impl.layers;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Varints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes one {@link Layer}. The bytes depend only on the changes and the {@link LayerSizes}. */
public final class LayerWriter {
  /** What a change takes beside its key and value, if the key is short. */
  static final int OVERHEAD_BYTES = 1 + Block.SLOT_BYTES;

  private final StateFiles.Output out;
  private final int blockBytes;

  /** Null if the layer has no filter. */
  private final Lookup lookup;

  private final Buffer rows = Buffer.buffer();
  private final Buffer lowKeys = Buffer.buffer();
  private final ByteBuffer directory;
  private ByteBuffer block;
  private long[] hashes = new long[0];
  private int hashCount;
  private int offset;
  private int weight;
  private int weightBeforeBlock;
  private byte[] lastKey;

  private LayerWriter(StateFiles.Output out, int blockBytes, Lookup lookup) {
    this.out = out;
    this.blockBytes = blockBytes;
    this.lookup = lookup;
    this.block = ByteBuffer.allocate(blockBytes);
    this.directory = ByteBuffer.allocate(blockBytes);
  }

  /** Writes all changes, in layers of about a segment's size without filters. */
  public static List<Layer> writeAll(LayerStore store, ChangeCursor changes) throws IOException {
    List<Layer> layers = new ArrayList<>();
    try {
      while (skipCancelled(changes)) {
        layers.add(write(store, changes, store.sizes().segmentBytes(), null));
      }
      return layers;
    } catch (IOException | RuntimeException | Error e) {
      Layer.release(layers);
      throw e;
    }
  }

  /** Passes the removals of entries that the same changes add; returns whether more follow. */
  static boolean skipCancelled(ChangeCursor changes) {
    while (changes.key() != null && changes.isRemoval() && changes.weight() == 0) {
      changes.next();
    }
    return changes.key() != null;
  }

  /**
   * Writes the next changes, of which there must be one, until the file has about so many bytes.
   *
   * @param lookup what the filter holds; null for no filter
   */
  static Layer write(LayerStore store, ChangeCursor changes, long bytesMax, Lookup lookup)
      throws IOException {
    try (StateFiles.Output out = store.files().create()) {
      LayerWriter writer = new LayerWriter(out, store.sizes().blockBytes(), lookup);
      while (writer.offset < bytesMax && skipCancelled(changes)) {
        writer.add(changes.key(), changes.value(), changes.weight());
        changes.next();
      }
      writer.end();
      return new Layer(store, out.finish(), writer.weight);
    }
  }

  private void add(byte[] key, byte[] value, int change) throws IOException {
    int bytes = Varints.BYTES_MAX + key.length + value.length + Block.SLOT_BYTES;
    if (block.position() + directory.position() + bytes + Block.TRAILER_BYTES > blockBytes) {
      endBlock();
      if (bytes + Block.TRAILER_BYTES > block.capacity()) {
        block = ByteBuffer.allocate(bytes + Block.TRAILER_BYTES);
      }
    }
    if (block.position() == 0) {
      weightBeforeBlock = weight;
      addRow();
      lowKeys.appendBytes(lastKey == null ? new byte[0] : separator(lastKey, key));
    }
    weight += change;
    directory.putShort((short) block.position()).putShort((short) (weight - weightBeforeBlock));
    block.position(Varints.put(block.array(), block.position(), key.length)).put(key).put(value);
    lastKey = key;
    if (lookup != null) {
      hashes = hashCount < hashes.length ? hashes : Arrays.copyOf(hashes, 2 * hashCount + 64);
      hashes[hashCount++] = lookup.hash(key, value);
    }
  }

  /** Returns the shortest start of a key that is above a lower one. */
  private static byte[] separator(byte[] lower, byte[] key) {
    return Arrays.copyOf(key, Arrays.mismatch(lower, key) + 1);
  }

  private void addRow() {
    rows.appendInt(offset).appendInt(weight).appendInt(lowKeys.length());
  }

  private void endBlock() throws IOException {
    if (block.position() > 0) {
      short count = (short) (directory.position() / Block.SLOT_BYTES);
      writePart(block.put(directory.flip()).putShort(count));
      block.clear();
      directory.clear();
    }
  }

  /** Takes a buffer that has room for the checksum. */
  private void writePart(ByteBuffer part) throws IOException {
    part.putInt(Layer.checksum(part.array(), part.position(), offset));
    out.write(part.array(), 0, part.position());
    offset = Math.addExact(offset, part.position());
  }

  private void writePart(byte[] part) throws IOException {
    writePart(ByteBuffer.allocate(part.length + Layer.CHECKSUM_BYTES).put(part));
  }

  private void end() throws IOException {
    endBlock();
    int blocks = rows.length() / Head.ROW_BYTES;
    List<byte[]> pages = lookup == null ? List.of() : Filter.pagesOf(hashes, hashCount, blockBytes);
    for (byte[] page : pages) {
      addRow();
      writePart(page);
    }
    addRow();
    Buffer head = Buffer.buffer().appendInt(blocks).appendInt(pages.size());
    writePart(head.appendBuffer(rows).appendBuffer(lowKeys).appendInt(offset).getBytes());
  }
}
