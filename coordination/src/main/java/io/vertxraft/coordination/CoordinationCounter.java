package io.vertxraft.coordination;

import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;

/** A linearizable 64-bit counter that wraps on overflow. Each call is applied at most once. */
@VertxGen
public interface CoordinationCounter {
  /** Returns the value. */
  Future<Long> get();

  /** Adds 1 and returns the new value. */
  Future<Long> incrementAndGet();

  /** Adds 1 and returns the previous value. */
  Future<Long> getAndIncrement();

  /** Subtracts 1 and returns the new value. */
  Future<Long> decrementAndGet();

  /** Adds a number and returns the new value. */
  Future<Long> addAndGet(long delta);

  /** Adds a number and returns the previous value. */
  Future<Long> getAndAdd(long delta);

  /** Sets the value if it is the expected one, and returns whether it was. */
  Future<Boolean> compareAndSet(long expected, long value);
}
