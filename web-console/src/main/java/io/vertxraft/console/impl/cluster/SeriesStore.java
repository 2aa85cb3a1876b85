package io.vertxraft.console.impl.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Time series of the last 24 hours in fixed memory, about 18 KB each. Every bucket keeps the
 * minimum, mean and maximum of its samples, so spikes survive downsampling. Not thread-safe.
 */
public final class SeriesStore {
  /**
   * Enough for 15 members or 32 hosts. The series that was updated longest ago makes way for a new
   * one.
   */
  static final int SERIES_MAX = 300;

  /** A period and its resolution. */
  public enum Range {
    MINUTES("5m", 2_000, 150),
    HOUR("1h", 15_000, 240),
    DAY("24h", 240_000, 360);

    private final String label;
    private final long stepMs;
    private final int buckets;

    Range(String label, long stepMs, int buckets) {
      this.label = label;
      this.stepMs = stepMs;
      this.buckets = buckets;
    }

    public static Optional<Range> of(String label) {
      return Arrays.stream(values()).filter(range -> range.label.equals(label)).findFirst();
    }
  }

  private record Key(String name, String nodeId) {}

  /** A ring of buckets. Each slot knows its bucket number, so gaps and clock jumps leave holes. */
  private static final class Ring {
    private final long[] bucket;
    private final int[] count;
    private final float[] min;
    private final float[] mean;
    private final float[] max;

    Ring(int size) {
      bucket = new long[size];
      count = new int[size];
      min = new float[size];
      mean = new float[size];
      max = new float[size];
    }

    void add(long number, float value) {
      int slot = Math.floorMod(number, bucket.length);
      if (!has(number)) {
        bucket[slot] = number;
        count[slot] = 0;
        min[slot] = value;
        mean[slot] = value;
        max[slot] = value;
      }
      min[slot] = Math.min(min[slot], value);
      max[slot] = Math.max(max[slot], value);
      count[slot]++;
      mean[slot] += (value - mean[slot]) / count[slot];
    }

    boolean has(long number) {
      int slot = Math.floorMod(number, bucket.length);
      return count[slot] > 0 && bucket[slot] == number;
    }

    JsonArray values(float[] values, long first) {
      JsonArray array = new JsonArray();
      for (long number = first; number < first + bucket.length; number++) {
        float value = values[Math.floorMod(number, bucket.length)];
        array.add(has(number) ? Math.round(value * 100.0) / 100.0 : null);
      }
      return array;
    }
  }

  private final Map<Key, Map<Range, Ring>> series = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Adds a sample.
   *
   * @param nodeId the member, or null for the group
   * @param value ignored if it is null or negative, which means unknown
   */
  public void add(long timeMs, String name, String nodeId, Number value) {
    if (value == null || value.doubleValue() < 0) {
      return;
    }
    Map<Range, Ring> rings =
        series.computeIfAbsent(new Key(name, nodeId), key -> new EnumMap<>(Range.class));
    for (Range range : Range.values()) {
      rings
          .computeIfAbsent(range, key -> new Ring(key.buckets))
          .add(timeMs / range.stepMs, value.floatValue());
    }
    if (series.size() > SERIES_MAX) {
      series.remove(series.keySet().iterator().next());
    }
  }

  /** Returns the series with the wanted names that have samples in the range ending now. */
  public JsonObject toJson(Range range, long nowMs, Predicate<String> wanted) {
    long first = nowMs / range.stepMs - range.buckets + 1;
    JsonArray times = new JsonArray();
    for (int i = 0; i < range.buckets; i++) {
      times.add((first + i) * range.stepMs);
    }
    JsonArray all = new JsonArray();
    series.forEach(
        (key, rings) -> {
          Ring ring = rings.get(range);
          if (wanted.test(key.name()) && Arrays.stream(ring.bucket).anyMatch(n -> n >= first)) {
            all.add(
                new JsonObject()
                    .put("name", key.name())
                    .put("nodeId", key.nodeId())
                    .put("min", ring.values(ring.min, first))
                    .put("mean", ring.values(ring.mean, first))
                    .put("max", ring.values(ring.max, first)));
          }
        });
    return new JsonObject()
        .put("range", range.label)
        .put("stepMs", range.stepMs)
        .put("fromMs", first * range.stepMs)
        .put("toMs", nowMs)
        .put("times", times)
        .put("series", all);
  }

  /** Returns all series in all ranges, keyed by range. */
  public JsonObject toJson(long nowMs) {
    JsonObject ranges = new JsonObject();
    for (Range range : Range.values()) {
      ranges.put(range.label, toJson(range, nowMs, name -> true));
    }
    return ranges;
  }
}
