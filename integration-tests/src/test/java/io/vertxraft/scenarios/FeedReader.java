package io.vertxraft.scenarios;

import io.vertx.core.streams.ReadStream;

/** Reads a stream and records how it ends. */
public final class FeedReader {
  public final ReadStream<?> stream;
  public int items;
  public Throwable failure;
  public boolean ended;

  public FeedReader(ReadStream<?> stream) {
    this.stream = stream;
    stream.exceptionHandler(cause -> failure = cause);
    stream.endHandler(done -> ended = true);
    stream.handler(item -> items++);
  }

  /** Reads one item and pauses. */
  public static FeedReader pausing(ReadStream<?> stream) {
    return new FeedReader(stream.pause().fetch(1));
  }

  public boolean hasFailed() {
    return failure != null;
  }
}
