package io.vertxraft.process;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.management.OperatingSystemMXBean;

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
        double load = more.getProcessCpuLoad();
        cpu = load < 0 ? -1 : Math.round(1_000 * load) / 10.0;
      }
      if (system instanceof com.sun.management.UnixOperatingSystemMXBean unix) {
        files = unix.getOpenFileDescriptorCount();
        filesMax = unix.getMaxFileDescriptorCount();
      }
    }
    return HAS_JAVA_MANAGEMENT
        ? new JvmStatistics(cpu, files, filesMax, pausesMs(), liveBytes())
        : new JvmStatistics(cpu, files, filesMax, -1, -1);
  }

  /** Sums each heap pool's usage after its latest collection, which excludes most garbage. */
  private static long liveBytes() {
    long bytes = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      MemoryUsage collected = pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage() : null;
      if (collected != null) {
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
