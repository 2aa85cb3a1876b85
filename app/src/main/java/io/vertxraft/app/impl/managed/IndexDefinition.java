package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import io.vertxraft.app.Index;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.rows.KeyBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A declared index, with the encoding of its <em>terms</em>: the indexed components of one entry,
 * as bytes that are in the order of the index. No term begins with another.
 *
 * @param textCharsMax a longer text is represented by this many characters and a hash
 */
record IndexDefinition(
    String name,
    String map,
    List<String> by,
    List<IndexColumn> columns,
    KeyType keyType,
    boolean isUnique,
    boolean ignoresCase,
    int textCharsMax) {
  /** Each element of a collection repeats the other components, also in rows of other releases. */
  private static final int MULTI_VALUED_CHARS_MAX = 256;

  private static final int HASH_BYTES = 16;

  /**
   * Resolves a declaration.
   *
   * @throws IllegalArgumentException if it does not fit the map
   */
  static IndexDefinition of(String name, Index declared, Container map, JavaType valueType) {
    List<String> by = List.of(declared.by());
    List<IndexColumn> columns =
        by.stream().map(each -> new IndexColumn(name, each, map, valueType)).toList();
    long collections = columns.stream().filter(IndexColumn::isMultiValued).count();
    String problem = null;
    if (columns.isEmpty()) {
      problem = "has no component: name at least one in 'by'";
    } else if (collections > 1) {
      problem =
          format("has several components of collections in %s: declare an index for each", by);
    } else if (declared.ignoreCase() && columns.stream().noneMatch(each -> each.type().hasText())) {
      problem = format("has no string in %s: remove ignoreCase", by);
    }
    if (problem != null) {
      throw new IllegalArgumentException(format("the index %s %s", name, problem));
    }
    return new IndexDefinition(
        name,
        map.name(),
        by,
        columns,
        map.keyType(),
        declared.unique(),
        declared.ignoreCase(),
        collections == 0 ? KeyBytes.BYTES_MAX : MULTI_VALUED_CHARS_MAX);
  }

  /** Returns the values of each column in a row. */
  List<List<List<Object>>> valuesOf(byte[] key, Object json) {
    List<List<List<Object>>> values = new ArrayList<>(columns.size());
    columns.forEach(column -> values.add(column.valuesOf(key, json)));
    return values;
  }

  /** Passes each distinct term of a row's {@link #valuesOf values}. */
  void forEachTerm(List<List<List<Object>>> values, Consumer<byte[]> terms) {
    List<Set<byte[]>> encoded = new ArrayList<>(values.size());
    for (List<List<Object>> ofColumn : values) {
      Set<byte[]> distinct = new TreeSet<>(Table.ORDER);
      for (List<Object> parts : ofColumn) {
        KeyBytes out = KeyBytes.unlimited();
        parts.forEach(part -> add(part, out));
        distinct.add(out.toArray());
      }
      encoded.add(distinct);
    }
    combine(encoded, 0, new byte[0], terms);
  }

  private static void combine(
      List<Set<byte[]>> encoded, int column, byte[] start, Consumer<byte[]> terms) {
    if (column == encoded.size()) {
      terms.accept(start);
    } else {
      encoded.get(column).forEach(next -> combine(encoded, column + 1, join(start, next), terms));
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
    out.add(part instanceof String text ? normalize(text) : part);
  }

  /** Returns the text that stands for another in a term. */
  String normalize(String text) {
    return shorten(ignoresCase ? fold(text) : text);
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

  private String shorten(String text) {
    if (text.length() <= textCharsMax) {
      return text;
    }
    // A charset would replace unpaired surrogates.
    ByteBuffer units = ByteBuffer.allocate(Character.BYTES * text.length());
    units.asCharBuffer().put(text);
    byte[] hash = Digests.sha256().digest(units.array());
    return text.substring(0, textCharsMax) + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
  }

  static byte[] join(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
