package io.vertxraft.impl.layers;

import static io.vertxraft.impl.text.Text.format;

/**
 * The sizes by which a state is divided into files. Members whose sizes differ have the same rows,
 * but share no files.
 *
 * @param blockBytes the size of a block with several changes; at most 32 KiB
 * @param segmentBytes the size at which a segment is split, roughly
 */
public record LayerSizes(int blockBytes, int segmentBytes) {
  public static final LayerSizes DEFAULT = new LayerSizes(8 * 1024, 16 * 1024 * 1024);

  /** Checks that the offsets within a block fit their 16 bits. */
  public LayerSizes {
    if (blockBytes < Long.BYTES || blockBytes > Short.MAX_VALUE + 1) {
      throw new IllegalArgumentException(
          format("blockBytes is %d; expected 8 to 32768", blockBytes));
    }
  }
}
