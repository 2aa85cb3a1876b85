package io.vertxraft.process;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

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
    if (HAS_JDK_MANAGEMENT) {
      OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
      if (system instanceof com.sun.management.OperatingSystemMXBean more) {
        cpu = cpuPercent(more::getProcessCpuLoad);
      }
      if (system instanceof com.sun.management.UnixOperatingSystemMXBean unix) {
        filesMax = unix.getMaxFileDescriptorCount();
        files = openFiles(unix::getOpenFileDescriptorCount, filesMax);
      }
    }
    return HAS_JAVA_MANAGEMENT
        ? new JvmStatistics(cpu, files, filesMax, pausesMs(), liveBytes())
        : new JvmStatistics(cpu, files, filesMax, -1, -1);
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
   * Sums what the latest collection has left in each heap pool. Young collections fill the old
   * generation of G1, Parallel and Serial without counting as collections of that pool.
   */
  private static long liveBytes() {
    long bytes = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      boolean isOld = pool.getName().endsWith("Old Gen") || pool.getName().equals("Tenured Gen");
      MemoryUsage collected = isOld ? pool.getUsage() : pool.getCollectionUsage();
      if (pool.getType() == MemoryType.HEAP && collected != null) {
        bytes += collected.getUsed();
      }
    }
    return bytes;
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
