package io.vertxraft.impl.client;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;

/**
 * A command or batch of commands as the caller has submitted it, independent of a session.
 *
 * @param several whether the body holds {@link JoinedBuffers}
 * @param term the expected term, or 0 for any
 * @param deadline the time at which the call fails
 * @param isStreamed see {@link StreamedOptions}
 */
record Submission(boolean several, Buffer body, long term, long deadline, boolean isStreamed) {
  static Submission of(
      RaftScheduler scheduler,
      SessionOptions options,
      boolean several,
      Buffer body,
      ApplyOptions how) {
    long allowedMs = how.getTimeoutMs() == 0 ? options.getApplyTimeoutMs() : how.getTimeoutMs();
    long deadline = scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(allowedMs);
    return new Submission(
        several, body, how.getExpectedTerm(), deadline, how instanceof StreamedOptions);
  }
}
