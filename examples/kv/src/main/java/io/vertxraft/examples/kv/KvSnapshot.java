package io.vertxraft.examples.kv;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.impl.rows.EntryFiles;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Saves and loads snapshots. Format version 1, big-endian:
 *
 * <pre>
 * head:            8 bytes "raft-kv\n", u32 version, u64 number of entries, u64 bytes as counted
 * entries-000000, entries-000001 and so on, in the order of the keys:
 *                  any number of times (u16 n, n bytes of key, u64 index, u64 term,
 *                                       u32 m, m bytes of value)
 * </pre>
 *
 * <p>{@link EntryFiles} chooses where a file ends.
 */
final class KvSnapshot {
  /** The version written. */
  static final int VERSION = 1;

  static final String HEAD_FILE = "head";
  private static final String ENTRIES_PREFIX = "entries-";

  /** The target size of an entries file. */
  private static final long FILE_BYTES = 16L * 1024 * 1024;

  /** Bytes written per event-loop turn, which takes tens of microseconds. */
  private static final int SLICE_BYTES = 64 * 1024;

  private static final int SLICE_ENTRIES = 512;

  private final EntryFiles.Layout layout;

  KvSnapshot() {
    this(FILE_BYTES);
  }

  /** Creates a format with another target size of an entries file. */
  KvSnapshot(long fileBytes) {
    this.layout = new EntryFiles.Layout(ENTRIES_PREFIX, fileBytes, SLICE_BYTES, SLICE_ENTRIES);
  }

  /**
   * Writes a state in slices, yielding the event loop between them.
   *
   * @param progress receives the length of each slice
   * @return completes when everything is written; fails if the snapshot is aborted
   */
  Future<Void> save(KvState state, SnapshotWriter writer, LongConsumer progress) {
    Context context = Vertx.currentContext();
    return writer
        .write(HEAD_FILE, new KvSnapshotHead(state.entries().size(), state.bytes()).encode())
        .compose(
            written ->
                EntryFiles.save(
                    layout,
                    state.entries().entrySet().iterator(),
                    KvSnapshot::append,
                    writer,
                    slice ->
                        Future.<Void>future(turn -> context.runOnContext(turn::complete))
                            .map(now -> slice.get())
                            .onSuccess(encoded -> progress.accept(encoded.bytes().length()))));
  }

  private static int append(Map.Entry<KvKey, KvState.Entry> row, Buffer slice) {
    KvKey key = row.getKey();
    KvState.Entry entry = row.getValue();
    slice
        .appendUnsignedShort(key.bytes())
        .appendBytes(key.utf8())
        .appendLong(entry.index())
        .appendLong(entry.term())
        .appendInt(entry.length());
    entry.appendTo(slice);
    return key.hashCode();
  }

  /**
   * Reads a snapshot that {@link #save} wrote.
   *
   * @return the state; fails with the file and offset if the snapshot is malformed
   */
  Future<KvState> load(SnapshotReader reader) {
    return new KvSnapshotLoad(reader).start();
  }
}
