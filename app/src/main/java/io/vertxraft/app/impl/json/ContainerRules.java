package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.JavaType;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Classifies maps and collections, and defines the order of those that promise none. */
@SuppressWarnings("serial")
final class ContainerRules {
  /** The natural order, extended so that a lookup never throws where a hash table would not. */
  @SuppressWarnings("unchecked")
  static final Comparator<Object> KEY_ORDER =
      Comparator.nullsFirst(
          (a, b) ->
              a.getClass() == b.getClass()
                  ? ((Comparable<Object>) a).compareTo(b)
                  : a.getClass().getName().compareTo(b.getClass().getName()));

  private ContainerRules() {}

  /** A map in {@link #KEY_ORDER}. */
  public static final class SortedKeys<K, V> extends TreeMap<K, V> {
    SortedKeys() {
      super(KEY_ORDER);
    }
  }

  /** A set in {@link #KEY_ORDER}. */
  public static final class SortedElements<E> extends TreeSet<E> {
    SortedElements() {
      super(KEY_ORDER);
    }
  }

  /** Returns whether this is a map or collection of the JDK. */
  static boolean isContainer(JavaType type) {
    return (type.isMapLikeType() || type.isCollectionLikeType())
        && Fields.isOfJdk(type.getRawClass());
  }

  /** Returns whether the keys or elements have a natural order that agrees with equals. */
  static boolean hasSimpleKeys(JavaType container) {
    JavaType key = container.isMapLikeType() ? container.getKeyType() : container.getContentType();
    return key.hasRawClass(String.class)
        || key.hasRawClass(Long.class)
        || key.hasRawClass(Integer.class);
  }

  /** Returns whether a container of this type is loaded in {@link #KEY_ORDER}. */
  static boolean loadsSorted(JavaType type) {
    return (type.hasRawClass(Map.class) || type.hasRawClass(Set.class)) && hasSimpleKeys(type);
  }
}
