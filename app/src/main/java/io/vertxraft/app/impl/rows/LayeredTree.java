package io.vertxraft.app.impl.rows;

import io.vertxraft.impl.layers.ChangeCursor;
import io.vertxraft.impl.layers.SortedKeys;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * Recent changes on the heap, above a {@link Base}.
 *
 * <p>Invariant: the three trees of changes are disjoint. The base has the keys of the replaced and
 * removed entries, and none of the added ones.
 *
 * @param <V> the type of the values
 */
final class LayeredTree<V> extends RowTree<V> {
  /** Passing this many removals takes about as long as a search by rank. */
  private static final int REMOVALS_BEFORE_SEARCH = 256;

  /** A shorter gap is not worth remembering. */
  private static final int REMOVALS_OF_GAP = 8;

  private static final byte[] LOWEST = {};

  private final HeapTree<V> added;
  private final HeapTree<V> replaced;
  private final HeapTree<V> removed;
  private final Base<V> base;

  /** Changes no result. Later versions inherit it, and a lost update only costs time. */
  private Gaps gaps;

  LayeredTree(
      HeapTree<V> added, HeapTree<V> replaced, HeapTree<V> removed, Base<V> base, Gaps gaps) {
    this.added = added;
    this.replaced = replaced;
    this.removed = removed;
    this.base = base;
    this.gaps = gaps;
  }

  @Override
  public int size() {
    return base.size() + added.size() - removed.size();
  }

  @Override
  public long heapBytes() {
    return added.heapBytes() + replaced.heapBytes() + removed.heapBytes();
  }

  @Override
  public V get(byte[] key) {
    V value = onHeap(key);
    return value != null || removed.get(key) != null ? value : base.get(key);
  }

  @Override
  public V onHeap(byte[] key) {
    V value = added.get(key);
    return value != null ? value : replaced.get(key);
  }

  @Override
  public RowTree<V> with(byte[] key, V current, V next) {
    if (current == null) {
      return next == null ? this : plus(key, next);
    } else if (added.get(key) != null) {
      return new LayeredTree<>(added.with(key, current, next), replaced, removed, base, gaps);
    }
    V own = replaced.get(key);
    return new LayeredTree<>(
        added,
        own == null && next == null ? replaced : replaced.with(key, own, next),
        next == null ? removed.with(key, null, base.form().ofRemoval(current)) : removed,
        base,
        gaps);
  }

  private RowTree<V> plus(byte[] key, V value) {
    V removal = removed.get(key);
    Gaps rest = gaps.filledAt(key);
    return removal == null
        ? new LayeredTree<>(added.with(key, null, value), replaced, removed, base, rest)
        : new LayeredTree<>(
            added, replaced.with(key, null, value), removed.with(key, removal, null), base, rest);
  }

  @Override
  public int rank(byte[] key) {
    return base.rank(key) + added.rank(key) - removed.rank(key);
  }

  @Override
  public byte[] firstKey(byte[] low) {
    return new Cursor(low, null, false, null).peek();
  }

  @Override
  public byte[] firstKeyOfTerm(byte[] term, byte[] low) {
    return new Cursor(low, Bounds.after(term), false, term).peek();
  }

  @Override
  public Range<V> range(byte[] low, byte[] high, boolean isReversed) {
    return new Range<>() {
      @Override
      public int size() {
        int to = high == null ? LayeredTree.this.size() : rank(high);
        return Math.max(0, to - (low == null ? 0 : rank(low)));
      }

      @Override
      public Iterator<Map.Entry<byte[], V>> iterator() {
        return new Cursor(low, high, isReversed, null);
      }
    };
  }

  @Override
  public Optional<Base<V>> base() {
    return Optional.of(base);
  }

  Base<V> below() {
    return base;
  }

  @Override
  LayeredTree<V> layered(ValueForm<V> form) {
    return this;
  }

  /** Returns a tree without changes above a base that has the entries of this one. */
  LayeredTree<V> above(Base<V> same) {
    return new LayeredTree<>(HeapTree.empty(), HeapTree.empty(), HeapTree.empty(), same, gaps);
  }

