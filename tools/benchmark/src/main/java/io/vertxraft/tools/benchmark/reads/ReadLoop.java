package io.vertxraft.tools.benchmark.reads;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** One round of one caller, which reads random rows one after another and verifies each. */
final class ReadLoop {
  /** The clock would otherwise be a large part of the fastest reads. */
  private static final int READS_PER_CLOCK = 32;

  private final int rows;
  private final long nanos;
  private final long startedAt = System.nanoTime();
  private long reads;

  ReadLoop(int rows, long millis) {
    this.rows = rows;
    this.nanos = TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Reads on the calling thread, and returns the reads per second. */
  double blocking(IntFunction<Account> read) {
    do {
      int id = randomId();
      read.apply(id).verify(id);
    } while (countAndContinue());
    return perSecond();
  }

  /** Reads on a context, waits for the end, and returns the reads per second. */
  double on(Context context, IntFunction<Future<Account>> read) {
    Promise<Double> result = Promise.promise();
    context.runOnContext(started -> next(read, result));
    return result.future().await();
  }

  private void next(IntFunction<Future<Account>> read, Promise<Double> result) {
    int id = randomId();
    read.apply(id)
        .onComplete(
            account -> {
              try {
                account.verify(id);
                if (countAndContinue()) {
                  next(read, result);
                } else {
                  result.complete(perSecond());
                }
              } catch (RuntimeException wrong) {
                result.tryFail(wrong);
              }
            },
            result::tryFail);
  }

  private int randomId() {
    return ThreadLocalRandom.current().nextInt(rows);
  }

  private boolean countAndContinue() {
    return ++reads % READS_PER_CLOCK != 0 || System.nanoTime() - startedAt < nanos;
  }

  private double perSecond() {
    return reads * 1e9 / (System.nanoTime() - startedAt);
  }
}
