package io.vertxraft.runtime.snapshot;

import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.spi.SnapshotManifest;
import java.util.concurrent.TimeUnit;

/** Extends the timeouts of steps that may read all layers of a snapshot. */
final class Timeouts {
  private static final long BYTES_PER_TIMEOUT = 1L << 30;
  private static final long LONGEST_MS = TimeUnit.DAYS.toMillis(365);

  private Timeouts() {}

  /** Returns a timeout in nanoseconds, plus as much again for each GiB of layers. */
  static long nanosFor(SnapshotManifest snapshot, long timeoutMs) {
    double factor = 1 + (double) WorkingFiles.layerBytes(snapshot) / BYTES_PER_TIMEOUT;
    return TimeUnit.MILLISECONDS.toNanos(Math.min(LONGEST_MS, (long) (timeoutMs * factor)));
  }
}
