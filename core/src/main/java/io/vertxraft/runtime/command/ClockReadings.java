package io.vertxraft.runtime.command;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertxraft.protocol.Configuration;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * How far the wall clocks of other members are ahead of the leader's. The readings hold while the
 * leader's wall clock keeps step with its monotonic clock.
 */
final class ClockReadings {
  /** The time that no quorum has reached. */
  static final long NONE = Long.MIN_VALUE;

  /** A smaller difference between two clocks is neither corrected nor taken for a jump. */
  static final long NOISE_MS = 1_000;

  /** A drift of 1,000 ppm adds up to less than four seconds in this time. */
  static final long AGE_NANOS_MAX = HOURS.toNanos(1);

  private record Reading(long aheadMs, long nanos) {}

  /**
   * The bounds of the voters' median clock, relative to the leader's. They hold whatever the clocks
   * without a reading show.
   *
   * @param lowMs the clocks of a quorum show at least this
   * @param highMs the clocks of a quorum show at most this
   */
  record Median(long lowMs, long highMs) {
    long widthMs() {
      return highMs - lowMs;
    }

    /** Returns what the leader adds to its clock to come within the bounds. */
    long correctionMs() {
      long nearestMs = Math.max(lowMs, Math.min(0, highMs));
      return Math.abs(nearestMs) <= NOISE_MS ? 0 : nearestMs;
    }
  }

  private final String self;
  private final long startWallMs;
  private final long startNanos;
  private final Map<String, Reading> readings = new TreeMap<>();

  /** Starts without readings, at the given time of the leader's two clocks. */
  ClockReadings(String self, long wallMs, long nanos) {
    this.self = self;
    this.startWallMs = wallMs;
    this.startNanos = nanos;
  }

  /** Returns whether the leader's wall clock was set, or its machine was suspended. */
  boolean hasJumped(long wallMs, long nanos) {
    return Math.abs(wallMs - startWallMs - NANOSECONDS.toMillis(nanos - startNanos)) > NOISE_MS;
  }

  /**
   * Records a member's time, which it has read between two times of the leader's clock. The delay
   * of a message never counts as a difference.
   */
  void put(String nodeId, long reportedMs, long askedMs, long answeredMs, long nanos) {
    long aheadMs = reportedMs - Math.max(askedMs, Math.min(reportedMs, answeredMs));
    readings.put(nodeId, new Reading(aheadMs, nanos));
  }

  /** Returns the bounds, or null unless a quorum has recent readings. */
  Median median(Configuration voters, long nanos) {
    Map<String, Long> ahead = new TreeMap<>(Map.of(self, 0L));
    Map<String, Long> behind = new TreeMap<>(ahead);
    readings.forEach(
        (id, reading) -> {
          if (nanos - reading.nanos() < AGE_NANOS_MAX) {
            ahead.put(id, reading.aheadMs());
            behind.put(id, -reading.aheadMs());
          }
        });
    long lowMs = reachedBy(voters, ahead);
    return lowMs == NONE ? null : new Median(lowMs, -reachedBy(voters, behind));
  }

  /** Returns the highest value that those of a quorum have reached, or {@link #NONE}. */
  static long reachedBy(Configuration voters, Map<String, Long> values) {
    long reached = reachedBy(voters.voters(), values);
    return voters.isJoint() ? Math.min(reached, reachedBy(voters.outgoing(), values)) : reached;
  }

  private static long reachedBy(Set<String> voters, Map<String, Long> values) {
    return voters.stream()
        .map(id -> values.getOrDefault(id, NONE))
        .sorted(Comparator.reverseOrder())
        .skip(voters.size() / 2)
        .findFirst()
        .orElse(NONE);
  }
}
