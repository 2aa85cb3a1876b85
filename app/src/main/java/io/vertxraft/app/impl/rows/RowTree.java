package io.vertxraft.app.impl.rows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A persistent B+ tree whose keys are in the order of their unsigned bytes. A change copies one
 * {@link Page} per level, where a binary tree would copy five nodes and miss the cache for each.
 * The <em>rank</em> of an entry is the number of entries before it. Immutable and thread-safe.
 *
 * @param <V> the type of the values, which are never null
 */
public final class RowTree<V> implements Iterable<Map.Entry<byte[], V>> {
  public static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

  /** The approximate memory of an entry beyond its bytes. */
  public static final int OVERHEAD_BYTES = 65;

  private final Page root;

  private RowTree(Page root) {
    this.root = root;
  }

  /** Builds a tree in linear time from entries that are in order. */
  public static <V> RowTree<V> ofSorted(List<Map.Entry<byte[], V>> entries) {
    List<Map.Entry<byte[], Page>> level = pagesOf(entries, true);
    while (level.size() > 1) {
      level = pagesOf(level, false);
    }
    return new RowTree<>(level.isEmpty() ? Page.EMPTY : level.get(0).getValue());
  }

  /** Divides slots evenly among as few pages as possible, and returns each with its first key. */
  private static <T> List<Map.Entry<byte[], Page>> pagesOf(
      List<Map.Entry<byte[], T>> slots, boolean areLeaves) {
    int count = (slots.size() + Page.SLOTS_MAX - 1) / Page.SLOTS_MAX;
    List<Map.Entry<byte[], Page>> pages = new ArrayList<>(count);
    Iterator<Map.Entry<byte[], T>> rest = slots.iterator();
    for (int page = 0; page < count; page++) {
      byte[][] keys = new byte[slots.size() / count + (page < slots.size() % count ? 1 : 0)][];
      Object[] contents = new Object[keys.length];
      for (int i = 0; i < keys.length; i++) {
        Map.Entry<byte[], T> slot = rest.next();
        keys[i] = slot.getKey();
        contents[i] = slot.getValue();
      }
      pages.add(Map.entry(keys[0], Page.of(keys, contents, areLeaves)));
    }
    return pages;
  }

  public int size() {
    return root.size();
  }

  public boolean isEmpty() {
    return size() == 0;
  }

  /** Returns the value of a key, or null. */
  public V get(byte[] key) {
    long head = Page.head(key);
    Page page = root;
    while (!page.isLeaf()) {
      page = page.child(page.childOf(head, key));
    }
    int at = page.find(head, key);
    return at < 0 ? null : valueAt(page, at);
  }

  @SuppressWarnings("unchecked") // the slots of a leaf are values
  private V valueAt(Page leaf, int at) {
    return (V) leaf.slots[at];
  }

  /** Returns the tree with a key's value replaced, or without the key for null. */
  public RowTree<V> with(byte[] key, V value) {
    Page next = root.with(Page.head(key), key, value);
    if (next.slots.length > Page.SLOTS_MAX) {
      return new RowTree<>(Page.parentOf(next.keys[0], next));
    }
    return new RowTree<>(next.isLeaf() || next.slots.length > 1 ? next : next.child(0));
  }

  /** Returns the number of keys below a key. */
  public int rank(byte[] key) {
    long head = Page.head(key);
    int rank = 0;
    Page page = root;
    while (!page.isLeaf()) {
      int at = page.childOf(head, key);
      rank += page.before(at);
      page = page.child(at);
    }
    int at = page.find(head, key);
    return rank + (at < 0 ? ~at : at);
  }

  /** Returns the key of a rank, or null if the tree is too small. */
  public byte[] keyAt(int rank) {
    return rank < size() ? new Range(rank, rank + 1, false).iterator().next().getKey() : null;
  }

  /** Returns the entries from one key up to, but excluding, another; null is no bound. */
  public Range range(byte[] low, byte[] high, boolean isReversed) {
    int from = low == null ? 0 : rank(low);
    return new Range(from, Math.max(from, high == null ? size() : rank(high)), isReversed);
  }

  @Override
  public Iterator<Map.Entry<byte[], V>> iterator() {
    return new Range(0, size(), false).iterator();
  }

  public Stream<Map.Entry<byte[], V>> stream() {
    return StreamSupport.stream(spliterator(), false);
  }

  /** The entries from one rank up to, but excluding, another. */
  public final class Range implements Iterable<Map.Entry<byte[], V>> {
    private final int from;
    private final int to;
    private final boolean isReversed;

    private Range(int from, int to, boolean isReversed) {
      this.from = from;
      this.to = to;
      this.isReversed = isReversed;
    }

    public int size() {
      return to - from;
    }

    @Override
    public Iterator<Map.Entry<byte[], V>> iterator() {
      return new Cursor(this);
    }
  }

  /** Descends from the root once per leaf, so it needs no stack. */
  private final class Cursor implements Iterator<Map.Entry<byte[], V>> {
    private final Range range;
    private int rank;
    private Page leaf = Page.EMPTY;

    /** The rank of the leaf's first entry. */
    private int start;

    Cursor(Range range) {
      this.range = range;
      this.rank = range.isReversed ? range.to - 1 : range.from;
    }

    @Override
    public boolean hasNext() {
      return rank >= range.from && rank < range.to;
    }

    @Override
    public Map.Entry<byte[], V> next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      if (rank < start || rank >= start + leaf.size()) {
        descend();
      }
      int at = rank - start;
      rank += range.isReversed ? -1 : 1;
      return Map.entry(leaf.keys[at], valueAt(leaf, at));
    }

    private void descend() {
      start = 0;
      leaf = root;
      while (!leaf.isLeaf()) {
        int at = leaf.childOfRank(rank - start);
        start += leaf.before(at);
        leaf = leaf.child(at);
      }
    }
  }

  /** Returns the root, for tests of its invariant. */
  Page root() {
    return root;
  }
}
