package io.vertxraft.app.impl.json;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.Stream;

/** The order of a map or collection, beyond its content. */
enum ContainerKind {
  /** A list or queue, or a map or set that promises no order. */
  PLAIN,
  /** In the order of insertion. */
  LINKED,
  /** In the order of its keys. */
  SORTED,
  /** In the order of an enum's constants. */
  ENUM,
  /** A priority queue. */
  HEAP,
  /** A hash table that may change while it is iterated. */
  CONCURRENT;

  /** Returns whether a map or set of this kind promises an order. */
  boolean isOrdered() {
    return this != PLAIN && this != CONCURRENT;
  }

  /** Returns whether a class forwards to a mutable container that cannot be inspected. */
  private static boolean isWrapper(Class<?> type) {
    return Stream.of("Synchronized", "Checked", "SetFromMap", "AsLIFOQueue")
            .anyMatch(name -> type.getName().startsWith("java.util.Collections$" + name))
        || type.getName().equals("kotlin.collections.MutableMapWithDefaultImpl");
  }

  static ContainerKind of(Object container) {
    if (comparatorOf(container) == ContainerRules.KEY_ORDER) {
      return PLAIN;
    }
    ContainerKind kind = ofClass(container.getClass());
    if (kind != PLAIN || container instanceof HashMap || container instanceof HashSet) {
      return kind;
    }
    // In an immutable container, a single element has no order to keep.
    Object set = container instanceof Map<?, ?> map ? map.entrySet() : container;
    return set instanceof Set<?> elements
            && (elements.size() > 1 || isWrapper(container.getClass()))
            && elements.spliterator().hasCharacteristics(Spliterator.ORDERED)
        ? LINKED
        : PLAIN;
  }

  /** Returns the kind that all instances of a type have, or {@link #PLAIN}. */
  static ContainerKind ofClass(Class<?> type) {
    if (type == ArrayList.class
        || type == HashMap.class
        || type == HashSet.class
        || Unordered.Entries.class.isAssignableFrom(type)
        || type == Unordered.Elements.class) {
      return PLAIN;
    }
    if (LinkedHashMap.class.isAssignableFrom(type)
        || LinkedHashSet.class.isAssignableFrom(type)
        || type == CopyOnWriteArraySet.class) {
      return LINKED;
    }
    if (type == ConcurrentHashMap.class || type == ConcurrentHashMap.KeySetView.class) {
      return CONCURRENT;
    }
    if (SortedMap.class.isAssignableFrom(type) || SortedSet.class.isAssignableFrom(type)) {
      return SORTED;
    }
    if (EnumMap.class.isAssignableFrom(type) || EnumSet.class.isAssignableFrom(type)) {
      return ENUM;
    }
    return PriorityQueue.class.isAssignableFrom(type)
            || PriorityBlockingQueue.class.isAssignableFrom(type)
        ? HEAP
        : PLAIN;
  }

  /** Returns a container's comparator; null if it has none, or the natural order. */
  static Comparator<?> comparatorOf(Object container) {
    if (container instanceof SortedMap<?, ?> map) {
      return map.comparator();
    }
    if (container instanceof SortedSet<?> set) {
      return set.comparator();
    }
    if (container instanceof PriorityBlockingQueue<?> queue) {
      return queue.comparator();
    }
    return container instanceof PriorityQueue<?> queue ? queue.comparator() : null;
  }
}