  /** Returns the changes above the base in a range. */
  ChangeCursor changesBetween(byte[] low, byte[] high) {
    List<ChangeCursor> all = new ArrayList<>();
    addOwnChanges(low, high, false, all);
    return ChangeCursor.merge(all, false);
  }

  void addOwnChanges(byte[] low, byte[] high, boolean isReversed, List<ChangeCursor> all) {
    for (int weight = 1; weight >= -1; weight--) {
      HeapTree<V> tree = weight > 0 ? added : weight == 0 ? replaced : removed;
      Range<V> range = tree.range(low, high, isReversed);
      if (range.size() > 0) {
        all.add(new HeapChanges(range.iterator(), weight));
      }
    }
  }

  void approach(RankSearch search) {
    search.among(new SortedKeys(added.size(), added::keyAt));
    base.approach(search);
  }

  private final class HeapChanges extends ChangeCursor {
    private final Iterator<Map.Entry<byte[], V>> rest;
    private final int weightOfEach;
    private V value;

    HeapChanges(Iterator<Map.Entry<byte[], V>> entries, int weightOfEach) {
      this.rest = entries;
      this.weightOfEach = weightOfEach;
      next();
    }

    @Override
    public byte[] value() {
      return base.form().encode(value);
    }

    @Override
    public void next() {
      Map.Entry<byte[], V> entry = rest.hasNext() ? rest.next() : null;
      value = entry == null ? null : entry.getValue();
      moveTo(entry == null ? null : entry.getKey(), weightOfEach, weightOfEach < 0);
    }
  }

  /** Reads no further than the entry that is asked for. */
  private final class Cursor implements Iterator<Map.Entry<byte[], V>> {
    private final byte[] low;
    private final byte[] high;
    private final boolean isReversed;
    private final byte[] term;

    /** Null before the first entry. */
    private ChangeCursor changes;

    /** Whether {@link #next} has returned the entry at which the changes are. */
    private boolean isTaken;

    Cursor(byte[] low, byte[] high, boolean isReversed, byte[] term) {
      this.low = low == null ? LOWEST : low;
      this.high = high;
      this.isReversed = isReversed;
      this.term = term;
    }

    private ChangeCursor changesFrom(byte[] from) {
      byte[] first = isReversed ? low : from;
      byte[] end = isReversed ? from : high;
      List<ChangeCursor> all = new ArrayList<>();
      addOwnChanges(first, end, isReversed, all);
      base.addChanges(first, end, isReversed, term, all);
      return ChangeCursor.merge(all, isReversed);
    }

    /** Returns the key of the next entry, or null. */
    byte[] peek() {
      if (changes == null) {
        changes = changesFrom(isReversed ? high : gaps.skip(low));
        byte[] lastOfGap = passRemovals();
        if (lastOfGap != null && !isReversed) {
          gaps = gaps.with(low, lastOfGap);
        }
      } else if (isTaken) {
        isTaken = false;
        changes.next();
        passRemovals();
      }
      return isWithin() ? changes.key() : null;
    }

    private boolean isWithin() {
      byte[] key = changes.key();
      return key != null
          && (isReversed
              ? ORDER.compare(key, low) >= 0
              : high == null || ORDER.compare(key, high) < 0);
    }

    /** Returns a key up to which it has passed only removals, if they are enough for a gap. */
    private byte[] passRemovals() {
      byte[] last = null;
      int count = 0;
      while (changes.isRemoval() && isWithin()) {
        last = changes.key();
        if (++count == REMOVALS_BEFORE_SEARCH) {
          RankSearch search = new RankSearch(LayeredTree.this, last, isReversed);
          approach(search);
          last = search.nearest();
          changes = changesFrom(last);
        } else {
          changes.next();
        }
      }
      return count >= REMOVALS_OF_GAP ? last : null;
    }

    @Override
    public boolean hasNext() {
      return peek() != null;
    }

    @Override
    public Map.Entry<byte[], V> next() {
      byte[] key = peek();
      if (key == null) {
        throw new NoSuchElementException();
      }
      isTaken = true;
      return Map.entry(key, base.form().decode(changes.value()));
    }
  }
}
