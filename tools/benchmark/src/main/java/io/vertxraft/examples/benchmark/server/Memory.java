package io.vertxraft.examples.benchmark.server;

import io.vertxraft.examples.harness.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory usage of a process. With a pre-touched heap, any growth of anonymous memory is
 * off-heap.
 *
 * @param heapBytes the size of live objects
 * @param anonymousBytes resident memory that is not file-backed
 */
record Memory(long heapBytes, long anonymousBytes) {
  private static final Pattern LIVE = Pattern.compile("Total\\s+\\d+\\s+(\\d+)");
  private static final Pattern ANONYMOUS = Pattern.compile("RssAnon:\\s+(\\d+) kB");

  /** Samples a process, which pauses briefly. */
  static Memory of(long pid) throws IOException, InterruptedException {
    Path status = Path.of("/proc", Long.toString(pid), "status");
    // Counts live objects at a safepoint, so concurrent allocation is excluded.
    long live = number(LIVE, jcmd(pid, "GC.class_histogram"));
    return new Memory(live, number(ANONYMOUS, Files.readString(status)) * 1_024);
  }

  /** By how much this is more than another. */
  Memory minus(Memory other) {
    return new Memory(heapBytes - other.heapBytes, anonymousBytes - other.anonymousBytes);
  }

  /** Returns the component-wise maximum. */
  Memory max(Memory other) {
    return new Memory(
        Math.max(heapBytes, other.heapBytes), Math.max(anonymousBytes, other.anonymousBytes));
  }

  /** In MiB. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "heap %d MiB, off-heap %d MiB", heapBytes >> 20, anonymousBytes >> 20);
  }

  private static long number(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.find()) {
      throw new IllegalStateException("cannot read the memory of a process from: " + text);
    }
    return Long.parseLong(matcher.group(1));
  }

  private static String jcmd(long pid, String command) throws IOException, InterruptedException {
    return Launcher.jdkTool("jcmd")
        .arguments(Long.toString(pid), command)
        .run(Duration.ofMinutes(5))
        .output();
  }
}
