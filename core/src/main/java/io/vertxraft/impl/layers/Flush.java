package io.vertxraft.impl.layers;

import io.vertxraft.impl.layers.Segments.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Merges changes into the {@link Segments} that they touch. The result depends on nothing else, so
 * all members write the same files.
 *
 * <p>A segment's changes absorb its next layer while that is at most a few times as large as what
 * they have. The ratio differs between segments, so that they are not all rewritten at once.
 * Changes that absorb all layers become new segments, together with those of a small successor.
 */
public final class Flush {
  private static final double RATIO_MIN = 1.5;
  private static final double RATIO_MAX = 3.5;

  /** A layer with this part of a segment's size is always absorbed. */
  private static final int TINY_PART = 512;

  /** A segment with this part of the usual size is joined to a rewritten neighbour. */
  private static final int SMALL_PART = 4;

  /** The changes to write. */
  public interface Source {
    /** Returns those from one key up to, but excluding, another; null is no bound. */
    ChangeCursor between(byte[] low, byte[] high);
  }

  /**
   * What becomes of one segment.
   *
   * @param bytes about the size of its changes and of the layers that they absorb
   * @param absorbed the number of those layers
   */
  private record Plan(Segment segment, long bytes, int absorbed) {
    boolean rewrites() {
      return absorbed == segment.layers().size();
    }
  }

  private final LayerStore store;
  private final List<Segment> old;
  private final Source source;
  private final Lookup lookup;
  private final Rewrite rewrite;
  private final int segmentBytes;
  private final List<Segment> result = new ArrayList<>();

  private Flush(LayerStore store, Segments old, Source source, Lookup lookup, Rewrite rewrite) {
    this.store = store;
    this.old = old.list();
    this.source = source;
    this.lookup = lookup;
    this.rewrite = rewrite;
    this.segmentBytes = store.sizes().segmentBytes();
  }

  /** Returns the segments with the changes. Blocks. After a failure, no new file remains. */
  public static Segments of(
      LayerStore store, Segments old, Source source, Lookup lookup, Rewrite rewrite)
      throws IOException {
    Flush flush = new Flush(store, old, source, lookup, rewrite);
    try {
      for (int at = 0; at < flush.old.size(); ) {
        at = flush.writeFrom(at);
      }
      return new Segments(flush.result);
    } catch (IOException | RuntimeException | Error e) {
      new Segments(flush.result).release();
      throw e;
    }
  }

  private ChangeCursor changes(int from, int to) {
    return source.between(
        from == 0 ? null : old.get(from).low(), to == old.size() ? null : old.get(to).low());
  }

  /** Writes a segment and those that join it, and returns the position of the next. */
  private int writeFrom(int at) throws IOException {
    Plan plan = plan(at, rewrite.includes(old.get(at).low()));
    if (!plan.rewrites()) {
      addOnTop(at, plan);
      return at + 1;
    }
    int end = at + 1;
    long bytes = plan.bytes();
    while (end < old.size() && bytes < segmentBytes && isSmall(old.get(end))) {
      bytes += plan(end++, true).bytes();
    }
    rewrite(at, end, bytes);
    return end;
  }

  private boolean isSmall(Segment segment) {
    return segment.layers().stream().mapToLong(layer -> layer.file().bytes()).sum()
        < segmentBytes / SMALL_PART;
  }

  private Plan plan(int at, boolean absorbsAll) {
    Segment segment = old.get(at);
    List<Layer> layers = segment.layers();
    long bytes = 0;
    long entries = segment.size();
    for (ChangeCursor each = changes(at, at + 1); each.key() != null; each.next()) {
      bytes += LayerWriter.OVERHEAD_BYTES + each.key().length + each.value().length;
      entries += each.weight();
    }
    if (bytes == 0 && !absorbsAll) {
      return new Plan(segment, 0, 0);
    }
    boolean hasShrunk =
        !layers.isEmpty() && entries < layers.get(layers.size() - 1).weight() * 2L / 3;
    double fraction =
        (Lookup.hash(segment.low(), segment.low().length) >>> 40) / (double) (1 << 24);
    double ratio = RATIO_MIN + (RATIO_MAX - RATIO_MIN) * fraction;
    int absorbed = 0;
    for (Layer layer : layers) {
      long size = layer.file().bytes();
      if (!absorbsAll && !hasShrunk && size > Math.max(ratio * bytes, segmentBytes / TINY_PART)) {
        break;
      }
      bytes += size;
      absorbed++;
    }
    return new Plan(segment, bytes, absorbed);
  }

  private void addOnTop(int at, Plan plan) throws IOException {
    List<Layer> layers = plan.segment().layers();
    List<ChangeCursor> inputs = new ArrayList<>(List.of(changes(at, at + 1)));
    layers.subList(0, plan.absorbed()).forEach(layer -> inputs.add(layer.scan()));
    ChangeCursor merged = ChangeCursor.merge(inputs, false);
    List<Layer> next = new ArrayList<>();
    if (LayerWriter.skipCancelled(merged)) {
      next.add(LayerWriter.write(store, merged, Long.MAX_VALUE, lookup));
    }
    layers.subList(plan.absorbed(), layers.size()).forEach(layer -> next.add(layer.retain()));
    result.add(new Segment(plan.segment().low(), List.copyOf(next)));
  }

  /** Each new segment begins at its first entry, so no removed key survives as a low key. */
  private void rewrite(int from, int to, long bytes) throws IOException {
    List<ChangeCursor> inputs = new ArrayList<>(List.of(changes(from, to)));
    for (Segment segment : old.subList(from, to)) {
      segment.layers().forEach(layer -> inputs.add(layer.scan()));
    }
    ChangeCursor merged = ChangeCursor.merge(inputs, false);
    long parts = Math.max(1, (bytes + segmentBytes / SMALL_PART) / segmentBytes);
    while (LayerWriter.skipCancelled(merged)) {
      byte[] low = merged.key();
      Layer layer = LayerWriter.write(store, merged, bytes / parts + segmentBytes / 16, null);
      result.add(new Segment(low, List.of(layer)));
    }
  }
}
