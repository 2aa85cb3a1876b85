package io.vertxraft.app.testkit.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.index.IndexDefinition;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.state.ManagedState;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * An index of one release, as the release check records it.
 *
 * @param rows the key of each row that it lists, in hexadecimal
 */
public record RecordedIndex(
    String name,
    String map,
    List<String> by,
    boolean isUnique,
    boolean ignoresCase,
    Set<String> rows) {
  /** Returns the indexes of a state. */
  public static List<RecordedIndex> of(ManagedState<?> state) {
    return state.indexes().stream().map(RecordedIndex::of).toList();
  }

  static RecordedIndex of(IndexTree tree) {
    Set<String> rows = new TreeSet<>();
    for (Map.Entry<byte[], Integer> entry : tree.entries()) {
      byte[] termAndKey = entry.getKey();
      rows.add(HexFormat.of().formatHex(termAndKey, entry.getValue(), termAndKey.length));
    }
    IndexDefinition index = tree.definition();
    return new RecordedIndex(
        index.name(), index.map(), index.by(), index.isUnique(), index.ignoresCase(), rows);
  }

  /** Returns whether it is the hidden index of an {@code Expires}; no component has such a name. */
  public boolean isOfExpiry() {
    return name.equals(map + ".expiry");
  }

  /** Returns the definition, such as {@code users by [email], unique}. */
  public String definition() {
    return format(
        "%s by %s%s%s", map, by, isUnique ? ", unique" : "", ignoresCase ? ", ignoring case" : "");
  }
}
