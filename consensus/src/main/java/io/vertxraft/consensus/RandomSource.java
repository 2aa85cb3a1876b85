package io.vertxraft.consensus;

/** The source of a core's random numbers. */
@FunctionalInterface
public interface RandomSource {
  /** Returns a uniformly distributed number in {@code [0, bound)}; {@code bound} is positive. */
  long next(long bound);
}
