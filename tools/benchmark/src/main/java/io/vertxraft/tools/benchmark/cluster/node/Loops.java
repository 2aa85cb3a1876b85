package io.vertxraft.tools.benchmark.cluster.node;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Closed loops on the current context. A loop fails with its first failed step. */
final class Loops {
  private Loops() {}

  /** Starts {@code count} tasks at once, and waits for all of them. */
  static Future<Void> all(int count, IntFunction<Future<?>> task) {
    return Future.join(IntStream.range(0, count).mapToObj(task).toList()).mapEmpty();
  }

  /** Runs numbered steps one after another for a time, at least once. */
  static Future<Void> repeat(long durationMs, IntFunction<Future<?>> step) {
    Promise<Void> done = Promise.promise();
    next(0, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs), step, done);
    return done.future();
  }

  private static void next(int number, long end, IntFunction<Future<?>> step, Promise<Void> done) {
    Future<?> running = step.apply(number);
    boolean immediate = running.isComplete();
    running.onComplete(
        result -> {
          if (System.nanoTime() - end >= 0) {
            done.complete();
          } else if (immediate) {
            // Keeps the stack flat.
            Vertx.currentContext().runOnContext(ignored -> next(number + 1, end, step, done));
          } else {
            next(number + 1, end, step, done);
          }
        },
        done::fail);
  }
}
