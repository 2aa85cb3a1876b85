package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.impl.index.IndexDigests;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.index.TableIndexes;
import io.vertxraft.app.impl.rows.Base;
import io.vertxraft.app.impl.rows.FileHold;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.rows.ValueForm;
import io.vertxraft.app.impl.state.StateLoad;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.layers.Layer;
import io.vertxraft.impl.layers.LayerStore;
import io.vertxraft.impl.layers.LayerWriter;
import io.vertxraft.impl.layers.Segments;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.StoredTable;
import io.vertxraft.impl.rows.StoredTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Saves and loads the containers that have files. A snapshot shares their layers, and gets a few
 * more with the changes that are on the heap. Neither takes a time that grows with the rows.
 */
record LayerSnapshots(StateLayers layers, Worker worker) {
  /** Saves containers of the applied state, which the caller has just captured. */
  Future<Map<String, StoredTable>> save(Map<String, Table> tables, SnapshotWriter writer) {
    if (tables.isEmpty()) {
      return Future.succeededFuture(Map.of());
    }
    FileHold hold = Table.holdFiles(tables.values());
    return layers
        .whenFlushed()
        .compose(
            flushed ->
                layers.write(
                    worker::runAside,
                    store -> new Saved(store, tables),
                    () -> !writer.givenUp().failed()))
        .compose(saved -> saved.link(writer))
        .andThen(ended -> hold.release());
  }

  /** The layers of one snapshot. */
  private static final class Saved {
    private final LayerStore store;
    private final Map<String, StoredTable> stored = new HashMap<>();
    private final Map<String, Layer> byName = new LinkedHashMap<>();
    private final List<Layer> ofChanges = new ArrayList<>();

    /** Writes the changes. Blocks. */
    Saved(LayerStore store, Map<String, Table> tables) throws IOException {
      this.store = store;
      try {
        for (Map.Entry<String, Table> each : tables.entrySet()) {
          stored.put(each.getKey(), write(each.getValue()));
        }
      } catch (IOException | RuntimeException | Error e) {
        Layer.release(ofChanges);
        throw e;
      }
    }

    private StoredTable write(Table table) throws IOException {
      StoredTree rows = write(table.rows(), ValueForm.ROWS);
      List<StoredTable.Index> indexes = new ArrayList<>();
      for (IndexTree index : table.indexes().trees()) {
        indexes.add(
            new StoredTable.Index(
                IndexDigests.of(index.definition()),
                write(index.entries(), ValueForm.TERMS),
                index.bytes(),
                index.duplicates()));
      }
      return new StoredTable(rows, table.bytes(), table.checksum(), indexes);
    }

    private <V> StoredTree write(RowTree<V> tree, ValueForm<V> form) throws IOException {
      List<Layer> changes = LayerWriter.writeAll(store, tree.changes(form));
      ofChanges.addAll(changes);
      return StoredTree.of(changes, tree.base().map(Base::files).orElse(Segments.NONE), this::name);
    }

    private String name(Layer layer) {
      String name = format("%s%06d", WorkingFiles.LAYER_PREFIX, byName.size());
      byName.put(name, layer);
      return name;
    }

    Future<Map<String, StoredTable>> link(SnapshotWriter writer) {
      List<Future<Void>> links = new ArrayList<>();
      byName.forEach((name, layer) -> links.add(store.files().save(layer.file(), writer, name)));
      return Future.join(links).andThen(ended -> Layer.release(ofChanges)).map(stored);
    }
  }

  /**
   * Adds the containers of a snapshot to a state, with the stored indexes that this release defines
   * in the same way. The member discards the files of a load that fails.
   */
  Future<?> load(RowIndex index, SnapshotReader reader, StateLoad<?> state) {
    Future<?> loaded = Future.succeededFuture();
    for (RowIndex.Container container : index.layered()) {
      String name = container.name();
      loaded =
          loaded
              .compose(
                  done -> load(container.layers().orElseThrow(), state.indexesOf(name), reader))
              .map(table -> state.with(name, table));
    }
    return loaded;
  }

  private Future<Table> load(StoredTable stored, TableIndexes declared, SnapshotReader reader) {
    Future<RowTree<byte[]>> rows = load(stored.rows(), ValueForm.ROWS, reader);
    List<Future<IndexTree>> indexes = new ArrayList<>();
    for (IndexTree empty : declared.trees()) {
      String digest = IndexDigests.of(empty.definition());
      stored.indexes().stream()
          .filter(each -> each.digest().equals(digest))
          .findFirst()
          .map(
              same ->
                  load(same.entries(), ValueForm.TERMS, reader)
                      .map(
                          entries ->
                              new IndexTree(
                                  empty.definition(), entries, same.bytes(), same.duplicates())))
          .ifPresent(indexes::add);
    }
    return rows.compose(done -> Future.all(indexes))
        .map(
            all ->
                new Table(
                    rows.result(),
                    stored.bytes(),
                    stored.checksum(),
                    new TableIndexes(all.list(), declared.properties())));
  }

  private <V> Future<RowTree<V>> load(StoredTree tree, ValueForm<V> form, SnapshotReader reader) {
    LayerStore store = layers.open();
    Map<StoredTree.File, Future<StateFile>> files = new LinkedHashMap<>();
    tree.files().forEach(file -> files.put(file, store.files().load(reader, file.name())));
    Function<StoredTree.File, Layer> layerOf =
        file -> new Layer(store, files.get(file).result(), file.weight());
    return Future.all(List.copyOf(files.values()))
        .compose(
            linked ->
                worker.run(
                    () -> {
                      List<Layer> changes = tree.changes().stream().map(layerOf).toList();
                      RowTree<V> whole =
                          RowTree.of(form, Layer.scan(changes), tree.segmentsOf(layerOf));
                      Layer.release(changes);
                      return whole;
                    }));
  }
}
