package io.vertxraft.app.impl.index;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.rows.TreeBuilder;
import io.vertxraft.app.impl.rows.ValueForm;
import io.vertxraft.impl.layers.LayerStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds the indexes that a state lacks, in one pass over each container. The indexes of rows in
 * files get files too, so the memory does not grow with the rows. One thread uses it.
 */
public final class IndexBuild {
  private final Supplier<LayerStore> store;
  private final long batchBytes;
  private final List<TreeBuilder<Integer>> builders = new ArrayList<>();
  private volatile String progress;

  /**
   * Creates a build.
   *
   * @param store is asked only for rows that have files
   * @param batchBytes the memory of the entries that it collects before it writes them
   */
  public IndexBuild(Supplier<LayerStore> store, long batchBytes) {
    this.store = store;
    this.batchBytes = batchBytes;
  }

  /** Returns a build for rows without files. */
  public static IndexBuild onHeap() {
    return new IndexBuild(
        () -> {
          throw new IllegalStateException("the rows have files");
        },
        Long.MAX_VALUE);
  }

  /**
   * Returns the declared indexes of rows: the present ones, and the others built. Blocks. After a
   * failure, no file of this build remains.
   *
   * @throws UncheckedIOException if a file cannot be written
   */
  public TableIndexes complete(TableIndexes present, TableIndexes declared, RowTree<byte[]> rows) {
    Map<String, IndexTree> trees = new HashMap<>();
    present.trees().forEach(tree -> trees.put(tree.definition().name(), tree));
    List<IndexDefinition> all = declared.trees().stream().map(IndexTree::definition).toList();
    List<IndexDefinition> missing =
        all.stream().filter(each -> !trees.containsKey(each.name())).toList();
    try {
      if (!missing.isEmpty()) {
        build(missing, rows).forEach(tree -> trees.put(tree.definition().name(), tree));
      }
    } catch (RuntimeException | Error e) {
      builders.forEach(TreeBuilder::discard);
      throw e;
    } finally {
      progress = null;
    }
    return new TableIndexes(
        all.stream().map(each -> trees.get(each.name())).toList(), declared.properties());
  }

  private List<IndexTree> build(List<IndexDefinition> indexes, RowTree<byte[]> rows) {
    TableIndexes parser = TableIndexes.empty(indexes);
    List<TreeBuilder<Integer>> own =
        indexes.stream().map(index -> new TreeBuilder<>(ValueForm.TERMS)).toList();
    builders.addAll(own);
    boolean spills = rows.base().isPresent();
    long done = 0;
    long bytes = 0;
    for (Map.Entry<byte[], byte[]> row : rows) {
      Object json = parser.parse(row.getValue());
      for (int i = 0; i < indexes.size(); i++) {
        IndexDefinition index = indexes.get(i);
        for (byte[] term : new RowTerms(index, null, index.valuesOf(row.getKey(), json)).added()) {
          byte[] entry = IndexDefinition.join(term, row.getKey());
          own.get(i).add(entry, term.length);
          bytes += entry.length + RowTree.OVERHEAD_BYTES;
        }
      }
      if (spills && (++done == rows.size() || bytes >= batchBytes)) {
        progress = describe(indexes, 100 * done / rows.size());
        spill(own);
        bytes = 0;
      }
    }
    return IntStream.range(0, indexes.size())
        .mapToObj(i -> IndexTree.of(indexes.get(i), own.get(i).finish()))
        .toList();
  }

  private void spill(List<TreeBuilder<Integer>> own) {
    try {
      for (TreeBuilder<Integer> builder : own) {
        builder.spill(store.get());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String describe(List<IndexDefinition> indexes, long percent) {
    return format(
        "this member is building %s: %d %% of the rows are done",
        indexes.stream().map(IndexDefinition::name).collect(Collectors.joining(", ")), percent);
  }

  /** Describes a running build for rows in files, or returns null; on any thread. */
  public String progress() {
    return progress;
  }
}
