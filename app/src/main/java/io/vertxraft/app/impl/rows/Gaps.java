package io.vertxraft.app.impl.rows;

import java.util.stream.Stream;

/**
 * A few ranges in which a tree is known to have no entry. A queue begins with the removals of its
 * earlier entries, which each search for its first one would otherwise pass again. Immutable.
 */
final class Gaps {
  static final Gaps NONE = new Gaps(new Gap[0]);

  private static final int COUNT_MAX = 8;

  /** The keys from one up to, but excluding, another. */
  private record Gap(byte[] low, byte[] high) {
    boolean contains(byte[] key) {
      return RowTree.ORDER.compare(low, key) <= 0 && RowTree.ORDER.compare(key, high) < 0;
    }
  }

  /** Newest first. */
  private final Gap[] all;

  private Gaps(Gap[] all) {
    this.all = all;
  }

  /** Returns the end of a gap that contains a key, or else that key. */
  byte[] skip(byte[] key) {
    for (Gap gap : all) {
      if (gap.contains(key)) {
        return gap.high();
      }
    }
    return key;
  }

  /** Adds a gap, in place of those that begin within it. */
  Gaps with(byte[] low, byte[] high) {
    Gap added = new Gap(low, high);
    Stream<Gap> others = Stream.of(all).filter(gap -> !added.contains(gap.low()));
    return new Gaps(Stream.concat(Stream.of(added), others).limit(COUNT_MAX).toArray(Gap[]::new));
  }

  /** Returns the gaps once a key has an entry. */
  Gaps filledAt(byte[] key) {
    Gap[] next = null;
    for (int i = 0; i < all.length; i++) {
      if (all[i].contains(key)) {
        next = next == null ? all.clone() : next;
        next[i] = new Gap(all[i].low(), key);
      }
    }
    return next == null ? this : new Gaps(next);
  }
}
