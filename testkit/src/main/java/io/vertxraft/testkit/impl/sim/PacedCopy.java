package io.vertxraft.testkit.impl.sim;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.testkit.sim.SimRandom;

/** Writes a file in chunks, respecting back-pressure, and ends it after the last chunk. */
final class PacedCopy {
  private static final int QUEUE_BYTES_MAX = 64;

  private final Buffer content;
  private final WriteStream<Buffer> file;
  private final RaftScheduler scheduler;
  private final SimRandom random;
  private final long pauseNanosMean;
  private final Promise<Void> written = Promise.promise();
  private int at;

  PacedCopy(
      Buffer content,
      WriteStream<Buffer> file,
      RaftScheduler scheduler,
      SimRandom random,
      long pauseNanosMean) {
    this.content = content;
    this.file = file;
    this.scheduler = scheduler;
    this.random = random;
    this.pauseNanosMean = pauseNanosMean;
  }

  /** Begins; completes when the file is complete. */
  Future<Void> start() {
    file.setWriteQueueMaxSize((int) random.between(1, QUEUE_BYTES_MAX));
    file.exceptionHandler(written::tryFail);
    goOnLater();
    return written.future();
  }

  private void goOnLater() {
    scheduler.schedule(random.exponential(pauseNanosMean), this::goOn);
  }

  private void goOn() {
    while (at < content.length()) {
      if (file.writeQueueFull()) {
        file.drainHandler(drained -> goOnLater());
        return;
      }
      int to = at + 1 + (int) random.below(content.length() - at);
      Future<Void> unused = file.write(content.getBuffer(at, to));
      at = to;
    }
    file.end()
        .onComplete(
            end -> {
              if (end.succeeded()) {
                written.tryComplete();
              } else {
                written.tryFail(end.cause());
              }
            });
  }
}
