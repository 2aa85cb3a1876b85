package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.layers.ChangeCursor;
import io.vertxraft.impl.layers.HeapFiles;
import io.vertxraft.impl.layers.Layer;
import io.vertxraft.impl.layers.LayerSizes;
import io.vertxraft.impl.layers.LayerStore;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.rows.RowFiles;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.StoredTree;
import io.vertxraft.impl.state.BlockCache;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the rows of the containers that a snapshot holds in layers. It takes the files in their
 * order, and keeps only a container's recent changes and one of its segments in memory.
 */
final class LayerRows {
  /** A segment, whose keys end at a bound unless that is null. */
  private record Part(
      RowIndex.Container container, StoredTree tree, StoredTree.Segment segment, byte[] high) {}

  private final LayerStore store =
      new LayerStore(new HeapFiles(), new BlockCache(() -> 0), LayerSizes.DEFAULT);
  private final RowFiles.Sink sink;
  private final Deque<Part> parts = new ArrayDeque<>();
  private final Set<String> wanted = new HashSet<>();
  private final Map<String, StateFile> received = new HashMap<>();

  /** The rest of the current container's changes; null between containers. */
  private ChangeCursor changes;

  /** Creates a reader of one container, or of all for null. */
  LayerRows(RowIndex index, String name, RowFiles.Sink sink) {
    this.sink = sink;
    for (RowIndex.Container container : index.layered()) {
      if (name == null || name.equals(container.name())) {
        StoredTree tree = container.layers().orElseThrow().rows();
        tree.files().forEach(file -> wanted.add(file.name()));
        List<StoredTree.Segment> all = tree.segments();
        for (int i = 0; i < all.size(); i++) {
          byte[] high = i + 1 < all.size() ? all.get(i + 1).lowKey() : null;
          parts.add(new Part(container, tree, all.get(i), high));
        }
      }
    }
  }

  boolean wants(String file) {
    return wanted.contains(file);
  }

  /** Takes the next wanted file, and passes on the rows that are then complete. */
  void read(String name, byte[] content) {
    received.put(name, HeapFiles.fileOf(content));
    passCompleteParts();
  }

  /**
   * Passes on the last rows.
   *
   * @throws IllegalArgumentException if a file is missing
   */
  void end() {
    passCompleteParts();
    if (!parts.isEmpty()) {
      throw new IllegalArgumentException(
          format(
              "the snapshot lacks layers of %s: use another snapshot or backup",
              parts.element().container().name()));
    }
  }

  private void passCompleteParts() {
    while (!parts.isEmpty()
        && (changes != null || has(parts.element().tree().changes()))
        && has(parts.element().segment().layers())) {
      pass(parts.remove());
    }
  }

  private boolean has(List<StoredTree.File> files) {
    return files.stream().allMatch(file -> received.containsKey(file.name()));
  }

  private ChangeCursor take(List<StoredTree.File> files) {
    return Layer.scan(
        files.stream()
            .map(file -> new Layer(store, received.remove(file.name()), file.weight()))
            .toList());
  }

  private void pass(Part part) {
    changes = changes == null ? take(part.tree().changes()) : changes;
    ChangeCursor rows = ChangeCursor.merge(List.of(changes, take(part.segment().layers())), false);
    while (rows.key() != null
        && (part.high() == null || Arrays.compareUnsigned(rows.key(), part.high()) < 0)) {
      if (!rows.isRemoval()) {
        sink.row(part.container(), rows.key(), rows.value());
      }
      rows.next();
    }
    changes = part.high() == null ? null : changes;
  }
}
