package io.vertxraft.app.impl.index;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import io.vertxraft.app.Index;
import io.vertxraft.app.impl.index.IndexValues.Value;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.KeyType;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.rows.InvalidData;
import io.vertxraft.impl.rows.KeyBytes;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * A declared index, with the encoding of its <em>terms</em>: the indexed components of one entry,
 * as bytes that are in the order of the index. No term begins with another.
 *
 * @param textCharsMax a longer text is represented by this many characters and a hash
 */
public record IndexDefinition(
    String name,
    String map,
    List<String> by,
    List<IndexColumn> columns,
    KeyType keyType,
    boolean isUnique,
    boolean ignoresCase,
    boolean includesNulls,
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
    } else if (declared.includeNulls() && columns.size() == 1) {
      problem =
          format(
              "has only %s, and never lists a null in its first component: remove includeNulls",
              by);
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
        declared.includeNulls(),
        collections == 0 ? KeyBytes.BYTES_MAX : MULTI_VALUED_CHARS_MAX);
  }

  /**
   * Returns the index that orders a map by its deadlines.
   *
   * @throws IllegalArgumentException if the component is no single instant
   */
  static IndexDefinition ofExpiry(String by, Container map, JavaType valueType) {
    String name = map.name() + ".expiry";
    IndexColumn column = new IndexColumn(name, by, map, valueType);
    Class<?> type = column.type().rawClass();
    if (column.isMultiValued() || (type != Instant.class && type != OffsetDateTime.class)) {
      throw new IllegalArgumentException(
          format(
              "%s expires by '%s', which is a %s%s: name an Instant or an OffsetDateTime",
              map.name(),
              by,
              column.isMultiValued() ? "collection of " : "",
              type.getSimpleName()));
    }
    return new IndexDefinition(
        name, map.name(), List.of(by), List.of(column), map.keyType(), false, false, false, 0);
  }

  /** Returns the full name of the deadline of an expiry, such as {@code value.expiresAt}. */
  public String deadline() {
    return columns.get(0).fullName();
  }

  /** Returns the values of each column in a row. */
  public IndexValues valuesOf(byte[] key, Object json) {
    List<List<Value>> all = new ArrayList<>(columns.size());
    for (IndexColumn column : columns) {
      List<Value> values = column.valuesOf(key, json);
      boolean isNull = values.isEmpty() && allowsNull(all.size());
      all.add(isNull ? List.of(Value.nullOf(column.type())) : values);
    }
    return new IndexValues(all);
  }

  public boolean allowsNull(int column) {
    return includesNulls && column > 0;
  }

  /** Returns whether no two rows may have a term. */
  boolean isUnique(byte[] term) {
    return isUnique && !(includesNulls && KeyBytes.parts(term).contains(null));
  }

  /** Returns the bytes that stand for a value in a term. */
  public byte[] encode(Value value) {
    KeyBytes out = KeyBytes.unlimited();
    value.parts().forEach(part -> add(part, out));
    return out.toArray();
  }

  /** Returns the bytes with which all entries begin that have a prefix; see {@code StateIndex}. */
  public byte[] prefix(Object[] leading) {
    KeyBytes out = KeyBytes.unlimited();
    try {
      for (int i = 0; i < Math.min(leading.length, columns.size()); i++) {
        KeyType type = columns.get(i).type();
        if (leading[i] == null && allowsNull(i)) {
          Value.nullOf(type).parts().forEach(out::add);
        } else {
          type.writeGiven(leading[i], by.get(i), part -> add(part, out));
        }
      }
      if (leading.length <= columns.size()) {
        return out.toArray();
      }
      Object[] ofKey = Arrays.copyOfRange(leading, columns.size(), leading.length);
      return join(out.toArray(), keyType.wholeOrPrefix(ofKey));
    } catch (IllegalArgumentException e) {
      throw InvalidData.reworded(
          e, format("invalid value for the index %s by %s: %s", name, by, e.getMessage()), e);
    }
  }

  /** Like {@link #prefix}, but the last value is the start of a text. */
  public byte[] textPrefix(Object[] leading) {
    int last = leading.length - 1;
    if (last < 0
        || last >= columns.size()
        || columns.get(last).type().rawClass() != String.class
        || !(leading[last] instanceof String start)) {
      throw new IllegalArgumentException(
          format(
              "invalid start for the index %s by %s: pass its first components, the last of which must be a string",
              name, by));
    } else if (start.length() > textCharsMax) {
      throw new IllegalArgumentException(
          format(
              "the start has %d characters, but the index %s is ordered by only %d: shorten it",
              start.length(), name, textCharsMax));
    }
    byte[] text = KeyBytes.unlimited().addTextPrefix(normalize(start)).toArray();
    return join(prefix(Arrays.copyOf(leading, last)), text);
  }

  /**
   * Returns whether a term lacks what is needed to create its value: the end of a long text, or the
   * case of an enum constant or of a text that a record's constructor may check.
   */
  public boolean needsRow(Value value, Class<?> type) {
    boolean lacksCase = ignoresCase && type != String.class;
    return value.parts().stream()
        .anyMatch(
            part -> part instanceof String text && (lacksCase || text.length() > textCharsMax));
  }

  private void add(Object part, KeyBytes out) {
    out.add(part instanceof String text ? normalize(text) : part);
  }

  /** Returns the text that stands for another in a term. */
  public String normalize(String text) {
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

  public static byte[] join(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
