package io.vertxraft.coordination.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.impl.state.Thrown;
import java.util.Iterator;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The snapshot file: magic (u32), format version (u16), then frames, each with its length (u32).
 * The first frame has the revision, the log time, the limits and the number of records; in version
 * 2, which a group of format version 1 writes, also the {@link Store.Epoch}. Every other frame is
 * one record, in key order, so equal states give equal bytes.
 */
final class SnapshotFormat {
  static final String FILE = "coordination";

  private static final int MAGIC = 0x56524353;
  private static final int VERSION_MAX = 1 + Capability.FORMAT_VERSION;
  private static final int PREAMBLE_BYTES = Integer.BYTES + Short.BYTES;
  private static final int CHUNK_BYTES = 256 * 1024;
  private static final int FRAME_BYTES_MAX = 2 * Protocol.VALUE_BYTES_MAX;

  private SnapshotFormat() {}

  /** Returns the file in chunks, which are encoded on demand. */
  static Iterator<Buffer> chunks(Store.Image image) {
    Out header = new Out().number(image.revision()).number(image.timeMs());
    image.limits().write(header);
    header.number(image.records().size());
    image.epoch().write(header);
    Iterator<Map.Entry<Key, Store.Stored>> records = image.records().entrySet().iterator();
    return new Iterator<>() {
      private boolean started;

      @Override
      public boolean hasNext() {
        return !started || records.hasNext();
      }

      @Override
      public Buffer next() {
        Buffer chunk = Buffer.buffer();
        if (!started) {
          started = true;
          frame(
              chunk.appendInt(MAGIC).appendUnsignedShort(1 + image.epoch().formatVersion()),
              header);
        }
        while (records.hasNext() && chunk.length() < CHUNK_BYTES) {
          Map.Entry<Key, Store.Stored> record = records.next();
          frame(chunk, Store.encode(record.getKey(), record.getValue().item()));
        }
        return chunk;
      }
    };
  }

  private static void frame(Buffer chunk, Out content) {
    chunk.appendInt(content.length()).appendBuffer(content.toBuffer());
  }

  /**
   * Writes one chunk at a time, so that commands are applied in between, and reports its length.
   */
  static Future<Void> save(Store.Image image, SnapshotWriter writer, LongConsumer progress) {
    Promise<Void> saved = Promise.promise();
    pump(chunks(image), writer.file(FILE), progress, saved);
    return saved.future();
  }

  private static void pump(
      Iterator<Buffer> chunks,
      WriteStream<Buffer> file,
      LongConsumer progress,
      Promise<Void> saved) {
    while (chunks.hasNext()) {
      Buffer chunk = chunks.next();
      progress.accept(chunk.length());
      Future<Void> written = file.write(chunk);
      if (!written.succeeded()) {
        written.onComplete(done -> pump(chunks, file, progress, saved), saved::fail);
        return;
      }
    }
    file.end().onComplete(saved);
  }

  static Future<Store> load(SnapshotReader reader) {
    Promise<Store> loaded = Promise.promise();
    Parser parser = new Parser();
    // The reader fails the load if a handler throws.
    reader
        .file(FILE)
        .exceptionHandler(loaded::tryFail)
        .endHandler(end -> loaded.tryComplete(parser.end()))
        .handler(parser::accept);
    return loaded.future();
  }

  /** Builds a store from the chunks of a file, wherever they are split. */
  static final class Parser {
    private final Store store = new Store();
    private Buffer pending = Buffer.buffer();
    private boolean started;
    private long records = -1;
    private Key last;
    private int version;

    void accept(Buffer chunk) {
      pending.appendBuffer(chunk);
      int at = 0;
      if (!started) {
        if (pending.length() < PREAMBLE_BYTES) {
          return;
        }
        checkPreamble();
        started = true;
        at = PREAMBLE_BYTES;
      }
      while (pending.length() - at >= Integer.BYTES) {
        int length = pending.getInt(at);
        if (length < 0 || length > FRAME_BYTES_MAX) {
          throw invalid("a record has length " + length);
        }
        int from = at + Integer.BYTES;
        if (pending.length() - from < length) {
          break;
        }
        at = from + length;
        read(new In(pending.slice(from, at)));
      }
      if (at > 0) {
        pending = Buffer.buffer(pending.getBytes(at, pending.length()));
      }
    }

    private void checkPreamble() {
      if (pending.getInt(0) != MAGIC) {
        throw invalid("it was not written by a coordination voter");
      }
      version = pending.getUnsignedShort(Integer.BYTES);
      if (version < 1 || version > VERSION_MAX) {
        throw new Thrown.Aborted(
            format(
                "the snapshot cannot be read: its format version is %d, expected 1 to %d; upgrade this voter",
                version, VERSION_MAX));
      }
    }

    private void read(In in) {
      if (records < 0) {
        store.revision = in.number();
        store.timeMs = in.number();
        store.limits = Limits.read(in);
        records = in.upTo(Integer.MAX_VALUE);
        if (Capability.EPOCHS.isIn(version - 1)) {
          store.epoch = new Store.Epoch(version - 1, in.number(), in.flag());
        }
      } else {
        last = shareNames(Key.read(in));
        store.put(last, Item.read(last.table(), in));
      }
      in.end();
    }

    private Key shareNames(Key key) {
      if (last == null || !last.cluster().equals(key.cluster())) {
        return key;
      }
      String name = last.name().equals(key.name()) ? last.name() : key.name();
      return new Key(last.cluster(), key.table(), name, key.sub());
    }

    Store end() {
      if (pending.length() > 0 || store.size() != records) {
        throw invalid("it is truncated");
      }
      return store;
    }

    private static IllegalArgumentException invalid(String why) {
      return new IllegalArgumentException("cannot load the coordination snapshot: " + why);
    }
  }
}
