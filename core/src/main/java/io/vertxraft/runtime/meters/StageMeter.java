package io.vertxraft.runtime.meters;

import io.vertxraft.RaftStage;
import io.vertxraft.StageStatus;
import java.util.concurrent.TimeUnit;

/**
 * Measures the batches of a pipeline stage, at a small constant cost per batch. Confined to the
 * node's context.
 */
public final class StageMeter {
  /** Is notified when a stage becomes slow or recovers; see {@link SlowdownDetector.Listener}. */
  public interface PaceListener {
    void slow(RaftStage stage, long sinceNanos, long nanos, long usualNanos);

    void normal(RaftStage stage, long sinceNanos, long untilNanos, long nanos, long usualNanos);
  }

  private final RaftStage stage;
  private long batches;
  private long entries;
  private int lastBatch;
  private final LatencyMeter latency = new LatencyMeter();
  private final SlowdownDetector pace = new SlowdownDetector();

  public StageMeter(RaftStage stage) {
    this.stage = stage;
  }

  /** Counts a batch of {@code size} entries. */
  public void batch(int size) {
    batches++;
    entries += size;
    lastBatch = size;
  }

  /** Records the time that a batch has spent in the stage. */
  public void left(long nanos, long now) {
    latency.add(nanos, now);
    pace.add(nanos);
  }

  /**
   * Checks whether the stage has become slow; call about once a second.
   *
   * @param oldestNanos the age of the oldest batch in the stage, or 0 if there is none
   */
  public void look(long oldestNanos, long now, PaceListener listener) {
    pace.look(
        oldestNanos,
        now,
        new SlowdownDetector.Listener() {
          @Override
          public void slow(long sinceNanos, long nanos, long usualNanos) {
            listener.slow(stage, sinceNanos, nanos, usualNanos);
          }

          @Override
          public void normal(long sinceNanos, long untilNanos, long nanos, long usualNanos) {
            listener.normal(stage, sinceNanos, untilNanos, nanos, usualNanos);
          }
        });
  }

  /**
   * Returns the stage's status.
   *
   * @param oldestNanos the age of the oldest batch in the stage, or 0 if there is none
   */
  public StageStatus describe(long depth, long depthBytes, long oldestNanos, long now) {
    return new StageStatus()
        .setStage(stage)
        .setDepth(depth)
        .setDepthBytes(depthBytes)
        .setOldestMs(TimeUnit.NANOSECONDS.toMillis(oldestNanos))
        .setBatches(batches)
        .setEntries(entries)
        .setLastBatch(lastBatch)
        .setLatency(latency.describe(now))
        .setUsualMicros(TimeUnit.NANOSECONDS.toMicros(pace.usualNanos()))
        .setMeanMicros(TimeUnit.NANOSECONDS.toMicros(pace.presentNanos()))
        .setSlowMs(TimeUnit.NANOSECONDS.toMillis(pace.slowNanos(now)));
  }
}
