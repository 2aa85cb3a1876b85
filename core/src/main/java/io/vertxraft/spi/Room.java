package io.vertxraft.spi;

/**
 * The free disk space of a storage.
 *
 * @param low whether appends should stop. Terms, votes and truncations are still written, using
 *     reserved space
 * @param usableBytes the free bytes; {@link Long#MAX_VALUE} if there is no limit
 * @param reason a human-readable description with location, bytes and remedy; empty unless {@code
 *     low}
 * @param totalBytes the size of the file system; -1 if it is unknown
 * @param lowBytes the free bytes below which the space is {@code low}; 0 if that is unknown
 * @param budget what drives snapshots and compaction as the space runs out. Null if there is none:
 *     only the options then cause snapshots, and none is saved while the space is {@code low}
 */
public record Room(
    boolean low,
    long usableBytes,
    String reason,
    long totalBytes,
    long lowBytes,
    DiskBudget budget) {
  /** Unlimited space. */
  public static final Room UNLIMITED = new Room(false, Long.MAX_VALUE, "");

  /** Creates a measurement without the size of the file system. */
  public Room(boolean low, long usableBytes, String reason) {
    this(low, usableBytes, reason, -1);
  }

  /** Creates a measurement without the threshold. */
  public Room(boolean low, long usableBytes, String reason, long totalBytes) {
    this(low, usableBytes, reason, totalBytes, 0);
  }

  /** Creates a measurement without a budget. */
  public Room(boolean low, long usableBytes, String reason, long totalBytes, long lowBytes) {
    this(low, usableBytes, reason, totalBytes, lowBytes, null);
  }
}
