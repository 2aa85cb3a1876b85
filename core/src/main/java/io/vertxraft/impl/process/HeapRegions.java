package io.vertxraft.impl.process;

/** The regions into which G1 divides the heap. The first use loads the management modules. */
public final class HeapRegions {
  /** Their size; 0 for another collector, or if the runtime image does not report it. */
  public static final long BYTES = JvmStatistics.regionBytes();

  private HeapRegions() {}
}
