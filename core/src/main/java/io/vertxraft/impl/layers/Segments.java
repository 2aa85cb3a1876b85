package io.vertxraft.impl.layers;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files of one tree: consecutive ranges of keys, each with its layers. Immutable and
 * thread-safe. It holds a reference to each layer until it is {@linkplain #release released}.
 */
public final class Segments {
  /**
   * The entries from a key up to the low key of the next segment. The first segment also has those
   * below its own.
   *
   * @param layers newest first; the last has no removals and no filter
   */
  public record Segment(byte[] low, List<Layer> layers) {
    int size() {
      return layers.stream().mapToInt(Layer::weight).sum();
    }
  }

  public static final Segments NONE = new Segments(List.of());

  private final Segment[] all;

  /** The number of entries before each segment, and in all. */
  private final int[] before;

  /** Takes over a reference to each layer. */
  public Segments(List<Segment> segments) {
    this.all =
        segments.isEmpty()
            ? new Segment[] {new Segment(new byte[0], List.of())}
            : segments.toArray(Segment[]::new);
    this.before = new int[all.length + 1];
    for (int i = 0; i < all.length; i++) {
      before[i + 1] = before[i] + all[i].size();
    }
  }

  /** Returns the segments; a tree without files has one without layers. */
  public List<Segment> list() {
    return List.of(all);
  }

  public List<Layer> layers() {
    return Stream.of(all).flatMap(segment -> segment.layers().stream()).toList();
  }

  /** Deletes the files that nothing else refers to. Call it once. */
  public void release() {
    Layer.release(layers());
  }

  public int size() {
    return before[all.length];
  }

  private int indexOf(byte[] key) {
    int low = 0;
    int high = all.length - 1;
    while (low < high) {
      int at = (low + high + 1) >>> 1;
      if (Arrays.compareUnsigned(all[at].low(), key) <= 0) {
        low = at;
      } else {
        high = at - 1;
      }
    }
    return low;
  }

  /** Returns the value of a key, or null. */
  @SuppressWarnings({"ReferenceEquality", "ArrayEquals"})
  public byte[] get(byte[] key, Lookup lookup) {
    long hash = Lookup.hash(key, key.length);
    for (Layer layer : all[indexOf(key)].layers()) {
      byte[] value = lookup != Lookup.KEY || layer.mayHave(hash) ? layer.get(key) : null;
      if (value != null) {
        return value == Layer.REMOVED ? null : value;
      }
    }
    return null;
  }

  /** Returns the number of entries below a key. */
  public int rank(byte[] key) {
    int at = indexOf(key);
    int rank = before[at];
    for (Layer layer : all[at].layers()) {
      rank += layer.rank(key);
    }
    return rank;
  }

  public SortedKeys lowKeys() {
    return new SortedKeys(all.length, at -> all[at].low());
  }

  /**
   * Returns the low keys of the blocks of each layer in one segment: that of a key, or in reverse
   * that of the keys just below it. Null is no bound.
   */
  public List<SortedKeys> blockKeys(byte[] from, boolean isReversed) {
    return all[startOf(from, isReversed)].layers().stream()
        .map(Layer::head)
        .map(head -> new SortedKeys(head.blocks(), head::lowKey))
        .toList();
  }

  private int startOf(byte[] from, boolean isReversed) {
    if (from == null) {
      return isReversed ? all.length - 1 : 0;
    }
    int at = indexOf(from);
    return isReversed && at > 0 && Arrays.equals(from, all[at].low()) ? at - 1 : at;
  }

  /**
   * Returns the changes of a range, whose bounds may be null. They may continue beyond its end.
   *
   * @param term null, or the {@linkplain Lookup#TERM term} of all entries in the range
   */
  public ChangeCursor changes(byte[] low, byte[] high, boolean isReversed, byte[] term) {
    byte[] from = isReversed ? high : low;
    byte[] to = isReversed ? low : high;
    long hash = term == null ? 0 : Lookup.hash(term, term.length);
    return new Cursor(
        from, startOf(to, !isReversed), isReversed, layer -> term == null || layer.mayHave(hash));
  }

  private final class Cursor extends ChangeCursor {
    private final int last;
    private final boolean isReversed;
    private final Predicate<Layer> matters;
    private int at;
    private ChangeCursor inner;

    Cursor(byte[] from, int last, boolean isReversed, Predicate<Layer> matters) {
      this.last = last;
      this.isReversed = isReversed;
      this.matters = matters;
      this.at = startOf(from, isReversed);
      open(from);
      settle();
    }

    private void open(byte[] from) {
      List<ChangeCursor> layers = new ArrayList<>();
      for (Layer layer : all[at].layers()) {
        if (matters.test(layer)) {
          layers.add(layer.changes(from, isReversed));
        }
      }
      inner = merge(layers, isReversed);
    }

    private void settle() {
      while (inner.key() == null && (isReversed ? at > last : at < last)) {
        at += isReversed ? -1 : 1;
        open(null);
      }
      moveTo(inner.key(), inner.weight(), inner.isRemoval());
    }

    @Override
    public byte[] value() {
      return inner.value();
    }

    @Override
    public void next() {
      inner.next();
      settle();
    }
  }
}
