package io.vertxraft.app.impl.json;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;

/**
 * Decoded containers that promise no order, like the hash tables that they stand for. They still
 * iterate alike on every member, which a hash table of enums does not.
 */
@SuppressWarnings("serial")
final class Unordered {
  private Unordered() {}

  /** A set. */
  public static final class Elements<E> extends LinkedHashSet<E> {
    @Override
    public Spliterator<E> spliterator() {
      return Spliterators.spliterator(this, Spliterator.DISTINCT);
    }
  }

  /** A map. */
  public static final class Entries<K, V> extends LinkedHashMap<K, V> {
    @Override
    public Set<K> keySet() {
      return new View<>(super.keySet());
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
      return new View<>(super.entrySet());
    }
  }

  private static final class View<E> extends AbstractSet<E> {
    private final Set<E> elements;

    View(Set<E> elements) {
      this.elements = elements;
    }

    @Override
    public boolean contains(Object element) {
      return elements.contains(element);
    }

    @Override
    public boolean remove(Object element) {
      return elements.remove(element);
    }

    @Override
    public Iterator<E> iterator() {
      return elements.iterator();
    }

    @Override
    public int size() {
      return elements.size();
    }
  }
}
