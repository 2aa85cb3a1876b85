package io.vertxraft.app.testkit.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A snapshot in memory, whose operations complete at once. */
public final class MemorySnapshot {
  private final Map<String, Buffer> files = new LinkedHashMap<>();
  private final long index;
  private final int version;

  public MemorySnapshot(long index, int version) {
    this.index = index;
    this.version = version;
  }

  public SnapshotWriter writer() {
    return new SnapshotWriter() {
      @Override
      public long lastIndex() {
        return index;
      }

      @Override
      public long lastTerm() {
        return 1;
      }

      @Override
      public int applicationVersion() {
        return version;
      }

      @Override
      public WriteStream<Buffer> file(String name) {
        return new Sink(files.computeIfAbsent(name, absent -> Buffer.buffer()));
      }

      @Override
      public Future<Void> givenUp() {
        return Promise.<Void>promise().future();
      }
    };
  }

  public SnapshotReader reader() {
    return new SnapshotReader() {
      @Override
      public long lastIndex() {
        return index;
      }

      @Override
      public long lastTerm() {
        return 1;
      }

      @Override
      public List<String> files() {
        return List.copyOf(files.keySet());
      }

      @Override
      public long bytes(String name) {
        return content(name).length();
      }

      @Override
      public ReadStream<Buffer> file(String name) {
        return new Source(content(name));
      }

      @Override
      public Future<Buffer> read(String name) {
        return Future.succeededFuture(content(name));
      }
    };
  }

  private Buffer content(String name) {
    if (!files.containsKey(name)) {
      throw new IllegalArgumentException(
          format("the snapshot has no file '%s', only %s", name, files.keySet()));
    }
    return files.get(name).copy();
  }

  private record Sink(Buffer content) implements WriteStream<Buffer> {
    @Override
    public Future<Void> write(Buffer data) {
      content.appendBuffer(data);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> end() {
      return Future.succeededFuture();
    }

    @Override
    public boolean writeQueueFull() {
      return false;
    }

    @Override
    public WriteStream<Buffer> setWriteQueueMaxSize(int bytes) {
      return this;
    }

    @Override
    public WriteStream<Buffer> exceptionHandler(Handler<Throwable> handler) {
      return this;
    }

    @Override
    public WriteStream<Buffer> drainHandler(Handler<Void> handler) {
      return this;
    }
  }

  /** Emits the content as one chunk, and then the end. */
  private static final class Source implements ReadStream<Buffer> {
    private Buffer content;
    private Handler<Buffer> handler;
    private Handler<Void> endHandler;
    private boolean paused;

    Source(Buffer content) {
      this.content = content;
    }

    private ReadStream<Buffer> emit() {
      if (!paused && handler != null && content != null) {
        Buffer chunk = content;
        content = null;
        handler.handle(chunk);
      }
      if (content == null && endHandler != null) {
        Handler<Void> once = endHandler;
        endHandler = null;
        once.handle(null);
      }
      return this;
    }

    @Override
    public ReadStream<Buffer> handler(Handler<Buffer> newHandler) {
      handler = newHandler;
      return emit();
    }

    @Override
    public ReadStream<Buffer> endHandler(Handler<Void> newHandler) {
      endHandler = newHandler;
      return emit();
    }

    @Override
    public ReadStream<Buffer> pause() {
      paused = true;
      return this;
    }

    @Override
    public ReadStream<Buffer> resume() {
      return fetch(1);
    }

    @Override
    public ReadStream<Buffer> fetch(long amount) {
      paused = paused && amount == 0;
      return emit();
    }

    @Override
    public ReadStream<Buffer> exceptionHandler(Handler<Throwable> newHandler) {
      return this;
    }
  }
}
