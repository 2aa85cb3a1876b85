package io.vertxraft.cli.impl.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.impl.layers.ChangeCursor;
import io.vertxraft.impl.layers.Flush;
import io.vertxraft.impl.layers.HeapFiles;
import io.vertxraft.impl.layers.Layer;
import io.vertxraft.impl.layers.LayerSizes;
import io.vertxraft.impl.layers.LayerStore;
import io.vertxraft.impl.layers.LayerWriter;
import io.vertxraft.impl.layers.Lookup;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.layers.Segments;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.StoredTable;
import io.vertxraft.impl.rows.StoredTree;
import io.vertxraft.impl.state.BlockCache;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LayerRowsTest {
  private final LayerStore store =
      new LayerStore(new HeapFiles(), new BlockCache(() -> 0), new LayerSizes(64, 128));
  private final Map<String, Layer> files = new LinkedHashMap<>();
  private final List<String> rows = new ArrayList<>();

  /** Returns changes of the keys in a range, whose value is empty for a removal. */
  private static ChangeCursor changes(
      NavigableMap<String, String> values, int weight, byte[] low, byte[] high) {
    NavigableMap<String, String> from =
        low == null ? values : values.tailMap(new String(low, UTF_8), true);
    Iterator<Map.Entry<String, String>> rest =
        (high == null ? from : from.headMap(new String(high, UTF_8), false)).entrySet().iterator();
    ChangeCursor cursor =
        new ChangeCursor() {
          private String value = "";

          @Override
          public byte[] value() {
            return value.getBytes(UTF_8);
          }

          @Override
          public void next() {
            Map.Entry<String, String> entry = rest.hasNext() ? rest.next() : null;
            value = entry == null ? "" : entry.getValue();
            moveTo(
                entry == null ? null : entry.getKey().getBytes(UTF_8),
                value.isEmpty() ? -1 : weight,
                value.isEmpty());
          }
        };
    cursor.next();
    return cursor;
  }

  /** Has the keys 10 to 69 in several segments, and changes to three of them on top. */
  private RowIndex.Container container(String name) throws IOException {
    NavigableMap<String, String> old = new TreeMap<>();
    IntStream.range(10, 70).forEach(key -> old.put(Integer.toString(key), "old"));
    NavigableMap<String, String> recent = new TreeMap<>(Map.of("10", "", "40", "new", "69", "new"));
    Segments segments =
        Flush.of(
            store,
            Segments.NONE,
            (low, high) -> changes(old, 1, low, high),
            Lookup.KEY,
            Rewrite.NONE);
    assertThat(segments.list()).hasSizeGreaterThan(2);
    StoredTree tree =
        StoredTree.of(
            LayerWriter.writeAll(store, changes(recent, 0, null, null)),
            segments,
            layer -> {
              String file = WorkingFiles.LAYER_PREFIX + files.size();
              files.put(file, layer);
              return file;
            });
    return new RowIndex.Container(
        name, 59, List.of(), Optional.of(new StoredTable(tree, 0, 0, List.of())));
  }

  private LayerRows read(String container, int filesMax) throws IOException {
    RowIndex saved = new RowIndex(List.of(container("a"), container("b")), Map.of());
    LayerRows reader =
        new LayerRows(
            RowIndex.parse(saved.toBuffer()),
            container,
            (of, key, value) ->
                rows.add(of.name() + new String(key, UTF_8) + new String(value, UTF_8)));
    for (String name : files.keySet().stream().filter(reader::wants).limit(filesMax).toList()) {
      StateFile file = files.get(name).file();
      byte[] content = new byte[(int) file.bytes()];
      file.read(0, content);
      reader.read(name, content);
    }
    return reader;
  }

  private static List<String> rowsOf(String... containers) {
    return Stream.of(containers)
        .flatMap(
            name ->
                IntStream.range(11, 70)
                    .mapToObj(key -> name + key + (key == 40 || key == 69 ? "new" : "old")))
        .toList();
  }

  @Test
  void theRowsOfEachContainerArriveInOrderWithTheirChanges() throws IOException {
    read(null, Integer.MAX_VALUE).end();

    assertThat(rows).isEqualTo(rowsOf("a", "b"));
  }

  @Test
  void oneContainerNeedsOnlyItsOwnFiles() throws IOException {
    read("b", Integer.MAX_VALUE).end();

    assertThat(rows).isEqualTo(rowsOf("b"));
  }

  @Test
  void aSegmentIsPassedOnAsSoonAsItIsCompleteAndAMissingOneIsReported() throws IOException {
    LayerRows reader = read("a", 2);

    assertThat(rows).isNotEmpty();
    assertThatThrownBy(reader::end).hasMessageContaining("lacks layers of a");
  }
}
