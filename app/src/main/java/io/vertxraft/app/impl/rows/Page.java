package io.vertxraft.app.impl.rows;

import java.util.Arrays;

/**
 * A node of a {@link HeapTree}. Immutable; a change returns a copy that shares the other pages.
 *
 * <p>Invariant: all leaves have the same depth, and every page but the root has between {@link
 * #SLOTS_MIN} and {@link #SLOTS_MAX} slots. In an inner page, each key but the first is above all
 * keys of the child before it, and at most the lowest of its own child. The first repeats the key
 * that the parent has for this page, unless no page lies to its left.
 */
final class Page {
  static final int SLOTS_MAX = 32;
  static final int SLOTS_MIN = SLOTS_MAX / 4;
  static final Page EMPTY = new Page(new long[0], new byte[0][], new Object[0], null);

  /** The first eight bytes of each key, which decide most comparisons without a cache miss. */
  private final long[] heads;

  final byte[][] keys;

  /** The values of a leaf, or the children of an inner page. */
  final Object[] slots;

  /** The number of entries in each child and those before it; null in a leaf. */
  private final int[] ends;

  private Page(long[] heads, byte[][] keys, Object[] slots, int[] ends) {
    this.heads = heads;
    this.keys = keys;
    this.slots = slots;
    this.ends = ends;
  }

  /** Creates a page that owns the arrays. */
  static Page of(byte[][] keys, Object[] slots, boolean isLeaf) {
    long[] heads = new long[keys.length];
    Arrays.setAll(heads, i -> head(keys[i]));
    return of(heads, keys, slots, isLeaf);
  }

  private static Page of(long[] heads, byte[][] keys, Object[] slots, boolean isLeaf) {
    int[] ends = isLeaf ? null : new int[slots.length];
    for (int i = 0, end = 0; !isLeaf && i < slots.length; i++) {
      end += ((Page) slots[i]).size();
      ends[i] = end;
    }
    return new Page(heads, keys, slots, ends);
  }

  /** Returns a number that orders keys like their first eight unsigned bytes. */
  static long head(byte[] key) {
    long head = 0;
    for (int i = 0; i < Math.min(key.length, Long.BYTES); i++) {
      head |= (key[i] & 0xffL) << (Long.SIZE - Byte.SIZE * (i + 1));
    }
    return head ^ Long.MIN_VALUE;
  }

  boolean isLeaf() {
    return ends == null;
  }

  /** Returns the number of entries in this page and below it. */
  int size() {
    return isLeaf() ? slots.length : ends[ends.length - 1];
  }

  Page child(int at) {
    return (Page) slots[at];
  }

  /** Returns the number of entries in the children before a position. */
  int before(int at) {
    return at == 0 ? 0 : ends[at - 1];
  }

  /** Returns the position of the child that has the entry of a rank. */
  int childOfRank(int rank) {
    int at = Arrays.binarySearch(ends, rank);
    return at < 0 ? ~at : at + 1;
  }

  /** Returns the position of the child in which a key belongs. */
  int childOf(long head, byte[] key) {
    int at = search(1, head, key);
    return at < 0 ? ~at - 1 : at;
  }

  /** Returns the position of a key in a leaf, or the complement of the one that it would get. */
  int find(long head, byte[] key) {
    return search(0, head, key);
  }

  private int search(int from, long head, byte[] key) {
    int low = from;
    int high = heads.length - 1;
    while (low <= high) {
      int at = (low + high) >>> 1;
      int order =
          heads[at] == head ? Arrays.compareUnsigned(keys[at], key) : Long.compare(heads[at], head);
      if (order == 0) {
        return at;
      } else if (order < 0) {
        low = at + 1;
      } else {
        high = at - 1;
      }
    }
    return ~low;
  }

  /**
   * Returns the page with a key's value replaced, or removed for null. It may have one slot too
   * many or too few, which its parent corrects.
   */
  Page with(long head, byte[] key, Object value) {
    if (isLeaf()) {
      int at = find(head, key);
      if (value == null) {
        return at < 0 ? this : splice(at, at + 1, EMPTY);
      }
      return at < 0
          ? splice(
              ~at, ~at, new Page(new long[] {head}, new byte[][] {key}, new Object[] {value}, null))
          : replace(at, value, 0);
    }
    int at = childOf(head, key);
    Page changed = child(at).with(head, key, value);
    if (changed.slots.length > SLOTS_MAX) {
      return splice(at, at + 1, parentOf(keys[at], changed));
    } else if (changed.slots.length >= SLOTS_MIN) {
      return replace(at, changed, changed.size() - (ends[at] - before(at)));
    }
    int left = Math.max(0, at - 1);
    Page first = left == at ? changed : child(left);
    Page both =
        first.splice(first.slots.length, first.slots.length, left == at ? child(at + 1) : changed);
    return splice(left, left + 2, parentOf(keys[left], both));
  }

  /** Returns an inner page whose children are a page, or its halves if it is too large. */
  static Page parentOf(byte[] lowKey, Page page) {
    int count = page.slots.length;
    if (count <= SLOTS_MAX) {
      return of(new byte[][] {lowKey}, new Object[] {page}, false);
    }
    Page left = page.splice(count / 2, count, EMPTY);
    Page right = page.splice(0, count / 2, EMPTY);
    return of(new byte[][] {lowKey, right.keys[0]}, new Object[] {left, right}, false);
  }

  /** Shares the keys, and also the counts unless the number of entries changes. */
  private Page replace(int at, Object slot, int growth) {
    Object[] nextSlots = slots.clone();
    nextSlots[at] = slot;
    int[] nextEnds = growth == 0 ? ends : ends.clone();
    for (int i = at; growth != 0 && i < ends.length; i++) {
      nextEnds[i] += growth;
    }
    return new Page(heads, keys, nextSlots, nextEnds);
  }

  /** Returns the page with the slots of another in place of a range of its own. */
  private Page splice(int from, int to, Page other) {
    int count = slots.length - (to - from) + other.slots.length;
    return of(
        splice(heads, from, to, other.heads, other.slots.length, new long[count]),
        splice(keys, from, to, other.keys, other.slots.length, new byte[count][]),
        splice(slots, from, to, other.slots, other.slots.length, new Object[count]),
        isLeaf());
  }

  private <A> A splice(A own, int from, int to, A inserted, int count, A result) {
    System.arraycopy(own, 0, result, 0, from);
    System.arraycopy(inserted, 0, result, from, count);
    System.arraycopy(own, to, result, from + count, slots.length - to);
    return result;
  }
}
