package io.vertxraft.impl.layers;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * A Bloom filter of the {@link Lookup}s in a layer, with about 2 % of false positives. A hash sets
 * five bits of one word. The filter is divided into pages, so the cache need not hold all of it.
 */
final class Filter {
  private static final int HASHES_PER_WORD = 6;
  private static final int BITS_PER_HASH = 5;
  private static final int POSITION_BITS = 6;

  private Filter() {}

  /** Returns the pages for the first hashes of an array. */
  static List<byte[]> pagesOf(long[] hashes, int count, int pageBytesMax) {
    int words = count / HASHES_PER_WORD + 1;
    int pages = (words - 1) / (pageBytesMax / Long.BYTES) + 1;
    int pageWords = (words - 1) / pages + 1;
    List<byte[]> all =
        Stream.generate(() -> new byte[pageWords * Long.BYTES]).limit(pages).toList();
    for (int i = 0; i < count; i++) {
      ByteBuffer page = ByteBuffer.wrap(all.get(pageOf(hashes[i], pages)));
      int offset = offsetOf(hashes[i], pageWords);
      page.putLong(offset, page.getLong(offset) | bitsOf(hashes[i]));
    }
    return all;
  }

  static int pageOf(long hash, int pages) {
    return (int) (((hash >>> 48) * pages) >>> Short.SIZE);
  }

  /** Takes a page with its checksum. */
  static boolean mayHave(byte[] page, long hash) {
    long word = ByteBuffer.wrap(page).getLong(offsetOf(hash, page.length / Long.BYTES));
    return (~word & bitsOf(hash)) == 0;
  }

  private static int offsetOf(long hash, int pageWords) {
    return Long.BYTES * (int) ((((hash >>> 32) & 0xffff) * pageWords) >>> Short.SIZE);
  }

  private static long bitsOf(long hash) {
    long bits = 0;
    for (int i = 0; i < BITS_PER_HASH; i++) {
      bits |= 1L << (hash >>> (i * POSITION_BITS));
    }
    return bits;
  }
}
