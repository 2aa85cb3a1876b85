package io.vertxraft.impl.rows;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Reads the row files of one snapshot, in order. They hold the rows of each container of the {@link
 * RowIndex} that has no layers in turn, sorted by key.
 */
public final class RowFiles {
  /** The longest encoded value: {@value}. */
  public static final int VALUE_BYTES_MAX = 1024 * 1024;

  private static final String PREFIX = "raft-app-rows-";

  /** The names and sizes of the files. */
  public static final EntryFiles.Layout LAYOUT =
      new EntryFiles.Layout(PREFIX, 4 * 1024 * 1024, 256 * 1024, Integer.MAX_VALUE);

  private static final int HEAD_BYTES = Short.BYTES + Integer.BYTES;

  /** Receives rows. */
  public interface Sink {
    /** Takes a row, whose key is in the format of {@link KeyBytes} and whose value is JSON. */
    void row(RowIndex.Container container, byte[] key, byte[] value);
  }

  private final Iterator<RowIndex.Container> containers;
  private final Sink sink;
  private RowIndex.Container container;
  private long rowsLeft;
  private byte[] lastKey;

  /** Creates a reader that is before the first file. */
  public RowFiles(RowIndex index, Sink sink) {
    this.containers =
        index.containers().stream()
            .filter(each -> each.rows() > 0 && each.layers().isEmpty())
            .iterator();
    this.sink = sink;
  }

  /** Returns the row files among the files of a snapshot, in order. */
  public static List<String> among(Collection<String> files) {
    return files.stream()
        .filter(name -> name.startsWith(PREFIX))
        .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  /** Encodes a row; see {@link EntryFiles.Encoder}. */
  public static int append(Map.Entry<byte[], byte[]> row, Buffer slice) {
    slice
        .appendUnsignedShort(row.getKey().length)
        .appendInt(row.getValue().length)
        .appendBytes(row.getKey())
        .appendBytes(row.getValue());
    return Arrays.hashCode(row.getKey());
  }

  /**
   * Passes the rows of the next file to the sink.
   *
   * @throws IllegalArgumentException if the file is malformed
   */
  public void read(String name, byte[] file) {
    for (ByteBuffer in = ByteBuffer.wrap(file); in.hasRemaining(); ) {
      int at = in.position();
      int keyBytes = in.remaining() < HEAD_BYTES ? -1 : Short.toUnsignedInt(in.getShort());
      int valueBytes = keyBytes < 0 ? -1 : in.getInt();
      if (valueBytes < 0 || valueBytes > in.remaining() - keyBytes) {
        throw malformed(name, at, "is truncated");
      }
      byte[] key = new byte[keyBytes];
      byte[] value = new byte[valueBytes];
      in.get(key).get(value);
      if (rowsLeft == 0 && !containers.hasNext()) {
        throw malformed(name, at, "belongs to no container");
      } else if (rowsLeft == 0) {
        container = containers.next();
        rowsLeft = container.rows();
      } else if (Arrays.compareUnsigned(lastKey, key) >= 0) {
        throw malformed(name, at, "is out of order");
      }
      rowsLeft--;
      lastKey = key;
      sink.row(container, key, value);
    }
  }

  /**
   * Checks that the last file has been read.
   *
   * @throws IllegalArgumentException if the index lists more rows
   */
  public void end() {
    if (rowsLeft > 0 || containers.hasNext()) {
      throw new IllegalArgumentException(
          format(
              "the snapshot lacks rows of %s: use another snapshot or backup",
              (rowsLeft > 0 ? container : containers.next()).name()));
    }
  }

  private static IllegalArgumentException malformed(String name, int at, String problem) {
    return new IllegalArgumentException(
        format("the row at byte %d of %s %s: use another snapshot or backup", at, name, problem));
  }
}
