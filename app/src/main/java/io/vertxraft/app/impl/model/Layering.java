package io.vertxraft.app.impl.model;

import io.vertxraft.impl.layers.LayerSizes;
import io.vertxraft.impl.state.StateAccount;

/**
 * When a leader freezes a container, and how a member divides it into files.
 *
 * @param containerBytesMin a smaller container never freezes, so small groups get no files
 * @param changesBytesMax the changes after which a container with files freezes again
 * @param ownCacheBytes 0 to use the node's cache and limits. Otherwise, for tests, the size of a
 *     cache of the state's own; every container then freezes as if it had files
 */
public record Layering(
    LayerSizes sizes, long containerBytesMin, long changesBytesMax, long ownCacheBytes) {
  public static final Layering DEFAULT = new Layering(LayerSizes.DEFAULT, 1L << 20, 32L << 20, 0);

  /** Gives a state of a few rows many segments, layers and cache misses. */
  public static final Layering TINY = new Layering(new LayerSizes(96, 384), 1, 512, 4 * 1024);

  /** The part of the heap limit that one batch of changes may take. */
  private static final int PART_OF_LIMIT = 4;

  boolean isEager() {
    return ownCacheBytes > 0;
  }

  /** Returns the heap that the changes of a container may take, if it would like so many bytes. */
  static long batchBytes(long wantedBytes, StateAccount account) {
    return Math.min(wantedBytes, account.heapBytesMax() / PART_OF_LIMIT);
  }
}
