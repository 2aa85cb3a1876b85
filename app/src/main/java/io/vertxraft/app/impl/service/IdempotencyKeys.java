package io.vertxraft.app.impl.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The retained idempotency keys of a state, by the {@linkplain KeyScopes names} of their rows. */
public final class IdempotencyKeys implements DueRows {
  /** The keys of one interval are removed together, because each removal wakes an idle group. */
  private static final long INTERVALS_PER_RETENTION = 24;

  private static final long INTERVAL_MS_MIN = 1_000;

  /** Precedes the prefix of a scope whose replies are being erased. No key is due so early. */
  public static final String ERASING = TextRows.padded(0);

  /**
   * A key in the order of the removals.
   *
   * @param usedMs the log time of its first use; negative if release 0.0.10 has stored it
   */
  public record Use(String position, long usedMs) {
    public String name() {
      return position.substring(TextRows.TIME_DIGITS);
    }
  }

  /** By name: a {@link RetainedKey}. */
  private final TextRows outcomes;

  /**
   * By the log time of the removal and the name: the log time of the first use. For an erasure: the
   * row key at which it continues.
   */
  private final TextRows expiries;

  public IdempotencyKeys(ManagedState<?> state) {
    this.outcomes = new TextRows(state, RowIndex.KEYS);
    this.expiries = new TextRows(state, RowIndex.KEY_EXPIRIES);
  }

  /** Returns a key, or null if it is not retained. A reply that awaits its erasure is left out. */
  public RetainedKey find(String name) {
    RetainedKey stored = stored(name);
    String prefix = stored == null ? null : KeyScopes.prefixIn(name);
    byte[] next = prefix == null ? null : nextToErase(prefix);
    return next != null && Arrays.compareUnsigned(TextRows.keyOf(name), next) >= 0
        ? RetainedKey.erased(stored.isExact())
        : stored;
  }

  private RetainedKey stored(String name) {
    byte[] row = outcomes.get(name);
    return row == null ? null : RetainedKey.parse(row);
  }

  /** Retains a new key from a log time on, as part of the current write. */
  public void add(String name, RetainedKey key, long timeMs, long retentionMs, RowChanges effects) {
    long intervalMs = Math.max(INTERVAL_MS_MIN, retentionMs / INTERVALS_PER_RETENTION);
    long untilMs = timeMs + retentionMs;
    long dueMs = (untilMs / intervalMs + 1) * intervalMs;
    outcomes.put(name, key.toRow(), effects);
    expiries.put(TextRows.padded(dueMs) + name, Long.toString(timeMs).getBytes(UTF_8), effects);
  }

  /** Returns the keys from a {@link Use#position} on; from the first for an empty one. */
  public Stream<Use> usesFrom(String position) {
    String low = position.isEmpty() ? TextRows.padded(1) : position;
    return StreamSupport.stream(
            expiries.table().rows().range(TextRows.keyOf(low), null, false).spliterator(), false)
        .map(IdempotencyKeys::useIn);
  }

  private static Use useIn(Map.Entry<byte[], byte[]> row) {
    boolean hasTime = !Arrays.equals(row.getValue(), TextRows.PRESENT);
    return new Use(
        TextRows.textOf(row.getKey()),
        hasTime ? Long.parseLong(new String(row.getValue(), UTF_8)) : -1);
  }

  /** Removes the key at a {@link Use#position}. */
  public void remove(String position, RowChanges effects) {
    outcomes.put(position.substring(TextRows.TIME_DIGITS), null, effects);
    expiries.put(position, null, effects);
  }

  /** Returns whether the row of a retained key still holds its reply. */
  public boolean holdsReply(String name) {
    return !stored(name).isErased();
  }

  /** Erases the reply of a retained key. */
  public void erase(String name, RowChanges effects) {
    outcomes.put(name, RetainedKey.erased(stored(name).isExact()).toRow(), effects);
  }

  /**
   * Hides the replies of a scope at once. They may exceed an entry, so {@link #removeNext} erases
   * them.
   */
  public void eraseScope(String scope, RowChanges effects) {
    String prefix = KeyScopes.prefixOf(scope);
    if (prefix.length() < KeyScopes.KEY_CHARS_MAX) {
      continueErasure(prefix, TextRows.keyOf(prefix), effects);
    }
  }

  private byte[] nextToErase(String prefix) {
    byte[] row = expiries.get(ERASING + prefix);
    return row == null
        ? null
        : Base64.getDecoder().decode(Arrays.copyOfRange(row, 1, row.length - 1));
  }

  /** Records the first key of a scope from a row key on, or ends the erasure if there is none. */
  private void continueErasure(String prefix, byte[] from, RowChanges effects) {
    byte[] next = firstOf(prefix, from);
    expiries.put(
        ERASING + prefix,
        next == null
            ? null
            : ('"' + Base64.getEncoder().encodeToString(next) + '"').getBytes(UTF_8),
        effects);
  }

  private byte[] firstOf(String prefix, byte[] from) {
    byte[] next = outcomes.table().rows().firstKey(from);
    return next != null && TextRows.textOf(next).startsWith(prefix) ? next : null;
  }

  private void eraseNext(String prefix, RowChanges effects) {
    byte[] key = nextToErase(prefix);
    String name = TextRows.textOf(key);
    // An operator may have removed it since.
    if (outcomes.get(name) != null) {
      erase(name, effects);
    }
    continueErasure(prefix, Arrays.copyOf(key, key.length + 1), effects);
  }

  /** Returns whether the replies of a scope are hidden, but still stored. */
  public boolean isErasing() {
    String first = first();
    return first != null && first.startsWith(ERASING);
  }

  /** Returns the log time of the next removal or erasure, or {@link Long#MAX_VALUE}. */
  public long nextDueMs() {
    String first = first();
    return first == null ? Long.MAX_VALUE : TextRows.timeIn(first, 0);
  }

  private String first() {
    byte[] key = expiries.table().rows().firstKey(null);
    return key == null ? null : TextRows.textOf(key);
  }

  @Override
  public long weight() {
    int erasures = expiries.table().rows().size() - outcomes.table().rows().size();
    return DueRows.weightOf(outcomes.table()) + erasures;
  }

  @Override
  public boolean removeNext(Moment at, RowChanges effects) {
    String first = first();
    if (first == null || TextRows.timeIn(first, 0) > at.timeMs()) {
      return false;
    } else if (first.startsWith(ERASING)) {
      eraseNext(first.substring(ERASING.length()), effects);
    } else {
      remove(first, effects);
    }
    return true;
  }
}
