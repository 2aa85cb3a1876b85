package io.vertxraft.cluster.impl.data;

import io.vertxraft.Consistency;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** A blocking view of a map, for Vert.x HA. Its entry set is an unmodifiable copy. */
public final class RaftSyncMap<K, V> extends AbstractMap<K, V> {
  private final GroupCalls calls;
  private final ValueCodec codec;
  private final String name;
  private final BiPredicate<Object, Long> isListed;

  /** Creates a view; {@code isListed} selects the entries of the entry set by key and version. */
  public RaftSyncMap(
      GroupCalls calls, ValueCodec codec, String name, BiPredicate<Object, Long> isListed) {
    this.calls = calls;
    this.codec = codec;
    this.name = name;
    this.isListed = isListed;
  }

  private <T> Page<T> read(Query<T> query) {
    return calls.await(client -> client.readAll(Consistency.LINEARIZABLE, query));
  }

  private V write(Op.Data op) {
    return value(calls.await(client -> client.submit(op)).bytes());
  }

  @SuppressWarnings("unchecked")
  private V value(Bytes bytes) {
    return (V) codec.decode(bytes);
  }

  @Override
  public V get(Object key) {
    Views.Entry entry = read(new Query.Get(calls.cluster(), name, codec.encode(key))).first();
    return entry == null ? null : value(entry.value());
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public V put(K key, V value) {
    return write(
        new Op.Put(name, codec.encode(key), codec.encode(value), 0, Condition.ALWAYS, true));
  }

  @Override
  public V putIfAbsent(K key, V value) {
    return write(
        new Op.Put(name, codec.encode(key), codec.encode(value), 0, Condition.ABSENT, true));
  }

  @Override
  public V remove(Object key) {
    return write(new Op.Remove(name, codec.encode(key), Condition.ALWAYS, true));
  }

  @Override
  public void clear() {
    write(new Op.Clear(name));
  }

  @Override
  public Set<Map.Entry<K, V>> entrySet() {
    Map<K, V> copy = new LinkedHashMap<>();
    for (Views.Entry entry :
        read(new Query.Entries(calls.cluster(), name, Bytes.EMPTY, false)).items()) {
      @SuppressWarnings("unchecked")
      K key = (K) codec.decode(entry.key());
      if (isListed.test(key, entry.version())) {
        copy.put(key, value(entry.value()));
      }
    }
    return Collections.unmodifiableMap(copy).entrySet();
  }
}
