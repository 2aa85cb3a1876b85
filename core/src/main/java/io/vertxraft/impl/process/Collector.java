package io.vertxraft.impl.process;

/**
 * The garbage collectors, by the space that they give to arrays. The count of a state covers the
 * next power of two for rows above 512 KiB, which suffices unless a heap is small and divided
 * coarsely.
 */
public enum Collector {
  ZGC,
  SHENANDOAH,
  OTHER;

  private static final long MIB = 1 << 20;

  /** That of this process. The first use loads the management modules. */
  public static final Collector CURRENT = JvmStatistics.collector();

  /** Returns the most that a row can take of a heap, in percent of what it can take with G1. */
  public int rowPercentMax(long heapBytes) {
    return switch (this) {
      // A page of 2 MiB for an array above 256 KiB, or above 512 KiB.
      case ZGC -> heapBytes < 128 * MIB ? 640 : heapBytes < 256 * MIB ? 200 : 100;
      // Regions of 256 or 512 KiB, which rows of just over half that size do not share.
      case SHENANDOAH -> heapBytes < 2048 * MIB ? 160 : 100;
      case OTHER -> 100;
    };
  }
}
