package io.vertxraft.app.impl.json;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decoded containers that promise no order, like the hash tables that they stand for. They still
 * iterate alike on every member, which a hash table of enums does not.
 */
final class Unordered {
  private Unordered() {}

  /** A set; also the view of a map's entries. */
  static final class Elements<E> extends AbstractSet<E> {
    private final Set<E> elements;

    Elements() {
      this(new LinkedHashSet<>());
    }

    private Elements(Set<E> elements) {
      this.elements = elements;
    }

    @Override
    public boolean add(E element) {
      return elements.add(element);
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

  /** A map. */
  static final class Entries<K, V> extends AbstractMap<K, V> {
    private final Map<K, V> entries = new LinkedHashMap<>();

    @Override
    public V put(K key, V value) {
      return entries.put(key, value);
    }

    @Override
    public V get(Object key) {
      return entries.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
      return entries.containsKey(key);
    }

    @Override
    public V remove(Object key) {
      return entries.remove(key);
    }

    @Override
    public Set<K> keySet() {
      return new Elements<>(entries.keySet());
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
      return new Elements<>(entries.entrySet());
    }
  }
}
