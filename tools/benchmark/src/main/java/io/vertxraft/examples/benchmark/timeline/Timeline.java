package io.vertxraft.examples.benchmark.timeline;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.Base64;

/**
 * The times at which a sample of log entries first passed each {@link Point} in one process. The
 * processes of a machine share the monotonic clock, so their timelines can be compared. Each point
 * is recorded by one thread at a time.
 */
public final class Timeline {
  /** The system property that makes a member record its timeline. */
  public static final String PROPERTY = "raft.bench.timeline";

  /** The timeline of this process, or null if it records none. */
  public static final Timeline OF_PROCESS = Boolean.getBoolean(PROPERTY) ? new Timeline() : null;

  /** The distance between sampled indexes; a prime, so that it is unrelated to batch sizes. */
  static final int STRIDE = 31;

  /** How many of the latest samples are kept. */
  static final int SAMPLES = 16_384;

  private final long[][] nanos = new long[Point.values().length][SAMPLES];

  /** The last sample that has passed each point. */
  private final long[] last = new long[Point.values().length];

  Timeline() {}

  /** Records that the entries up to {@code index} have passed a point. */
  void passed(Point point, long index) {
    if (index / STRIDE > last[point.ordinal()]) {
      passed(point, index, System.nanoTime());
    }
  }

  void passed(Point point, long index, long atNanos) {
    int row = point.ordinal();
    while (last[row] < index / STRIDE) {
      nanos[row][(int) (++last[row] % SAMPLES)] = atNanos;
    }
  }

  /** Returns the number of the last sample that has passed a point, or 0. */
  long last(Point point) {
    return last[point.ordinal()];
  }

  /** Returns when a sample passed a point; {@link Long#MAX_VALUE} if that is unknown. */
  long nanos(Point point, long sample) {
    long age = last(point) - sample;
    return age < 0 || age >= SAMPLES
        ? Long.MAX_VALUE
        : nanos[point.ordinal()][(int) (sample % SAMPLES)];
  }

  /** Encodes the timeline as one word. The load must have stopped. */
  public String encode() {
    ByteBuffer bytes = ByteBuffer.allocate(last.length * (SAMPLES + 1) * Long.BYTES);
    LongBuffer values = bytes.asLongBuffer().put(last);
    Arrays.stream(nanos).forEach(values::put);
    return Base64.getEncoder().encodeToString(bytes.array());
  }

  /** Decodes the output of {@link #encode}. */
  public static Timeline decode(String word) {
    Timeline timeline = new Timeline();
    LongBuffer values = ByteBuffer.wrap(Base64.getDecoder().decode(word)).asLongBuffer();
    values.get(timeline.last);
    Arrays.stream(timeline.nanos).forEach(values::get);
    return timeline;
  }
}
