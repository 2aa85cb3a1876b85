package io.vertxraft.impl.backup;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;

/** Reads a stream of bytes on request, one request at a time. Thread-safe. */
public final class ChunkReader {
  private final ReadStream<Buffer> stream;
  private Buffer pending = Buffer.buffer();
  private int position;
  private boolean hasEnded;
  private Throwable failure;
  private Promise<Buffer> request;
  private int wanted;

  /** Pauses the stream, and replaces its handlers. */
  public ChunkReader(ReadStream<Buffer> stream) {
    this.stream = stream;
    stream.pause();
    stream.exceptionHandler(cause -> change(() -> failure = cause));
    stream.endHandler(end -> change(() -> hasEnded = true));
    stream.handler(data -> change(() -> append(data)));
  }

  /** Reads bytes that have arrived already. */
  public ChunkReader(Buffer whole) {
    this.stream = null;
    this.pending = whole;
    this.hasEnded = true;
  }

  private void append(Buffer data) {
    if (position > 0) {
      pending = Buffer.buffer().appendBuffer(pending, position, pending.length() - position);
      position = 0;
    }
    pending.appendBuffer(data);
  }

  /** Returns the next {@code length} bytes, or fewer at the end of the stream. */
  public Future<Buffer> next(int length) {
    Promise<Buffer> next = Promise.promise();
    change(
        () -> {
          request = next;
          wanted = length;
        });
    return next.future();
  }

  private void change(Runnable update) {
    Runnable effect;
    synchronized (this) {
      update.run();
      effect = request == null ? () -> {} : serve(request);
    }
    effect.run();
  }

  private Runnable serve(Promise<Buffer> waiting) {
    Throwable cause = failure;
    int end = Math.min(pending.length(), position + wanted);
    if (cause == null && !hasEnded && end - position < wanted) {
      return () -> stream.fetch(1);
    }
    Buffer chunk = pending.getBuffer(position, end);
    position = end;
    request = null;
    return () -> waiting.complete(cause == null ? chunk : null, cause);
  }
}
