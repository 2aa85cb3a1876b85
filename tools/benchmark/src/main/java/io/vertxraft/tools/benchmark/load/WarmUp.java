package io.vertxraft.tools.benchmark.load;

/** Loads a cluster until its JIT compilers have nearly finished. */
public final class WarmUp {
  /** The compilers' share of the CPU time below which a cluster is warm. */
  public static final int COMPILER_PERCENT_MAX = 5;

  /** The help text of the option that limits the warm-up. */
  public static final String HELP =
      "The longest load before measuring; it ends when the JIT compilers use less than "
          + COMPILER_PERCENT_MAX
          + " percent of the CPU time (${DEFAULT-VALUE}).";

  private static final int SLICE_SECONDS = 5;

  /** A stretch of load. */
  public interface Slice {
    /** Runs the load, and returns the compilers' share of the CPU time in percent. */
    double run(int seconds) throws InterruptedException;
  }

  private WarmUp() {}

  /** Runs slices until the cluster is warm or the limit is reached, and returns their seconds. */
  public static int run(int secondsMax, Slice slice) throws InterruptedException {
    int done = 0;
    while (done < secondsMax) {
      int seconds = Math.min(SLICE_SECONDS, secondsMax - done);
      done += seconds;
      if (slice.run(seconds) < COMPILER_PERCENT_MAX) {
        break;
      }
    }
    return done;
  }
}
