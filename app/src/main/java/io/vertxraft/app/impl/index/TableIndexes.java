package io.vertxraft.app.impl.index;

import com.fasterxml.jackson.core.JsonToken;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.types.JsonReader;
import io.vertxraft.impl.layers.Rewrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The indexes of one container, which parse each row once for all. Immutable.
 *
 * <p>Invariant: they equal their definitions applied to the table's rows. Only a check that a
 * handler asks for can fail, so no row that another release has stored stops a member.
 *
 * @param properties those that the indexes read from a row; null if they read its whole value
 */
public record TableIndexes(List<IndexTree> trees, Set<String> properties) {
  public static final TableIndexes NONE = empty(List.of());

  static TableIndexes empty(List<IndexDefinition> definitions) {
    Set<String> properties =
        definitions.stream()
            .flatMap(each -> each.columns().stream())
            .filter(column -> !column.isOfKey())
            .map(IndexColumn::property)
            .collect(Collectors.toSet());
    return new TableIndexes(
        definitions.stream().map(each -> IndexTree.of(each, RowTree.ofSorted(List.of()))).toList(),
        properties.contains(null) ? null : properties);
  }

  /** Returns the same indexes without entries. */
  public TableIndexes cleared() {
    return empty(trees.stream().map(IndexTree::definition).toList());
  }

  /** See {@link RowTree#frozen}. */
  public TableIndexes frozen(Rewrite rewrite) {
    return new TableIndexes(trees.stream().map(tree -> tree.frozen(rewrite)).toList(), properties);
  }

  /** Returns the indexes after a change of one row; see {@link IndexTree#with}. */
  public TableIndexes with(byte[] key, byte[] current, byte[] next, boolean isChecked) {
    if (trees.isEmpty()) {
      return this;
    }
    Object before = parse(current);
    Object after = parse(next);
    if ((current == null) == (next == null) && Objects.equals(before, after)) {
      return this;
    }
    List<IndexTree> changed = new ArrayList<>(trees.size());
    for (IndexTree tree : trees) {
      IndexDefinition index = tree.definition();
      changed.add(
          tree.with(
              key,
              current == null ? null : index.valuesOf(key, before),
              next == null ? null : index.valuesOf(key, after),
              isChecked));
    }
    return new TableIndexes(changed, properties);
  }

  /** Returns what the indexes read of a row, as maps, lists and the text of tokens; or null. */
  public Object parse(byte[] row) {
    if (row == null || (properties != null && properties.isEmpty())) {
      return null;
    }
    try {
      JsonReader in = new JsonReader(row);
      return in.nextToken() == null ? null : read(in, properties);
    } catch (IOException invalid) {
      // The calls that read this row fail.
      return null;
    }
  }

  /** Reads the value at the current token, but stops once it has the wanted properties. */
  private static Object read(JsonReader in, Set<String> wanted) throws IOException {
    if (in.currentToken() == JsonToken.START_ARRAY) {
      List<Object> elements = new ArrayList<>();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        elements.add(read(in, null));
      }
      return elements;
    } else if (in.currentToken() != JsonToken.START_OBJECT) {
      return in.currentToken() == JsonToken.VALUE_NULL ? null : in.text();
    }
    Map<String, Object> found = new HashMap<>();
    while ((wanted == null || found.size() < wanted.size())
        && in.nextToken() == JsonToken.FIELD_NAME) {
      String name = in.text();
      in.nextToken();
      if (wanted == null || wanted.contains(name)) {
        found.put(name, read(in, null));
      } else {
        in.skipChildren();
      }
    }
    return found;
  }
}
