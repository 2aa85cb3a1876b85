package io.vertxraft.testkit.impl.run;

/**
 * Groups of related faults. Each run enables a random subset (swarm testing), because runs with few
 * kinds of fault find different bugs than runs with all of them.
 */
public enum FaultFamily {
  /** Power loss and killed processes, also in the middle of an operation. */
  CRASHES,
  /** Network partitions of all shapes. */
  PARTITIONS,
  /** Connection resets, and links that delay all messages. */
  CONNECTIONS,
  /** Message loss. */
  LOSS,
  /** Message duplication. */
  DUPLICATION,
  /** Messages that are replayed minutes later. */
  LATE_REPLAY,
  /** Links with little bandwidth. */
  BANDWIDTH,
  /** Process pauses and system suspend. */
  PAUSES,
  /** Disks that are slow or stall. */
  SLOW_DISKS,
  /** Disks that fail or fill up. */
  DISK_ERRORS,
  /**
   * Snapshots that cannot be written, synced or read, saves that hang, and logs that conflict with
   * snapshots.
   */
  SNAPSHOTS,
  /** Disk corruption. */
  DAMAGE,
  /** Leadership transfers and graceful shutdowns. */
  HANDOVERS,
  /** Clocks that drift and jump. */
  CLOCKS
}
