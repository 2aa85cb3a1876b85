package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import io.vertxraft.app.Index;
import io.vertxraft.impl.rows.KeyBytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * A declared index, with the encoding of its <em>terms</em>: the indexed components of one entry,
 * as bytes that are in the order of the index. No term begins with another.
 */
record IndexDefinition(
    String name,
    String map,
    List<String> by,
    List<IndexColumn> columns,
    KeyType keyType,
    boolean isUnique,
    boolean ignoresCase) {
  /** A longer text is represented by this many characters and a hash. */
  private static final int TEXT_CHARS_MAX = KeyBytes.BYTES_MAX;

  /**
   * Resolves a declaration.
   *
   * @throws IllegalArgumentException if it does not fit the map
   */
  static IndexDefinition of(String name, Index declared, Container map, JavaType valueType) {
    List<String> by = List.of(declared.by());
    List<IndexColumn> columns =
        by.stream().map(each -> new IndexColumn(name, each, map, valueType)).toList();
    String problem = null;
    if (columns.isEmpty()) {
      problem = "has no component: name at least one in 'by'";
    } else if (columns.stream().filter(IndexColumn::isMultiValued).count() > 1) {
      problem = format("has several collections in %s: declare an index for each", by);
    } else if (declared.ignoreCase() && columns.stream().noneMatch(each -> each.type().hasText())) {
      problem = format("has no string in %s: remove ignoreCase", by);
    }
    if (problem != null) {
      throw new IllegalArgumentException(format("the index %s %s", name, problem));
    }
    return new IndexDefinition(
        name, map.name(), by, columns, map.keyType(), declared.unique(), declared.ignoreCase());
  }

  /** Returns the values of each column in a row. */
  List<List<List<Object>>> valuesOf(byte[] key, Object json) {
    List<List<List<Object>>> values = new ArrayList<>(columns.size());
    columns.forEach(column -> values.add(column.valuesOf(key, json)));
    return values;
  }

  /** Passes the term of each combination of {@link #valuesOf values}; some may be equal. */
  void forEachTerm(List<List<List<Object>>> values, Consumer<byte[]> terms) {
    combine(values, 0, new byte[0], terms);
  }

  private void combine(
      List<List<List<Object>>> values, int column, byte[] start, Consumer<byte[]> terms) {
    if (column == values.size()) {
      terms.accept(start);
      return;
    }
    for (List<Object> parts : values.get(column)) {
      KeyBytes out = KeyBytes.unlimited();
      parts.forEach(part -> add(part, out));
      combine(values, column + 1, join(start, out.toArray()), terms);
    }
  }

  /** Returns the bytes with which all entries begin that have a prefix; see {@code StateIndex}. */
  byte[] prefix(Object[] leading) {
    KeyBytes out = KeyBytes.unlimited();
    try {
      for (int i = 0; i < Math.min(leading.length, columns.size()); i++) {
        columns.get(i).type().writeGiven(leading[i], by.get(i), part -> add(part, out));
      }
      if (leading.length <= columns.size()) {
        return out.toArray();
      }
      Object[] ofKey = Arrays.copyOfRange(leading, columns.size(), leading.length);
      return join(out.toArray(), keyType.wholeOrPrefix(ofKey));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          format("invalid value for the index %s by %s: %s", name, by, e.getMessage()), e);
    }
  }

  private void add(Object part, KeyBytes out) {
    out.add(part instanceof String text ? shorten(ignoresCase ? fold(text) : text) : part);
  }

  /** Maps each character like {@link String#equalsIgnoreCase}, which uses no locale. */
  private static String fold(String text) {
    StringBuilder folded = new StringBuilder(text.length());
    for (int i = 0, point; i < text.length(); i += Character.charCount(point)) {
      point = text.codePointAt(i);
      folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(point)));
    }
    return folded.toString();
  }

  private static String shorten(String text) {
    if (text.length() <= TEXT_CHARS_MAX) {
      return text;
    }
    // A charset would replace unpaired surrogates.
    ByteBuffer units = ByteBuffer.allocate(Character.BYTES * text.length());
    units.asCharBuffer().put(text);
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(units.array());
      return text.substring(0, TEXT_CHARS_MAX) + HexFormat.of().formatHex(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  static byte[] join(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
