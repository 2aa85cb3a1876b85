package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.SnapshotReader;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.calls.ReadStreamHandlers;
import io.vertxraft.runtime.calls.SerialLoop;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StoredSnapshot;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * The state machine's view of an open snapshot. Confined to the state machine's context; the
 * storage is read on the node's.
 *
 * <p>The snapshot may have become corrupt since it was verified. Every delivered byte is therefore
 * hashed, and a file's last chunk is delivered only if the hash matches. {@link #check} reads the
 * rest of each partly read file, so that all data the state machine has seen is verified. Unread
 * files are not checked.
 */
final class StoredReader implements SnapshotReader {
  private static final int PIECE_BYTES = 512 * 1024;

  private final StoredSnapshot snapshot;
  private final SnapshotManifest manifest;
  private final Map<String, SnapshotFile> byName = new HashMap<>();
  private final RaftScheduler scheduler;
  private final CallbackGuard context;
  private final Set<CheckedFile> begun = new LinkedHashSet<>();

  /** Why the reader is closed, or null; set on the node's context. */
  private Throwable closed;

  /**
   * Creates a reader.
   *
   * @param context runs the state machine's callbacks; a failed read is reported to it before the
   *     state machine sees the failure
   */
  StoredReader(StoredSnapshot snapshot, RaftScheduler scheduler, CallbackGuard context) {
    this.snapshot = snapshot;
    this.manifest = snapshot.manifest();
    this.scheduler = scheduler;
    this.context = context;
    manifest.files().forEach(file -> byName.put(file.name(), file));
  }

  /** Fails all further reads; called on the node's context. */
  void close(Throwable why) {
    closed = why;
  }

  @Override
  public long lastIndex() {
    return manifest.lastIndex();
  }

  @Override
  public long lastTerm() {
    return manifest.lastTerm();
  }

  @Override
  public long skippedIndexes() {
    return manifest.skippedIndexes();
  }

  @Override
  public List<String> files() {
    return manifest.files().stream().map(SnapshotFile::name).toList();
  }

  @Override
  public long bytes(String file) {
    return described(file).bytes();
  }

  private SnapshotFile described(String file) {
    SnapshotFile found = byName.get(file);
    if (found == null) {
      throw new IllegalArgumentException(
          format("the snapshot has no file '%s', but %s", file, files()));
    }
    return found;
  }

  @Override
  public ReadStream<Buffer> file(String name) {
    return new FileStream(begin(name)).handlers;
  }

  @Override
  public Future<Buffer> read(String name) {
    long bytes = bytes(name);
    if (bytes > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          format(
              "file '%s' has %d bytes, too many to read into one buffer: use file(name)",
              name, bytes));
    }
    Promise<Buffer> whole = context.promise();
    readToEnd(begin(name), Buffer.buffer((int) bytes), whole);
    return whole.future();
  }

  /** Takes a whole file through a call of the storage, which runs on the node's context. */
  <T> Future<T> take(String name, BiFunction<StoredSnapshot, SnapshotFile, Future<T>> call) {
    SnapshotFile file = described(name);
    Promise<T> taken = context.promise();
    scheduler.execute(
        () ->
            GuardedCalls.<T>guarded(
                    () -> closed == null ? call.apply(snapshot, file) : Future.failedFuture(closed))
                .onFailure(context::fail)
                .onComplete(done -> context.execute(() -> taken.handle(done))));
    return taken.future();
  }

  private CheckedFile begin(String name) {
    CheckedFile file = new CheckedFile(described(name), snapshot);
    begun.add(file);
    return file;
  }

  /** Reads the rest of a file, and appends it to {@code content} unless that is null. */
  private void readToEnd(CheckedFile file, Buffer content, Promise<Buffer> whole) {
    if (file.isAtEnd()) {
      context.execute(() -> whole.complete(content));
      return;
    }
    read(
        file,
        (piece, cause) -> {
          if (cause != null) {
            whole.fail(cause);
          } else {
            readToEnd(file, content == null ? null : content.appendBuffer(piece), whole);
          }
        });
  }

  /**
   * Verifies the partly read files after the state machine has finished or failed, and delivers no
   * more of their data.
   *
   * @return a future that fails if a file is corrupt or cannot be read
   */
  Future<Void> check() {
    List<CheckedFile> unproven = begun.stream().filter(CheckedFile::isUnproven).toList();
    Future<Void> checked = Future.succeededFuture();
    for (CheckedFile file : unproven) {
      CheckedFile rest = file.rest();
      checked =
          checked.compose(
              before -> {
                Promise<Buffer> end = Promise.promise();
                readToEnd(rest, null, end);
                return end.future().mapEmpty();
              });
    }
    return checked;
  }

  /** Reads the next chunk, and calls back asynchronously on the state machine's context. */
  private void read(CheckedFile file, BiConsumer<Buffer, Throwable> answer) {
    long offset = file.offset();
    scheduler.execute(
        () ->
            GuardedCalls.guarded(() -> piece(file.name(), offset))
                .onComplete(
                    done ->
                        context.execute(() -> arrived(file, done.result(), done.cause(), answer))));
  }

  private Future<Buffer> piece(String name, long offset) {
    return closed == null
        ? snapshot.read(name, offset, PIECE_BYTES, false).map(SnapshotChunk::content)
        : Future.failedFuture(closed);
  }

  private void arrived(
      CheckedFile file, Buffer piece, Throwable failure, BiConsumer<Buffer, Throwable> answer) {
    Throwable cause = failure;
    if (cause == null) {
      try {
        file.take(piece);
      } catch (RuntimeException e) {
        cause = e;
      }
    }
    if (cause != null) {
      context.fail(cause);
    }
    if (cause != null || file.isAtEnd()) {
      begun.remove(file);
    }
    answer.accept(cause == null ? piece : null, cause);
  }

  /** Streams a file in chunks. */
  private final class FileStream {
    private final CheckedFile file;
    private final SerialLoop loop = new SerialLoop(context, this::step);
    private final ReadStreamHandlers<Buffer> handlers = new ReadStreamHandlers<>(loop::request);
    private Buffer held;
    private boolean reading;
    private boolean over;

    FileStream(CheckedFile file) {
      this.file = file;
    }

    private void step() {
      handlers.tell();
      if (over || !handlers.isOpen()) {
        return;
      }
      if (held != null) {
        give();
        loop.request();
      } else if (file.isAtEnd()) {
        over = true;
        handlers.end();
      } else if (!reading) {
        reading = true;
        read(file, this::arrived);
      }
    }

    /** Delivers a chunk. If the handler throws, the stream fails so that the load does not hang. */
    private void give() {
      Handler<Buffer> taker = handlers.taker();
      if (taker == null) {
        return;
      }
      Buffer piece = held;
      held = null;
      try {
        taker.handle(piece);
      } catch (RuntimeException e) {
        context.fail(e);
        fail(e);
      }
    }

    private void arrived(Buffer piece, Throwable cause) {
      reading = false;
      if (cause == null) {
        held = piece;
        loop.request();
      } else {
        fail(cause);
      }
    }

    private void fail(Throwable cause) {
      over = true;
      handlers.fail(cause);
    }
  }
}
