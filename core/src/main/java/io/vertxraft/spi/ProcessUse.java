package io.vertxraft.spi;

/**
 * The resource usage of a process and its cumulative pause times. Unknown values are -1.
 *
 * @param cpuPercent the recent share of the machine's CPU capacity, 0 to 100
 * @param heapUsedBytes the used heap
 * @param heapMaxBytes the maximum heap size
 * @param openFiles the number of open file descriptors
 * @param openFilesMax the limit on open file descriptors
 * @param stoppedMs the total time for which the whole process was paused
 * @param collectorMs the total garbage collection pause time
 * @param cpuWaitMs the total time for which a sampled thread was runnable but waited for a CPU
 * @param heapLiveBytes the heap that the latest garbage collection has left; after a young
 *     collection, it includes the garbage of the old generation
 */
public record ProcessUse(
    double cpuPercent,
    long heapUsedBytes,
    long heapMaxBytes,
    long openFiles,
    long openFilesMax,
    long stoppedMs,
    long collectorMs,
    long cpuWaitMs,
    long heapLiveBytes) {
  /** All values are unknown. */
  public static final ProcessUse UNKNOWN = new ProcessUse(-1, -1, -1, -1, -1, -1, -1, -1);

  /** Creates a measurement without the live heap. */
  public ProcessUse(
      double cpuPercent,
      long heapUsedBytes,
      long heapMaxBytes,
      long openFiles,
      long openFilesMax,
      long stoppedMs,
      long collectorMs,
      long cpuWaitMs) {
    this(
        cpuPercent,
        heapUsedBytes,
        heapMaxBytes,
        openFiles,
        openFilesMax,
        stoppedMs,
        collectorMs,
        cpuWaitMs,
        -1);
  }
}
