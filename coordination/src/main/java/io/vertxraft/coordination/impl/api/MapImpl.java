package io.vertxraft.coordination.impl.api;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertxraft.Codec;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.CoordinationLock;
import io.vertxraft.coordination.CoordinationMap;
import io.vertxraft.coordination.JobRun;
import io.vertxraft.coordination.LeaderTerm;
import io.vertxraft.coordination.MapEntry;
import io.vertxraft.coordination.MapWatch;
import io.vertxraft.coordination.PutOptions;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.host.Callers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A typed map. Its codecs run on the caller's context, never on the client's. */
final class MapImpl<K, V> implements CoordinationMap<K, V> {
  private final CoordinationImpl owner;
  private final String name;
  private final Codec<K> keys;
  private final Codec<V> values;

  /** The grant that writes depend on, or null. */
  private final WriteGuard guard;

  private record Entry<K, V>(K key, V value, long version, boolean isRemoved)
      implements MapEntry<K, V> {}

  MapImpl(CoordinationImpl owner, String name, Codec<K> keys, Codec<V> values) {
    this(owner, name, keys, values, null);
  }

  private MapImpl(
      CoordinationImpl owner, String name, Codec<K> keys, Codec<V> values, WriteGuard guard) {
    this.guard = guard;
    this.owner = owner;
    this.name = name;
    this.keys = keys;
    this.values = values;
  }

  private <T> Bytes encode(Codec<T> codec, String what, T object) {
    requireNonNull(object, what);
    try {
      return Bytes.of(codec.encode(object));
    } catch (Exception e) {
      throw codecFailure("encode", what, e);
    }
  }

  private <T> T decode(Codec<T> codec, String what, Bytes bytes) {
    try {
      return codec.decode(bytes.toBuffer());
    } catch (Exception e) {
      throw codecFailure("decode", what, e);
    }
  }

  private CoordinationException codecFailure(String verb, String what, Exception cause) {
    return new CoordinationException(
        Reason.INVALID, format("cannot %s a %s of map '%s': %s", verb, what, name, cause), cause);
  }

  /** Decodes an entry; a null value is a removal. */
  MapEntry<K, V> entry(Bytes key, Bytes value, long version) {
    V decoded = value == null ? null : decode(values, "value", value);
    return new Entry<>(decode(keys, "key", key), decoded, version, value == null);
  }

  /** Runs a call with an encoded key, and turns the failure of a codec into that of the call. */
  private <T> Future<T> withKey(K key, Function<Bytes, Future<T>> call) {
    try {
      return call.apply(encode(keys, "key", key));
    } catch (CoordinationException e) {
      return Callers.bind(owner.vertx(), Future.failedFuture(e));
    }
  }

  private <T> Future<Page<T>> read(Query<T> query, Bytes key) {
    return owner.read(query, key.length(), () -> Protocol.checkKey(name, key));
  }

  @Override
  public Future<V> get(K key) {
    return getEntry(key).map(entry -> entry == null ? null : entry.value());
  }

  @Override
  public Future<MapEntry<K, V>> getEntry(K key) {
    return withKey(key, bytes -> read(new Query.Get(owner.cluster(), name, bytes), bytes))
        .map(Page::first)
        .map(found -> found == null ? null : entry(found.key(), found.value(), found.version()));
  }

  @Override
  public Future<Long> put(K key, V value) {
    return put(key, value, new PutOptions());
  }

  @Override
  public Future<Long> put(K key, V value, PutOptions options) {
    long version = options.getIfVersion();
    return put(
        key,
        value,
        options,
        version == PutOptions.ANY_VERSION ? Condition.ALWAYS : Condition.version(version));
  }

  private Future<Long> put(K key, V value, PutOptions options, Condition condition) {
    return withKey(
        key,
        bytes -> {
          Op.Put op =
              new Op.Put(
                  name,
                  bytes,
                  encode(values, "value", value),
                  options.getTtlMs(),
                  condition,
                  false);
          return submit(op, options.isEphemeral(), (long) bytes.length() + op.value().length())
              .map(reply -> version(op, reply));
        });
  }

  private long version(Op.Put op, Reply reply) {
    if (!reply.isOk()) {
      throw new CoordinationException(
          Reason.VERSION_CONFLICT,
          format(
              "the entry in map '%s' has version %d, not %d: read it again",
              name, reply.previous(), op.condition().version()));
    }
    return reply.value();
  }

  @Override
  public Future<Boolean> remove(K key) {
    return remove(key, Condition.ALWAYS);
  }

  @Override
  public Future<Boolean> remove(K key, long ifVersion) {
    return remove(key, Condition.version(ifVersion));
  }

  private Future<Boolean> remove(K key, Condition condition) {
    return withKey(
            key,
            bytes -> submit(new Op.Remove(name, bytes, condition, false), false, bytes.length()))
        .map(Reply::isOk);
  }

  @Override
  public Future<Long> clear() {
    return submit(new Op.Clear(name), false, 0).map(Reply::value);
  }

  @Override
  public Future<Long> size() {
    return read(new Query.Maps(owner.cluster(), name), Bytes.EMPTY)
        .map(page -> page.first() == null ? 0 : page.first().entries());
  }

  private Future<List<Views.Entry>> list(boolean keysOnly) {
    return read(new Query.Entries(owner.cluster(), name, Bytes.EMPTY, keysOnly), Bytes.EMPTY)
        .map(Page::items);
  }

  @Override
  public Future<List<K>> keys() {
    return list(true).map(all -> all.stream().map(one -> decode(keys, "key", one.key())).toList());
  }

  @Override
  public Future<Map<K, V>> entries() {
    return list(false)
        .map(
            all -> {
              Map<K, V> entries = new LinkedHashMap<>();
              for (Views.Entry one : all) {
                entries.put(decode(keys, "key", one.key()), decode(values, "value", one.value()));
              }
              return entries;
            });
  }

  @Override
  public MapWatch<K, V> watch() {
    return new MapWatchImpl<>(owner, this, name, Bytes.EMPTY);
  }

  @Override
  public MapWatch<K, V> watch(K prefix) {
    return new MapWatchImpl<>(owner, this, name, encode(keys, "key", prefix));
  }

  @Override
  public CoordinationMap<K, V> whileHeld(CoordinationLock lock) {
    requireNonNull(lock, "lock");
    return guardedBy(new WriteGuard.OfLock(LockKind.LOCK, lock.name(), lock.fencingToken()));
  }

  @Override
  public CoordinationMap<K, V> whileHeld(LeaderTerm term) {
    return guardedBy(WriteGuard.of(term));
  }

  @Override
  public CoordinationMap<K, V> whileHeld(JobRun run) {
    return guardedBy(WriteGuard.of(run));
  }

  private CoordinationMap<K, V> guardedBy(WriteGuard next) {
    if (guard != null) {
      throw new IllegalStateException(
          format("this view already depends on %s: a write can depend on only one", guard));
    }
    if (next instanceof WriteGuard.OfRun run && !run.nodeId().equals(owner.nodeId())) {
      throw new IllegalArgumentException(
          format(
              "%s belongs to another node than map '%s': get both from one Coordination",
              run, name));
    }
    return new MapImpl<>(owner, name, keys, values, next);
  }

  private Future<Reply> submit(Op.Data op, boolean ephemeral, long bytes) {
    return guard == null
        ? owner.submit(WriteGuard.unguarded(op, ephemeral), bytes)
        : owner.call(bytes, client -> guard.submit(client, op, ephemeral));
  }
}
