package io.vertxraft.app.impl.rows;

import io.vertxraft.impl.layers.Segments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * A persistent B+ tree. A change copies one {@link Page} per level, where a binary tree would copy
 * five nodes and miss the cache for each.
 *
 * @param <V> the type of the values
 */
final class HeapTree<V> extends RowTree<V> {
  private final Page root;
  private final long heapBytes;

  private HeapTree(Page root, long heapBytes) {
    this.root = root;
    this.heapBytes = heapBytes;
  }

  static <V> HeapTree<V> empty() {
    return new HeapTree<>(Page.EMPTY, 0);
  }

  /** Builds a tree in linear time from entries that are in order. */
  static <V> HeapTree<V> of(List<Map.Entry<byte[], V>> entries) {
    List<Map.Entry<byte[], Page>> level = pagesOf(entries, true);
    while (level.size() > 1) {
      level = pagesOf(level, false);
    }
    return new HeapTree<>(
        level.isEmpty() ? Page.EMPTY : level.get(0).getValue(),
        entries.stream().mapToLong(each -> heapBytesOf(each.getKey(), each.getValue())).sum());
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

  @Override
  public int size() {
    return root.size();
  }

  @Override
  public long heapBytes() {
    return heapBytes;
  }

  @Override
  public V onHeap(byte[] key) {
    return get(key);
  }

  @Override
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

  @Override
  public HeapTree<V> with(byte[] key, V current, V next) {
    long bytes = heapBytes - heapBytesOf(key, current) + heapBytesOf(key, next);
    Page page = root.with(Page.head(key), key, next);
    if (page.slots.length > Page.SLOTS_MAX) {
      return new HeapTree<>(Page.parentOf(page.keys[0], page), bytes);
    }
    return new HeapTree<>(page.isLeaf() || page.slots.length > 1 ? page : page.child(0), bytes);
  }

  @Override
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
  byte[] keyAt(int rank) {
    return rank < size() ? new Ranks(rank, rank + 1, false).iterator().next().getKey() : null;
  }

  @Override
  public byte[] firstKey(byte[] low) {
    return keyAt(low == null ? 0 : rank(low));
  }

  @Override
  public byte[] firstKeyOfTerm(byte[] term, byte[] low) {
    byte[] key = firstKey(low);
    return key != null && Arrays.mismatch(key, term) == term.length ? key : null;
  }

  @Override
  public Range<V> range(byte[] low, byte[] high, boolean isReversed) {
    int from = low == null ? 0 : rank(low);
    return new Ranks(from, Math.max(from, high == null ? size() : rank(high)), isReversed);
  }

  @Override
  public Optional<Base<V>> base() {
    return Optional.empty();
  }

  @Override
  LayeredTree<V> layered(ValueForm<V> form) {
    return new LayeredTree<>(this, empty(), empty(), new Base<>(form, Segments.NONE), Gaps.NONE);
  }

  /** The entries from one rank up to, but excluding, another. */
  private final class Ranks implements Range<V> {
    private final int from;
    private final int to;
    private final boolean isReversed;

    Ranks(int from, int to, boolean isReversed) {
      this.from = from;
      this.to = to;
      this.isReversed = isReversed;
    }

    @Override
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
    private final Ranks range;
    private int rank;
    private Page leaf = Page.EMPTY;

    /** The rank of the leaf's first entry. */
    private int start;

    Cursor(Ranks range) {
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
