package io.vertxraft.tools.benchmark.app;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Keeps a fixed number of calls in flight; its deployment completes when the round has ended. */
final class Callers extends VerticleBase {
  private final IntFunction<Future<?>> call;
  private final Supplier<Future<?>> round;
  private final Promise<Void> ended = Promise.promise();
  private long startedAt;
  private int sent;
  private int inFlight;
  private volatile boolean stopping;
  private double perSecond;
  private long longestNanos;

  private Callers(int inFlight, IntFunction<Future<?>> call, Supplier<Future<?>> round) {
    this.inFlight = inFlight;
    this.call = call;
    this.round = round;
  }

  /**
   * Blocks for one round, and throws if a call fails.
   *
   * @param round starts an operation, such as a timer, whose completion ends the round
   */
  static Callers run(
      Vertx vertx, int inFlight, IntFunction<Future<?>> call, Supplier<Future<?>> round) {
    Callers callers = new Callers(inFlight, call, round);
    vertx.undeploy(vertx.deployVerticle(callers).await()).await();
    return callers;
  }

  double perSecond() {
    return perSecond;
  }

  double longestMs() {
    return longestNanos / 1e6;
  }

  @Override
  public Future<?> start() {
    startedAt = System.nanoTime();
    for (int i = inFlight; i > 0; i--) {
      next(startedAt);
    }
    return round.get().andThen(done -> stopping = true).compose(done -> ended.future());
  }

  private void next(long sentAt) {
    if (!stopping) {
      call.apply(sent++).onComplete(reply -> replied(sentAt), ended::tryFail);
    } else if (--inFlight == 0) {
      perSecond = sent * 1e9 / (sentAt - startedAt);
      ended.complete();
    }
  }

  private void replied(long sentAt) {
    long now = System.nanoTime();
    longestNanos = Math.max(longestNanos, now - sentAt);
    next(now);
  }
}
