package io.vertxraft.tools.benchmark.cluster.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Lock;
import java.util.function.Supplier;

/** Loads on the locks of {@code SharedData}. Confined to one context. */
final class LockLoads {
  private static final long TIMEOUT_MS = 60_000;

  /** Enough names that a manager which partitions its locks has some on each node. */
  private static final int NAMES_MIN = 30;

  /** A release returns nothing, so only the next acquisition of the same lock waits for it. */
  private static final int ACQUISITIONS_PER_NAME = 16;

  private static final int QUEUED_LOCK = Holders.LOCKS_MAX - 1;
  private static final int CONTENDED_LOCKS = 4;

  /** The grants of one load, and how many of them went to a second holder. */
  private static final class Grants {
    long count;
    long duplicates;

    @Override
    public String toString() {
      return count + " " + duplicates;
    }
  }

  private final Vertx vertx;
  private final String nodeName;
  private final Holders holders;
  private Lock held;

  LockLoads(Vertx vertx, String nodeName, Holders holders) {
    this.vertx = vertx;
    this.nodeName = nodeName;
    this.holders = holders;
  }

  /** Acquires and releases uncontended locks; returns the count and the elapsed nanoseconds. */
  Future<String> cycle(int concurrency, long durationMs) {
    int namesEach = (NAMES_MIN + concurrency - 1) / concurrency;
    Grants grants = new Grants();
    long start = System.nanoTime();
    return Loops.all(
            concurrency,
            loop ->
                Loops.repeat(
                    durationMs,
                    step -> {
                      int name = loop * namesEach + step / ACQUISITIONS_PER_NAME % namesEach;
                      return acquire(nodeName + "-" + name)
                          .map(
                              lock -> {
                                lock.release();
                                return ++grants.count;
                              });
                    }))
        .map(done -> grants.count + " " + (System.nanoTime() - start));
  }

  /** Competes with the other nodes for a few locks, and holds each for a millisecond. */
  Future<?> contend(int concurrency, long durationMs) {
    Grants grants = new Grants();
    return Loops.all(
            concurrency,
            loop ->
                Loops.repeat(
                    durationMs,
                    step -> checked((loop + step) % CONTENDED_LOCKS, grants, () -> vertx.timer(1))))
        .map(grants);
  }

  /** Takes the lock for which {@link #queue} waits. */
  Future<?> hold() {
    return acquire(sharedName(QUEUED_LOCK))
        .map(
            lock -> {
              held = lock;
              return holders.enter(QUEUED_LOCK);
            });
  }

  Future<?> release() {
    holders.leave(QUEUED_LOCK);
    held.release();
    return Future.succeededFuture();
  }

  /** Waits for one lock many times at once; each waiter releases it immediately. */
  Future<?> queue(int waiters) {
    Grants grants = new Grants();
    return Loops.all(waiters, waiter -> checked(QUEUED_LOCK, grants, Future::succeededFuture))
        .map(grants);
  }

  private Future<?> checked(int number, Grants grants, Supplier<Future<?>> work) {
    return acquire(sharedName(number))
        .compose(
            lock -> {
              grants.count++;
              grants.duplicates += holders.enter(number) ? 0 : 1;
              return work.get()
                  .andThen(
                      done -> {
                        holders.leave(number);
                        lock.release();
                      });
            });
  }

  private static String sharedName(int number) {
    return "shared-" + number;
  }

  private Future<Lock> acquire(String name) {
    return vertx.sharedData().getLockWithTimeout(name, TIMEOUT_MS);
  }
}
