package io.vertxraft.runtime.hosting;

import io.vertxraft.HostStatus;
import io.vertxraft.LatencyStatus;
import io.vertxraft.runtime.meters.LatencyMeter;
import java.util.concurrent.atomic.LongAdder;

/** Counts the calls that the replicas of a host answer. Thread-safe; updated once per batch. */
public final class HostTraffic {
  /** Counts nothing, for a node without a host and for the registry. */
  public static final HostTraffic NONE = new HostTraffic(null);

  private final LatencyMeter latency;
  private final LongAdder reads = new LongAdder();
  private long writes;
  private long failures;

  public HostTraffic() {
    this(new LatencyMeter());
  }

  private HostTraffic(LatencyMeter latency) {
    this.latency = latency;
  }

  /** Counts a batch of writes, of which the last one took {@code nanos}. */
  public void wrote(int count, long nanos, long now) {
    if (latency != null && count > 0) {
      synchronized (this) {
        writes += count;
        latency.add(nanos, now);
      }
    }
  }

  /** Counts a batch of reads. */
  public void read(int count) {
    if (latency != null && count > 0) {
      reads.add(count);
    }
  }

  /** Counts an attempt of a write or read that has failed. */
  public synchronized void failed() {
    failures++;
  }

  /** Returns the totals and the recent latency. */
  public synchronized HostStatus.Traffic describe(long now) {
    LatencyStatus recent = latency.describe(now);
    return recent == null
        ? new HostStatus.Traffic(writes, reads.sum(), -1, -1, failures)
        : new HostStatus.Traffic(
            writes, reads.sum(), recent.getP50Micros(), recent.getP99Micros(), failures);
  }
}
