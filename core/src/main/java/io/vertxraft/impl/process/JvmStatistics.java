package io.vertxraft.impl.process;

import com.sun.management.GcInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Figures from the JDK's management modules. A figure is -1 if the operating system does not report
 * it or the runtime image lacks its module.
 */
record JvmStatistics(
    double cpuPercent, long openFiles, long openFilesMax, long collectorMs, long heapLiveBytes) {
  private static final boolean HAS_JAVA_MANAGEMENT = has("java.management");
  private static final boolean HAS_JDK_MANAGEMENT = has("jdk.management");

  private static boolean has(String module) {
    return ModuleLayer.boot().findModule(module).isPresent();
  }

  static JvmStatistics read() {
    double cpu = -1;
    long files = -1;
    long filesMax = -1;
    long live = -1;
    if (HAS_JDK_MANAGEMENT) {
      live = liveBytes();
      OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
      if (system instanceof com.sun.management.OperatingSystemMXBean more) {
        cpu = cpuPercent(more::getProcessCpuLoad);
      }
      if (system instanceof com.sun.management.UnixOperatingSystemMXBean unix) {
        filesMax = unix.getMaxFileDescriptorCount();
        files = openFiles(unix::getOpenFileDescriptorCount, filesMax);
      }
    }
    return new JvmStatistics(cpu, files, filesMax, HAS_JAVA_MANAGEMENT ? pausesMs() : -1, live);
  }

  static Collector collector() {
    String name =
        HAS_JAVA_MANAGEMENT
            ? ManagementFactory.getGarbageCollectorMXBeans().stream()
                .map(GarbageCollectorMXBean::getName)
                .findFirst()
                .orElse("")
            : "";
    return Stream.of(Collector.values())
        .filter(each -> name.toUpperCase(Locale.ROOT).startsWith(each.name()))
        .findFirst()
        .orElse(Collector.OTHER);
  }

  /** In a container, the JDK reads files for this, and throws if it cannot open them. */
  static double cpuPercent(DoubleSupplier measure) {
    try {
      double load = measure.getAsDouble();
      return load < 0 ? -1 : Math.round(1_000 * load) / 10.0;
    } catch (RuntimeException e) {
      return -1;
    }
  }

  /** Counting takes a descriptor, so it fails if none is free, but also without {@code /proc}. */
  static long openFiles(LongSupplier count, long max) {
    try {
      return count.getAsLong();
    } catch (InternalError e) {
      return Files.isDirectory(Path.of("/proc/self/fd")) ? max : -1;
    }
  }

  /**
   * Returns what the latest collection has left on the heap, or 0 before the first. After a young
   * collection, that includes the garbage of the old generation. The pools' own collection usage
   * would be too low, because it misses everything that young collections have promoted.
   */
  private static long liveBytes() {
    GcInfo latest = null;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      // These report the pauses within a concurrent cycle, which free little or nothing.
      boolean isPartOfCycle =
          collector.getName().contains("Pauses") || collector.getName().contains("Concurrent GC");
      if (!isPartOfCycle && collector instanceof com.sun.management.GarbageCollectorMXBean more) {
        GcInfo last = more.getLastGcInfo();
        // A full collection follows a young one that has failed, possibly in the same millisecond.
        if (last != null && (latest == null || last.getEndTime() >= latest.getEndTime())) {
          latest = last;
        }
      }
    }
    Map<String, MemoryUsage> left = latest == null ? Map.of() : latest.getMemoryUsageAfterGc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP && left.containsKey(pool.getName()))
        .mapToLong(pool -> left.get(pool.getName()).getUsed())
        .sum();
  }

  /** Concurrent collectors count only with their stop-the-world pauses. */
  private static long pausesMs() {
    long ms = 0;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      String name = collector.getName();
      if (!name.contains("Cycles") && !name.contains("Concurrent")) {
        ms += Math.max(0, collector.getCollectionTime());
      }
    }
    return ms;
  }
}
