package io.vertxraft.coordination;

import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.annotations.Nullable;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/**
 * A map with versioned entries. Operations on single entries are linearizable, and the writes of
 * one context are applied in the order of their calls. Keys and values must not be null. A codec's
 * exception fails the call.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
@VertxGen
public interface CoordinationMap<K, V> {
  /** Returns the value, or null. */
  Future<@Nullable V> get(K key);

  /** Returns the value with its version, or null. */
  Future<@Nullable MapEntry<K, V>> getEntry(K key);

  /** Writes an entry that does not expire, and returns its version. Versions only rise. */
  Future<Long> put(K key, V value);

  /** Writes an entry and returns its version. Fails with {@code VERSION_CONFLICT} on a mismatch. */
  Future<Long> put(K key, V value, PutOptions options);

  /** Removes an entry, and returns whether there was one. */
  Future<Boolean> remove(K key);

  /** Removes an entry if it has this version, and returns whether it had. */
  Future<Boolean> remove(K key, long ifVersion);

  /** Removes all entries atomically, and returns their number. */
  Future<Long> clear();

  /** Returns the number of entries. */
  Future<Long> size();

  /** Returns the keys in the order of their encodings; see {@link #entries()}. */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<List<K>> keys();

  /**
   * Returns the entries in the order of the encoded keys. More than 256 KiB are read in several
   * pages, which are not one atomic view.
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<Map<K, V>> entries();

  /** Watches all entries. */
  MapWatch<K, V> watch();

  /** Watches the entries whose encoded keys start with the encoding of a prefix. */
  MapWatch<K, V> watch(K prefix);

  /**
   * Returns a view whose writes the group applies only while this grant holds its lock. Otherwise
   * they fail with {@code LOCK_LOST}, even if the process paused after sending them.
   */
  default CoordinationMap<K, V> whileHeld(CoordinationLock lock) {
    throw new UnsupportedOperationException("this implementation has no guarded writes");
  }

  /**
   * Like {@link #whileHeld(CoordinationLock)}, for the term of a singleton or an election. A leader
   * that has been told to stop can write until it has stopped.
   */
  default CoordinationMap<K, V> whileHeld(LeaderTerm term) {
    throw new UnsupportedOperationException("this implementation has no guarded writes");
  }

  /**
   * Like {@link #whileHeld(CoordinationLock)}, for a job's run: no write is applied after another
   * run has started.
   *
   * @throws IllegalArgumentException if the run and this map belong to different nodes
   */
  default CoordinationMap<K, V> whileHeld(JobRun run) {
    throw new UnsupportedOperationException("this implementation has no guarded writes");
  }
}
