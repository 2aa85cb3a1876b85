package io.vertxraft.app.impl.index;

import io.vertxraft.app.impl.index.IndexValues.Value;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.impl.rows.KeyBytes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The terms of one row in an index, before and after a change. A term combines one value from each
 * column. A value is encoded only on demand, so the unchanged elements of a collection are merely
 * hashed. Not thread-safe.
 */
final class RowTerms {
  private static final int BEFORE = 1;
  private static final int AFTER = 2;

  /** The distinct values that either version has in each column. */
  private final List<Set<Element>> columns = new ArrayList<>();

  /** Takes null for a version that does not exist. */
  RowTerms(IndexDefinition definition, IndexValues before, IndexValues after) {
    for (int i = 0; i < definition.columns().size(); i++) {
      List<Value> old = before == null ? List.of() : before.columns().get(i);
      List<Value> current = after == null ? List.of() : after.columns().get(i);
      Map<Element, Element> distinct =
          new LinkedHashMap<>(2 * Math.max(old.size(), current.size()));
      old.forEach(value -> note(new Element(definition, value), BEFORE, distinct));
      current.forEach(value -> note(new Element(definition, value), AFTER, distinct));
      columns.add(distinct.keySet());
    }
  }

  private static void note(Element element, int version, Map<Element, Element> distinct) {
    Objects.requireNonNullElse(distinct.putIfAbsent(element, element), element).versions |= version;
  }

  /** Returns the length of the row's entries after the change; each is a term and the key. */
  long entryBytes(byte[] key) {
    long entries = 1;
    long bytes = key.length;
    for (Set<Element> column : columns) {
      long count = 0;
      long length = 0;
      for (Element element : column) {
        if (element.isIn(AFTER)) {
          count++;
          length += element.bytes().length;
        }
      }
      bytes = bytes * count + entries * length;
      entries *= count;
    }
    return bytes;
  }

  List<byte[]> removed() {
    return onlyIn(BEFORE);
  }

  List<byte[]> added() {
    return onlyIn(AFTER);
  }

  private List<byte[]> onlyIn(int version) {
    List<byte[]> terms = new ArrayList<>(1);
    combine(version, new Element[columns.size()], 0, false, terms);
    return terms;
  }

  private void combine(
      int version, Element[] chosen, int column, boolean differs, List<byte[]> terms) {
    if (column < chosen.length) {
      for (Element element : columns.get(column)) {
        if (element.isIn(version)) {
          chosen[column] = element;
          combine(version, chosen, column + 1, differs || element.versions == version, terms);
        }
      }
    } else if (differs) {
      byte[] term = chosen[0].bytes();
      for (int i = 1; i < chosen.length; i++) {
        term = IndexDefinition.join(term, chosen[i].bytes());
      }
      terms.add(term);
    }
  }

  /**
   * A value that equals another exactly if their bytes are equal. It is comparable so that a hash
   * map keeps colliding ones in a tree.
   */
  private static final class Element implements Comparable<Element> {
    private final IndexDefinition definition;
    private final Value value;
    private final int hash;

    /** The bits of the versions that have it. */
    private int versions;

    /** Null until it is needed. */
    private byte[] bytes;

    Element(IndexDefinition definition, Value value) {
      this.definition = definition;
      this.value = value;
      int sum = 0;
      for (Object part : value.parts()) {
        sum = 31 * sum + hashOf(part);
      }
      this.hash = sum;
    }

    /** Only texts and decimals can differ although their bytes are equal. */
    private int hashOf(Object part) {
      if (part instanceof BigDecimal) {
        return Arrays.hashCode(KeyBytes.unlimited().add(part).toArray());
      }
      return Objects.hashCode(part instanceof String text ? definition.normalize(text) : part);
    }

    boolean isIn(int version) {
      return (versions & version) != 0;
    }

    byte[] bytes() {
      if (bytes == null) {
        bytes = definition.encode(value);
      }
      return bytes;
    }

    @Override
    public int compareTo(Element other) {
      return RowTree.ORDER.compare(bytes(), other.bytes());
    }

    @Override
    public boolean equals(Object object) {
      return object instanceof Element other
          && (value.equals(other.value) || compareTo(other) == 0);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
