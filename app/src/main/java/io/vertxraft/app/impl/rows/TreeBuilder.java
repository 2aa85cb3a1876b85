package io.vertxraft.app.impl.rows;

import io.vertxraft.impl.layers.Flush;
import io.vertxraft.impl.layers.LayerStore;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.layers.Segments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds a tree from distinct keys in any order. Its memory is bounded if the caller {@linkplain
 * #spill spills} it regularly. Not thread-safe.
 *
 * @param <V> the type of the values
 */
public final class TreeBuilder<V> {
  private final ValueForm<V> form;
  private List<Map.Entry<byte[], V>> entries = new ArrayList<>();
  private Optional<Segments> files = Optional.empty();

  public TreeBuilder(ValueForm<V> form) {
    this.form = form;
  }

  public void add(byte[] key, V value) {
    entries.add(Map.entry(key, value));
  }

  private HeapTree<V> takeEntries() {
    entries.sort(Map.Entry.comparingByKey(RowTree.ORDER));
    HeapTree<V> tree = HeapTree.of(entries);
    entries = new ArrayList<>();
    return tree;
  }

  /** Moves the entries so far to files. Blocks. */
  public void spill(LayerStore store) throws IOException {
    Segments old = files.orElse(Segments.NONE);
    LayeredTree<V> changes = takeEntries().layered(form);
    files = Optional.of(Flush.of(store, old, changes::changesBetween, form.lookup(), Rewrite.NONE));
    old.release();
  }

  /** Returns the tree, which takes over the files. */
  public RowTree<V> finish() {
    HeapTree<V> rest = takeEntries();
    return files.isEmpty()
        ? rest
        : new LayeredTree<>(
            rest, HeapTree.empty(), HeapTree.empty(), new Base<>(form, files.get()), Gaps.NONE);
  }

  /** Deletes the files, also those of a finished tree that nothing has held. */
  public void discard() {
    files.ifPresent(Segments::release);
  }
}
