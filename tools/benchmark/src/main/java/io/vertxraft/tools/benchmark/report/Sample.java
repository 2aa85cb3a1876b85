package io.vertxraft.tools.benchmark.report;

import io.vertxraft.tools.benchmark.member.Cluster.Measured;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * One library's result in one round of one scenario.
 *
 * @param library its key
 * @param perSecond operations acknowledged per second
 * @param cpuMicros the CPU time of all processes per operation, without the JIT compilers
 * @param compilerPercent the JIT compilers' share of all CPU time
 * @param leaderAllocatedBytes the allocation in the leader's process per operation
 * @param leaderHeapBytes the heap in use at the end, including garbage
 * @param failure the first failure's message, or the empty string
 * @param eachSecond the operations acknowledged per second, for each whole second in order
 * @param leaderSnapshots the snapshots that the leader wrote
 */
public record Sample(
    String library,
    Scenario scenario,
    int round,
    double perSecond,
    long acknowledged,
    long failed,
    double p50Micros,
    double p90Micros,
    double p99Micros,
    double p999Micros,
    double maxMicros,
    double cpuMicros,
    double compilerPercent,
    double leaderAllocatedBytes,
    long leaderHeapBytes,
    String failure,
    List<Long> eachSecond,
    long leaderSnapshots) {
  /** Creates a sample from a cluster's measurement. */
  public static Sample of(String library, Scenario scenario, int round, Measured measured) {
    Histogram latency = measured.load().latencyMicros();
    double operations = Math.max(1, measured.load().acknowledged());
    return new Sample(
        library,
        scenario,
        round,
        measured.load().perSecond(),
        measured.load().acknowledged(),
        measured.load().failed(),
        latency.getValueAtPercentile(50),
        latency.getValueAtPercentile(90),
        latency.getValueAtPercentile(99),
        latency.getValueAtPercentile(99.9),
        latency.getMaxValue(),
        (measured.cpuNanos() - measured.compilerNanos()) / 1e3 / operations,
        measured.compilerPercent(),
        measured.leaderAllocatedBytes() / operations,
        measured.leaderHeapBytes(),
        measured.load().firstFailure(),
        measured.load().eachSecond(),
        measured.leaderSnapshots());
  }

  /** Returns the lowest rate of a whole second; NaN if the measurement was shorter. */
  public double worstSecond() {
    return eachSecond.stream().mapToDouble(Long::doubleValue).min().orElse(Double.NaN);
  }
}
