package io.vertxraft.app.impl.rows;

import io.vertxraft.impl.layers.ChangeCursor;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.layers.Segments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A sorted map whose keys are in the order of their unsigned bytes. The <em>rank</em> of an entry
 * is the number of entries before it. Immutable and thread-safe.
 *
 * <p>A tree is on the heap until it is {@linkplain #frozen frozen}. From then on, only its recent
 * changes are, and a read may wait for a disk or throw {@link ReadFailure}.
 *
 * @param <V> the type of the values, which are never null
 */
public abstract sealed class RowTree<V> implements Iterable<Map.Entry<byte[], V>>
    permits HeapTree, LayeredTree {
  public static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

  /** The approximate memory of an entry beyond its bytes. */
  public static final int OVERHEAD_BYTES = 65;

  /**
   * Consecutive entries.
   *
   * @param <V> the type of the values
   */
  public interface Range<V> extends Iterable<Map.Entry<byte[], V>> {
    /** Returns their number, in logarithmic time. */
    int size();
  }

  RowTree() {}

  /** Builds a tree in linear time from entries that are in order. */
  public static <V> RowTree<V> ofSorted(List<Map.Entry<byte[], V>> entries) {
    return HeapTree.of(entries);
  }

  /** Builds a tree from the {@link #changes} of another, and takes over the files below them. */
  public static <V> RowTree<V> of(ValueForm<V> form, ChangeCursor changes, Segments files) {
    List<List<Map.Entry<byte[], V>>> byWeight =
        List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (; changes.key() != null; changes.next()) {
      byWeight
          .get(1 - changes.weight())
          .add(Map.entry(changes.key(), form.decode(changes.value())));
    }
    return new LayeredTree<>(
        HeapTree.of(byWeight.get(0)),
        HeapTree.of(byWeight.get(1)),
        HeapTree.of(byWeight.get(2)),
        new Base<>(form, files),
        Gaps.NONE);
  }

  /** Returns the approximate memory of an entry; 0 for no value. */
  public static long heapBytesOf(byte[] key, Object value) {
    if (value instanceof byte[] row) {
      return key.length + OVERHEAD_BYTES + row.length + ArraySpace.padding(row);
    }
    return value == null ? 0 : key.length + OVERHEAD_BYTES;
  }

  public abstract int size();

  public final boolean isEmpty() {
    return size() == 0;
  }

  /** Returns the approximate memory of the entries that are neither frozen nor in files. */
  public abstract long heapBytes();

  /** Returns the value of a key, or null. */
  public abstract V get(byte[] key);

  /** Like {@link #get}, but returns null for an entry that is frozen or in a file. */
  public abstract V onHeap(byte[] key);

  /**
   * Returns the tree with a key's value replaced. It reads no file.
   *
   * @param current the key's value in this tree, or null
   * @param next null removes the key
   */
  public abstract RowTree<V> with(byte[] key, V current, V next);

  /** Returns the number of keys below a key. */
  public abstract int rank(byte[] key);

  /** Returns the first key from a bound on, or null if there is none; null is no bound. */
  public abstract byte[] firstKey(byte[] low);

  /** Like {@link #firstKey}, among the entries of an index that have a term. */
  public abstract byte[] firstKeyOfTerm(byte[] term, byte[] low);

  /** Returns the entries from one key up to, but excluding, another; null is no bound. */
  public abstract Range<V> range(byte[] low, byte[] high, boolean isReversed);

  @Override
  public final Iterator<Map.Entry<byte[], V>> iterator() {
    return range(null, null, false).iterator();
  }

  public final Stream<Map.Entry<byte[], V>> stream() {
    return StreamSupport.stream(spliterator(), false);
  }

  /** Returns what lies below the changes on the heap, if the tree has ever been frozen. */
  public abstract Optional<Base<V>> base();

  abstract LayeredTree<V> layered(ValueForm<V> form);

  /** Returns the changes above the {@link #base}: all entries, if there is none. */
  public final ChangeCursor changes(ValueForm<V> form) {
    return layered(form).changesBetween(null, null);
  }

  /**
   * Returns the same entries with all changes in a new base, whose flush writes them to files.
   *
   * @param rewrite the files that this flush writes again
   */
  public final RowTree<V> frozen(ValueForm<V> form, Rewrite rewrite) {
    LayeredTree<V> tree = layered(form);
    return heapBytes() == 0 && rewrite.isNone() ? tree : tree.above(new Base<>(tree, rewrite));
  }
}
