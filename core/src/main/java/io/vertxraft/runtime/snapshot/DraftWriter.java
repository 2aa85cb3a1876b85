package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.runtime.calls.DrainSignal;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * The {@link SnapshotWriter} that the state machine receives. It passes all data to a {@link Sink}.
 * Confined to the state machine's context.
 */
final class DraftWriter implements SnapshotWriter {
  private static final int QUEUE_BYTES_MAX = 1024 * 1024;

  /** Receives the written data in order; may be called on any thread. */
  interface Sink {
    /** Starts a file. */
    void begin(String file);

    /**
     * Appends data to a file.
     *
     * @param done called on the node's context, with null once the data is written or with the
     *     failure
     */
    void append(String file, Buffer data, Handler<Throwable> done);

    /** Ends a file; {@code done} is called as in {@link #append}. */
    void end(String file, Handler<Throwable> done);

    /** Has a call add a whole file to the draft; {@code done} is called as in {@link #append}. */
    void add(String file, Function<SnapshotDraft, Future<Void>> call, Handler<Throwable> done);
  }

  private final long lastIndex;
  private final long lastTerm;
  private final int applicationVersion;
  private final CallbackGuard context;
  private final Sink sink;
  private final Promise<Void> givenUp = Promise.promise();
  private final Set<String> names = new TreeSet<>();
  private final List<FileStream> open = new ArrayList<>();
  private Throwable failure;

  DraftWriter(
      long lastIndex, long lastTerm, int applicationVersion, CallbackGuard context, Sink sink) {
    this.applicationVersion = applicationVersion;
    this.lastIndex = lastIndex;
    this.lastTerm = lastTerm;
    this.context = context;
    this.sink = sink;
  }

  @Override
  public long lastIndex() {
    return lastIndex;
  }

  @Override
  public long lastTerm() {
    return lastTerm;
  }

  @Override
  public int applicationVersion() {
    return applicationVersion;
  }

  @Override
  public WriteStream<Buffer> file(String name) {
    claim(name);
    FileStream stream = new FileStream(name);
    open.add(stream);
    sink.begin(name);
    return stream;
  }

  /** Adds a whole file through a call of the storage, which runs on the node's context. */
  Future<Void> add(String name, Function<SnapshotDraft, Future<Void>> call) {
    claim(name);
    Promise<Void> added = context.promise();
    sink.add(name, call, cause -> onContext(() -> added.complete(null, cause)));
    return added.future();
  }

  private void claim(String name) {
    // Some file systems are case-insensitive.
    if (!names.add(SnapshotFile.requireName(name).toLowerCase(Locale.ROOT))) {
      throw new IllegalArgumentException(
          format("the snapshot has a file '%s' already, or one that differs in case only", name));
    }
  }

  @Override
  public Future<Void> givenUp() {
    return givenUp.future();
  }

  /** Aborts the snapshot and fails its open files; may be called on any thread. */
  void giveUp(Throwable cause) {
    onContext(
        () -> {
          if (failure == null) {
            failure = cause;
            givenUp.tryFail(cause);
            List.copyOf(open).forEach(stream -> stream.failed(cause));
          }
        });
  }

  /** Runs a task on the state machine's context, or drops it if the context is closed. */
  private void onContext(Runnable task) {
    try {
      context.execute(task);
    } catch (RejectedExecutionException e) {
      givenUp.tryFail(e);
    }
  }

  private final class FileStream implements WriteStream<Buffer> {
    private final String name;
    private final DrainSignal drain = new DrainSignal(false);
    private long waiting;
    private int queueMax = QUEUE_BYTES_MAX;
    private boolean ended;
    private Handler<Throwable> exceptionHandler;

    FileStream(String name) {
      this.name = name;
    }

    @Override
    public Future<Void> write(Buffer data) {
      Objects.requireNonNull(data, "data");
      Future<Void> refused = refusal();
      if (refused != null) {
        return refused;
      }
      int bytes = data.length();
      waiting += bytes;
      if (writeQueueFull()) {
        drain.full();
      }
      Promise<Void> written = context.promise();
      sink.append(name, data, cause -> onContext(() -> written(bytes, written, cause)));
      return written.future();
    }

    private Future<Void> refusal() {
      if (failure != null) {
        return Future.failedFuture(failure);
      }
      if (ended) {
        return Future.failedFuture(
            new IllegalStateException(format("file '%s' has ended already", name)));
      }
      return null;
    }

    private void written(int bytes, Promise<Void> promise, Throwable cause) {
      waiting -= bytes;
      complete(promise, cause);
      tellWriter();
    }

    /** Wakes a waiting writer. After a failure this lets its next write report the cause. */
    private void tellWriter() {
      // After the end, a leftover drain handler would write to the completed file.
      if (!ended && (failure != null || waiting <= queueMax / 2)) {
        drain.tell();
      }
    }

    private void complete(Promise<Void> promise, Throwable cause) {
      if (cause == null) {
        promise.complete();
      } else {
        promise.fail(cause);
      }
    }

    @Override
    public Future<Void> end() {
      Future<Void> refused = refusal();
      if (refused != null) {
        return refused;
      }
      ended = true;
      open.remove(this);
      Promise<Void> complete = context.promise();
      sink.end(name, cause -> onContext(() -> complete(complete, cause)));
      return complete.future();
    }

    /** Writes and ends the file in order, without waiting for the write to complete. */
    @Override
    public Future<Void> end(Buffer data) {
      Future<Void> written = write(data);
      return written.failed() ? written : end();
    }

    /** Reports the abort once to each exception handler, including one that is set later. */
    private void failed(Throwable cause) {
      Handler<Throwable> onFailure = exceptionHandler;
      if (onFailure != null) {
        exceptionHandler = null;
        onFailure.handle(cause);
      }
      tellWriter();
    }

    @Override
    public WriteStream<Buffer> setWriteQueueMaxSize(int maxSize) {
      queueMax = maxSize;
      return this;
    }

    @Override
    public boolean writeQueueFull() {
      return failure == null && waiting > queueMax;
    }

    @Override
    public WriteStream<Buffer> drainHandler(Handler<Void> handler) {
      drain.handler(handler);
      if (handler != null && drain.isOwed()) {
        onContext(this::tellWriter);
      }
      return this;
    }

    @Override
    public WriteStream<Buffer> exceptionHandler(Handler<Throwable> handler) {
      exceptionHandler = handler;
      if (handler != null && failure != null && !ended) {
        onContext(() -> failed(failure));
      }
      return this;
    }
  }
}
