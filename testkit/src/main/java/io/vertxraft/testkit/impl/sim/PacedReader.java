package io.vertxraft.testkit.impl.sim;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.SnapshotReader;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;

/**
 * Reads files with back-pressure: pauses at each chunk, waits, and then resumes or fetches one more
 * chunk.
 */
record PacedReader(
    SnapshotReader whole, RaftScheduler scheduler, SimRandom random, long pauseNanosMean)
    implements SnapshotReader {

  @Override
  public long lastIndex() {
    return whole.lastIndex();
  }

  @Override
  public long lastTerm() {
    return whole.lastTerm();
  }

  @Override
  public long skippedIndexes() {
    return whole.skippedIndexes();
  }

  @Override
  public List<String> files() {
    return whole.files();
  }

  @Override
  public long bytes(String file) {
    return whole.bytes(file);
  }

  @Override
  public ReadStream<Buffer> file(String name) {
    return whole.file(name);
  }

  /** Returns the content that was processed by the time the file ends. */
  @Override
  public Future<Buffer> read(String name) {
    Promise<Buffer> read = Promise.promise();
    Buffer content = Buffer.buffer();
    boolean oneByOne = random.chance(0.5);
    ReadStream<Buffer> stream = whole.file(name);
    stream.exceptionHandler(read::tryFail);
    stream.endHandler(end -> read.tryComplete(content));
    stream.handler(
        piece -> {
          stream.pause();
          scheduler.schedule(
              random.exponential(pauseNanosMean),
              () -> {
                content.appendBuffer(piece);
                stream.fetch(oneByOne ? 1 : Long.MAX_VALUE);
              });
        });
    return read.future();
  }
}
