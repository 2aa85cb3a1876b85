package io.vertxraft.app.impl.state;

import io.vertxraft.app.StateValue;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** The only row of a container without keys. */
final class ManagedValue<V> implements StateValue<V> {
  final ManagedMap<Object, V> map;

  ManagedValue(ManagedMap<Object, V> map) {
    this.map = map;
  }

  @Override
  public V get() {
    return map.get(null);
  }

  @Override
  public V getOrDefault(V absent) {
    return map.getOrDefault(null, absent);
  }

  @Override
  public void set(V value) {
    if (value == null) {
      map.clear();
    } else {
      map.put(null, value);
    }
  }

  @Override
  public V update(UnaryOperator<V> change) {
    return map.update(null, change);
  }

  @Override
  public V merge(V value, BinaryOperator<V> combine) {
    return map.merge(null, value, combine);
  }

  @Override
  public String toString() {
    return String.valueOf(get());
  }
}
