package io.vertxraft.cluster.impl.data;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * An asynchronous map of Vert.x. Keys and values are encoded and decoded on the caller's context.
 */
public final class RaftAsyncMap<K, V> implements AsyncMap<K, V> {
  /** An entry, or with a null key the whole map. */
  private record Id(String map, Bytes key) {}

  private final GroupCalls calls;
  private final ValueCodec codec;
  private final String name;

  public RaftAsyncMap(GroupCalls calls, ValueCodec codec, String name) {
    this.calls = calls;
    this.codec = codec;
    this.name = name;
  }

  /** Turns a failure to encode into a failure of the call. */
  private <T> Future<T> withKey(K key, Function<Bytes, Future<T>> call) {
    try {
      return call.apply(codec.encode(key));
    } catch (CoordinationException e) {
      return calls.failed(e);
    }
  }

  private <T> Future<Page<T>> read(Bytes key, Query<T> query) {
    Bytes checked = key == null ? Bytes.EMPTY : key;
    return calls.read(
        new Id(name, key), checked.length(), () -> Protocol.checkKey(name, checked), query);
  }

  private Future<Reply> write(
      K key, V value, long ttl, Supplier<Condition> condition, boolean returnsValue) {
    // As with Hazelcast, an entry without a positive TTL does not expire.
    long ttlMs = Math.max(0, Math.min(ttl, Protocol.DURATION_MS_MAX));
    return withKey(
        key,
        bytes -> {
          Op.Put op =
              new Op.Put(
                  name, bytes, codec.encodeReadable(value), ttlMs, condition.get(), returnsValue);
          return calls.write(new Id(name, bytes), (long) bytes.length() + op.value().length(), op);
        });
  }

  private Future<Reply> delete(K key, Supplier<Condition> condition, boolean returnsValue) {
    return withKey(
        key,
        bytes ->
            calls.write(
                new Id(name, bytes),
                bytes.length(),
                new Op.Remove(name, bytes, condition.get(), returnsValue)));
  }

  private Supplier<Condition> equalTo(V value) {
    return () -> Condition.equalTo(codec.encode(value));
  }

  /** Only listings decode keys, so a write accepts a key that fails here. */
  @SuppressWarnings("unchecked")
  private K key(Bytes bytes) {
    try {
      return (K) codec.decode(bytes);
    } catch (CoordinationException e) {
      throw new CoordinationException(
          CoordinationException.Reason.INVALID,
          format("map '%s' has an unreadable key: %s", name, e.getMessage()),
          e);
    }
  }

  @SuppressWarnings("unchecked")
  private V value(Bytes bytes) {
    return (V) codec.decode(bytes);
  }

  /** Decodes the value that a write has displaced. Any other reason would promise no effect. */
  private V previous(Reply reply) {
    try {
      return value(reply.bytes());
    } catch (CoordinationException e) {
      throw new CoordinationException(
          CoordinationException.Reason.OUTCOME_UNKNOWN,
          format(
              "map '%s' was changed, but the previous value is unreadable: %s",
              name, e.getMessage()),
          e);
    }
  }

  @Override
  public Future<V> get(K key) {
    return withKey(key, bytes -> read(bytes, new Query.Get(calls.cluster(), name, bytes)))
        .map(page -> page.first() == null ? null : value(page.first().value()));
  }

  @Override
  public Future<Void> put(K key, V value) {
    return put(key, value, 0);
  }

  @Override
  public Future<Void> put(K key, V value, long ttl) {
    return write(key, value, ttl, () -> Condition.ALWAYS, false).mapEmpty();
  }

  @Override
  public Future<V> putIfAbsent(K key, V value) {
    return putIfAbsent(key, value, 0);
  }

  @Override
  public Future<V> putIfAbsent(K key, V value, long ttl) {
    return write(key, value, ttl, () -> Condition.ABSENT, true).map(reply -> value(reply.bytes()));
  }

  @Override
  public Future<V> remove(K key) {
    return delete(key, () -> Condition.ALWAYS, true).map(this::previous);
  }

  @Override
  public Future<Boolean> removeIfPresent(K key, V value) {
    return delete(key, equalTo(value), false).map(Reply::isOk);
  }

  @Override
  public Future<V> replace(K key, V value) {
    return replace(key, value, 0);
  }

  @Override
  public Future<V> replace(K key, V value, long ttl) {
    return write(key, value, ttl, () -> Condition.PRESENT, true).map(this::previous);
  }

  @Override
  public Future<Boolean> replaceIfPresent(K key, V oldValue, V newValue) {
    return replaceIfPresent(key, oldValue, newValue, 0);
  }

  @Override
  public Future<Boolean> replaceIfPresent(K key, V oldValue, V newValue, long ttl) {
    return write(key, newValue, ttl, equalTo(oldValue), false).map(Reply::isOk);
  }

  @Override
  public Future<Void> clear() {
    return calls.write(new Id(name, null), 0, new Op.Clear(name)).mapEmpty();
  }

  @Override
  public Future<Integer> size() {
    return read(null, new Query.Maps(calls.cluster(), name))
        .map(page -> page.first() == null ? 0 : Math.toIntExact(page.first().entries()));
  }

  private Future<List<Views.Entry>> list(boolean keysOnly) {
    return read(null, new Query.Entries(calls.cluster(), name, Bytes.EMPTY, keysOnly))
        .map(Page::items);
  }

  @Override
  public Future<Set<K>> keys() {
    return list(true)
        .map(
            all ->
                all.stream()
                    .map(entry -> key(entry.key()))
                    .collect(Collectors.toCollection(LinkedHashSet::new)));
  }

  @Override
  public Future<List<V>> values() {
    return list(false)
        .map(
            all ->
                all.stream()
                    .map(entry -> value(entry.value()))
                    .collect(Collectors.toCollection(ArrayList::new)));
  }

  @Override
  public Future<Map<K, V>> entries() {
    return list(false)
        .map(
            all -> {
              Map<K, V> entries = new LinkedHashMap<>();
              all.forEach(entry -> entries.put(key(entry.key()), value(entry.value())));
              return entries;
            });
  }
}
