package io.vertxraft.examples.benchmark.micro;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.pcollections.TreePMap;

/**
 * Compares a persistent map, which allows constant-time snapshots, with a plain one. Each has a
 * million keys.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
public class MapBenchmark {
  private static final int KEYS = 1_000_000;

  private final List<String> keys = new ArrayList<>();
  private final TreeMap<String, Integer> plain = new TreeMap<>();
  private TreePMap<String, Integer> persistent = TreePMap.empty();
  private int next;

  /** Fills both. */
  @Setup
  public void fill() {
    Random random = new Random(1);
    for (int i = 0; i < KEYS; i++) {
      keys.add("user/" + Long.toHexString(random.nextLong()));
    }
    keys.forEach(key -> plain.put(key, 0));
    persistent = TreePMap.from(plain);
  }

  private String key() {
    next = (next + 1) % KEYS;
    return keys.get(next);
  }

  /** Reads from the plain map. */
  @Benchmark
  public Integer plainGet() {
    return plain.get(key());
  }

  /** Reads from the persistent map. */
  @Benchmark
  public Integer persistentGet() {
    return persistent.get(key());
  }

  /** Replaces a value in the plain map. */
  @Benchmark
  public Integer plainReplace() {
    return plain.put(key(), next);
  }

  /** Replaces a value in the persistent map. */
  @Benchmark
  public TreePMap<String, Integer> persistentReplace() {
    persistent = persistent.plus(key(), next);
    return persistent;
  }

  /** Removes a key from the plain map and inserts it again. */
  @Benchmark
  public Integer plainRemoveAndInsert() {
    String key = key();
    plain.remove(key);
    return plain.put(key, next);
  }

  /** Removes a key from the persistent map and inserts it again. */
  @Benchmark
  public TreePMap<String, Integer> persistentRemoveAndInsert() {
    String key = key();
    persistent = persistent.minus(key).plus(key, next);
    return persistent;
  }
}
