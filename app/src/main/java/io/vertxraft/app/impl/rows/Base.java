package io.vertxraft.app.impl.rows;

import io.vertxraft.impl.layers.ChangeCursor;
import io.vertxraft.impl.layers.Flush;
import io.vertxraft.impl.layers.LayerStore;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.layers.Segments;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What lies below the changes of a tree: frozen changes at first, and after their flush the files
 * with the same entries. All versions of the tree share this object, so the flush frees the heap in
 * all of them at once. Thread-safe.
 *
 * <p>Invariant: its files exist while a {@link FileHold} includes it.
 *
 * @param <V> the type of the values
 */
public final class Base<V> {
  private final ValueForm<V> form;
  private final int size;
  private final Rewrite rewrite;
  private final AtomicInteger holds = new AtomicInteger();
  private final AtomicBoolean isClaimed = new AtomicBoolean();

  /** Null once the files are set. */
  private volatile LayeredTree<V> frozen;

  private volatile Segments files = Segments.NONE;

  Base(ValueForm<V> form, Segments files) {
    this.form = form;
    this.size = files.size();
    this.rewrite = Rewrite.NONE;
    this.files = files;
  }

  Base(LayeredTree<V> frozen, Rewrite rewrite) {
    this.form = frozen.below().form;
    this.size = frozen.size();
    this.rewrite = rewrite;
    this.frozen = frozen;
  }

  /** Returns true once if this needs a flush, which the caller must then carry out. */
  public boolean claimFlush() {
    return frozen != null && !isClaimed.getAndSet(true);
  }

  /** Writes the files, after the flush of the previous base. Blocks. */
  public Segments write(LayerStore store) throws IOException {
    LayeredTree<V> tree = frozen;
    return Flush.of(store, tree.below().files(), tree::changesBetween, form.lookup(), rewrite);
  }

  /** Replaces the frozen changes with the result of {@link #write}; the caller has a hold. */
  public void flushed(Segments written) {
    files = written;
    frozen = null;
  }

  /** Returns the files; only after the flush. */
  public Segments files() {
    if (frozen != null) {
      throw new IllegalStateException("the frozen changes have not been flushed");
    }
    return files;
  }

  /** Returns the approximate memory of the frozen changes, without those further down. */
  public long frozenBytes() {
    LayeredTree<V> tree = frozen;
    return tree == null ? 0 : tree.heapBytes();
  }

  /** Returns whether a pending flush of this base or one below it rewrites files. */
  public boolean isRewriting() {
    LayeredTree<V> tree = frozen;
    return tree != null && (!rewrite.isNone() || tree.below().isRewriting());
  }

  /** Returns the number of bases that a read may pass, including this one. */
  public int depth() {
    LayeredTree<V> tree = frozen;
    return tree == null ? 1 : 1 + tree.below().depth();
  }

  /** Adds a hold on this base and on those that it still reads. */
  void holdIn(List<Base<?>> held) {
    holds.incrementAndGet();
    held.add(this);
    LayeredTree<V> tree = frozen;
    if (tree != null) {
      tree.below().holdIn(held);
    }
  }

  void release() {
    if (holds.decrementAndGet() == 0) {
      files.release();
    }
  }

  ValueForm<V> form() {
    return form;
  }

  int size() {
    return size;
  }

  V get(byte[] key) {
    LayeredTree<V> tree = frozen;
    if (tree != null) {
      return tree.get(key);
    }
    byte[] bytes = files.get(key, form.lookup());
    return bytes == null ? null : form.decode(bytes);
  }

  int rank(byte[] key) {
    LayeredTree<V> tree = frozen;
    return tree == null ? files.rank(key) : tree.rank(key);
  }

  /** Adds the changes of all levels, newest first; see {@link Segments#changes}. */
  void addChanges(
      byte[] low, byte[] high, boolean isReversed, byte[] term, List<ChangeCursor> all) {
    LayeredTree<V> tree = frozen;
    if (tree == null) {
      all.add(files.changes(low, high, isReversed, term));
    } else {
      tree.addOwnChanges(low, high, isReversed, all);
      tree.below().addChanges(low, high, isReversed, term, all);
    }
  }

  /** Lets a search approach its rank through the frozen keys, the segments and their blocks. */
  void approach(RankSearch search) {
    LayeredTree<V> tree = frozen;
    if (tree != null) {
      tree.approach(search);
    } else {
      search.among(files.lowKeys());
      files.blockKeys(search.nearest(), search.isReversed()).forEach(search::among);
    }
  }
}
