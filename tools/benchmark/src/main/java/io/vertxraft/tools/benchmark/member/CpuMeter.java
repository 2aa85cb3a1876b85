package io.vertxraft.tools.benchmark.member;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Measures the CPU time of other processes and their descendants, without JIT compilers. It reads
 * the nanoseconds that Linux records per thread, because a process's total has steps of 10 ms. A
 * thread that ends during the measurement is not counted.
 */
public final class CpuMeter {
  private final List<ProcessHandle> roots;
  private final Map<Path, Long> before;
  private final long startNanos;

  /** Starts the measurement. */
  public CpuMeter(List<ProcessHandle> roots) {
    this.roots = roots;
    before = sample();
    startNanos = System.nanoTime();
  }

  /** Returns the microseconds of CPU time per second so far, or NaN outside Linux. */
  public double microsPerSecond() {
    Map<Path, Long> now = sample();
    long elapsedNanos = System.nanoTime() - startNanos;
    long cpuNanos =
        now.entrySet().stream()
            .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
            .sum();
    return now.isEmpty() ? Double.NaN : cpuNanos * 1e6 / elapsedNanos;
  }

  private Map<Path, Long> sample() {
    Map<Path, Long> nanos = new HashMap<>();
    roots.stream()
        .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
        .map(process -> new File("/proc/" + process.pid() + "/task").listFiles())
        .filter(Objects::nonNull)
        .flatMap(Stream::of)
        .forEach(thread -> read(thread.toPath(), nanos));
    return nanos;
  }

  private static void read(Path thread, Map<Path, Long> nanos) {
    try {
      String name = Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1);
      if (!JvmTime.COMPILER.matcher(name.strip()).matches()) {
        String times = Files.readString(thread.resolve("schedstat"));
        nanos.put(thread, Long.valueOf(times.substring(0, times.indexOf(' '))));
      }
    } catch (IOException expected) {
      // The thread has ended.
    }
  }
}
