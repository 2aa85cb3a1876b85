package io.vertxraft.testkit.impl.sim;

/**
 * A machine's clocks, which drift relative to virtual time and survive crashes.
 *
 * <p>The monotonic clock never goes back, and pauses while the machine is suspended. The wall clock
 * can be set to any time.
 */
public final class NodeClock {
  /** Wall-clock time at virtual time 0: a round instant, in milliseconds since the epoch. */
  public static final long WALL_START_MS = 1_800_000_000_000L;

  private final SimLoop loop;
  private double rate = 1;
  private long anchorVirtual;
  private long anchorNode;
  private long wallJumpMs;
  private long wallJumpMsMin;
  private long wallJumpMsMax;
  private long latestWallMs;
  private long stops;
  private Runnable rateListener = () -> {};

  NodeClock(SimLoop loop, long offsetNanos) {
    this.loop = loop;
    this.anchorNode = offsetNanos;
  }

  /** Returns the machine's monotonic clock in nanoseconds. */
  public long nanoTime() {
    long running = loop.nowNanos() - anchorVirtual;
    return running <= 0 ? anchorNode : anchorNode + (long) (running * rate);
  }

  /** Returns how often the monotonic clock has paused. */
  public long stops() {
    return stops;
  }

  /** Pauses the monotonic clock for {@code nanos}, as a system suspend does. */
  void stop(long nanos) {
    stops++;
    anchorNode = nanoTime();
    anchorVirtual = Math.max(anchorVirtual, loop.nowNanos() + nanos);
  }

  /** Resumes the clock immediately. */
  void goOn() {
    anchorVirtual = Math.min(anchorVirtual, loop.nowNanos());
  }

  /** Returns the machine's wall clock in milliseconds since the epoch. */
  public long wallMillis() {
    return WALL_START_MS + loop.nowNanos() / 1_000_000 + wallJumpMs;
  }

  /** Returns the latest time that the wall clock has ever shown. */
  public long latestWallMillis() {
    return Math.max(latestWallMs, wallMillis());
  }

  /** Returns what the wall clock would show now with the earliest setting that it has had. */
  public long slowestWallMillis() {
    return wallMillis() - wallJumpMs + wallJumpMsMin;
  }

  /** Returns what the wall clock would show now with the latest setting that it has had. */
  public long fastestWallMillis() {
    return wallMillis() - wallJumpMs + wallJumpMsMax;
  }

  /** Sets the listener for rate changes. */
  void onRateChange(Runnable listener) {
    this.rateListener = listener;
  }

  /**
   * Sets how fast the monotonic clock runs: 1.05 is five percent too fast. Timers that are already
   * running end when this clock shows their time.
   */
  public void setRate(double rate) {
    if (!(rate > 0.01 && rate < 100)) {
      throw new IllegalArgumentException("clock rate " + rate + " is not within 0.01..100");
    }
    if (rate == this.rate) {
      return;
    }
    anchorNode = nanoTime();
    anchorVirtual = Math.max(anchorVirtual, loop.nowNanos());
    this.rate = rate;
    rateListener.run();
  }

  /** Returns how fast the monotonic clock runs. */
  public double rate() {
    return rate;
  }

  /** Sets the wall clock forward or back. */
  public void jumpWall(long millis) {
    latestWallMs = latestWallMillis();
    wallJumpMs += millis;
    wallJumpMsMin = Math.min(wallJumpMsMin, wallJumpMs);
    wallJumpMsMax = Math.max(wallJumpMsMax, wallJumpMs);
    if (millis < 0) {
      loop.reached(WorldMark.WALL_CLOCK_SET_BACK);
    }
  }

  /** Virtual time that passes while this clock advances by {@code nodeNanos}, rounded up. */
  long toVirtual(long nodeNanos) {
    long still = Math.max(0, anchorVirtual - loop.nowNanos());
    return still + (rate == 1 ? nodeNanos : (long) Math.ceil(nodeNanos / rate) + 1);
  }
}
