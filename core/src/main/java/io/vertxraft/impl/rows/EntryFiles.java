package io.vertxraft.impl.rows;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.SnapshotWriter;
import java.util.Iterator;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes the entries of an immutable map into the numbered files of one snapshot, a slice at a
 * time. Confined to the state machine's context.
 *
 * <p>File boundaries are content-defined: they depend only on nearby keys. Snapshots of a map that
 * has changed little therefore share most files, which are not sent to a member that already has
 * them.
 *
 * @param <E> the type of an entry
 */
public final class EntryFiles<E> {
  /**
   * How entries become files.
   *
   * @param prefix the name of a file before its number
   * @param fileBytes the target size of a file; every file but the last has at least half of it,
   *     and none exceeds four times this size plus one entry
   * @param sliceBytes the bytes that one task encodes
   * @param sliceEntries the most entries that one task encodes
   */
  public record Layout(String prefix, long fileBytes, int sliceBytes, int sliceEntries) {}

  /**
   * Encodes entries.
   *
   * @param <E> the type of an entry
   */
  public interface Encoder<E> {
    /** Appends an entry, and returns a hash of its key that is the same in every process. */
    int append(E entry, Buffer slice);
  }

  /** The next bytes of a file. */
  public record Slice(Buffer bytes, boolean endsFile) {}

  private final Layout layout;
  private final Encoder<E> encoder;
  private final SnapshotWriter writer;
  private final Function<Supplier<Slice>, Future<Slice>> runner;
  private final Promise<Void> done = Promise.promise();
  private Iterator<E> entries;
  private WriteStream<Buffer> file;
  private int files;
  private long fileBytes;

  private EntryFiles(
      Layout layout,
      Iterator<E> entries,
      Encoder<E> encoder,
      SnapshotWriter writer,
      Function<Supplier<Slice>, Future<Slice>> runner) {
    this.layout = layout;
    this.entries = entries;
    this.encoder = encoder;
    this.writer = writer;
    this.runner = runner;
  }

  /**
   * Writes the entries.
   *
   * @param runner runs the encoding of one slice, and completes on the state machine's context
   * @return completes when everything is written; fails if the snapshot is aborted
   */
  public static <E> Future<Void> save(
      Layout layout,
      Iterator<E> entries,
      Encoder<E> encoder,
      SnapshotWriter writer,
      Function<Supplier<Slice>, Future<Slice>> runner) {
    EntryFiles<E> save = new EntryFiles<>(layout, entries, encoder, writer, runner);
    writer.givenUp().onFailure(save::fail);
    save.proceed();
    return save.done.future();
  }

  /** Loops instead of recursing, because in tests every step completes at once. */
  private void proceed() {
    try {
      while (!done.future().isComplete()) {
        Iterator<E> rest = entries;
        if (!rest.hasNext()) {
          done.tryComplete();
          return;
        }
        Future<Void> step = runner.apply(() -> slice(rest)).compose(this::write);
        if (!step.succeeded()) {
          step.onComplete(written -> proceed(), this::fail);
          return;
        }
      }
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  private Slice slice(Iterator<E> rest) {
    Buffer slice = Buffer.buffer();
    for (int count = 0;
        count < layout.sliceEntries() && slice.length() < layout.sliceBytes();
        count++) {
      int before = slice.length();
      int keyHash = encoder.append(rest.next(), slice);
      if (isEnd(keyHash, slice.length() - before) || !rest.hasNext()) {
        fileBytes = 0;
        return new Slice(slice, true);
      }
    }
    return new Slice(slice, false);
  }

  /** Completes when the file can take more. */
  private Future<Void> write(Slice slice) {
    if (done.future().isComplete()) {
      return done.future();
    }
    if (file == null) {
      file = writer.file(format("%s%06d", layout.prefix(), files++));
      file.exceptionHandler(this::fail);
    }
    WriteStream<Buffer> current = file;
    if (slice.endsFile()) {
      file = null;
      return current.end(slice.bytes());
    }
    current.write(slice.bytes()).onFailure(this::fail);
    return current.writeQueueFull()
        ? Future.future(drained -> current.drainHandler(drained::tryComplete))
        : Future.succeededFuture();
  }

  /** The hash of a key decides whether a file ends after it, at the target size on average. */
  private boolean isEnd(int keyHash, int entryBytes) {
    fileBytes += entryBytes;
    long chance = (long) entryBytes << 32;
    return fileBytes >= 4 * layout.fileBytes()
        || (fileBytes >= layout.fileBytes() / 2
            && Integer.toUnsignedLong(spread(keyHash)) < chance / layout.fileBytes());
  }

  /** Mixes the bits, because similar keys have similar hashes. */
  private static int spread(int hash) {
    int h = (hash ^ (hash >>> 16)) * 0x85ebca6b;
    h = (h ^ (h >>> 13)) * 0xc2b2ae35;
    return h ^ (h >>> 16);
  }

  /** Releases the map at once, although the writer may still refer to this object. */
  private void fail(Throwable cause) {
    done.tryFail(cause);
    entries = null;
  }
}
