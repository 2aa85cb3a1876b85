package io.vertxraft.app.impl.rows;

import java.util.Arrays;

/** A range from one encoded key up to, but excluding, another; null is no bound. Immutable. */
public final class Bounds {
  public static final Bounds ALL = new Bounds(null, null, false);

  /** No part of a key begins with this byte, and no character does. */
  private static final byte ABOVE_ALL = (byte) 0xff;

  public final byte[] low;
  public final byte[] high;
  private final boolean isReversed;

  private Bounds(byte[] low, byte[] high, boolean isReversed) {
    this.low = low;
    this.high = high;
    this.isReversed = isReversed;
  }

  /** Returns a bound just above all keys that begin with these bytes. */
  public static byte[] after(byte[] start) {
    byte[] bound = Arrays.copyOf(start, start.length + 1);
    bound[start.length] = ABOVE_ALL;
    return bound;
  }

  public Bounds from(byte[] bound) {
    boolean narrows = low == null || Arrays.compareUnsigned(bound, low) > 0;
    return narrows ? new Bounds(bound, high, isReversed) : this;
  }

  public Bounds until(byte[] bound) {
    boolean narrows = high == null || Arrays.compareUnsigned(bound, high) < 0;
    return narrows ? new Bounds(low, bound, isReversed) : this;
  }

  /** Narrows the range to the keys that begin with these bytes. */
  public Bounds within(byte[] start) {
    return from(start).until(after(start));
  }

  public Bounds reversed() {
    return new Bounds(low, high, !isReversed);
  }

  /** Returns this range of a tree, in logarithmic time. */
  public <T> RowTree.Range<T> of(RowTree<T> all) {
    return all.range(low, high, isReversed);
  }
}
