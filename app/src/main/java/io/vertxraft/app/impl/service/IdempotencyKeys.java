package io.vertxraft.app.impl.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.impl.rows.ManagedState;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.util.Base64;

/** The retained idempotency keys of a state. */
public final class IdempotencyKeys implements DueRows {
  /** The keys of one interval are removed together, because each removal wakes an idle group. */
  private static final long INTERVALS_PER_RETENTION = 24;

  private static final long INTERVAL_MS_MIN = 1_000;

  /** By key: the digest of the write, a space and its encoded reply, as one JSON string. */
  private final TextRows outcomes;

  /** By the log time of the removal and the key. */
  private final TextRows expiries;

  public IdempotencyKeys(ManagedState<?> state) {
    this.outcomes = new TextRows(state, RowIndex.KEYS);
    this.expiries = new TextRows(state, RowIndex.KEY_EXPIRIES);
  }

  /**
   * Returns the reply of the key's first write, or null if the key is not retained.
   *
   * @throws CommandRefusedException if that was another write
   */
  public Buffer replyTo(String key, String digest) {
    byte[] row = outcomes.get(key);
    if (row == null) {
      return null;
    }
    String[] outcome = new String(row, 1, row.length - 2, UTF_8).split(" ", 2);
    if (!outcome[0].equals(digest)) {
      throw new CommandRefusedException(
          Idempotent.KEY_REUSED,
          "the idempotency key was used for another write: use a new key for each request");
    }
    return Buffer.buffer(Base64.getDecoder().decode(outcome[1]));
  }

  public boolean isRetained(String key) {
    return outcomes.get(key) != null;
  }

  /** Retains a new key from a log time on, as part of the current write. */
  public void add(
      String key, String digest, Buffer reply, long timeMs, long retentionMs, RowChanges effects) {
    String outcome = digest + " " + Base64.getEncoder().encodeToString(reply.getBytes());
    long intervalMs = Math.max(INTERVAL_MS_MIN, retentionMs / INTERVALS_PER_RETENTION);
    long untilMs = timeMs + retentionMs;
    long dueMs = (untilMs / intervalMs + 1) * intervalMs;
    outcomes.put(key, ('"' + outcome + '"').getBytes(UTF_8), effects);
    expiries.put(TextRows.padded(dueMs) + key, TextRows.PRESENT, effects);
  }

  /** Returns the log time at which the next key is removed, or {@link Long#MAX_VALUE}. */
  public long nextDueMs() {
    String first = first();
    return first == null ? Long.MAX_VALUE : TextRows.timeIn(first, 0);
  }

  private String first() {
    byte[] key = expiries.table().rows().keyAt(0);
    return key == null ? null : TextRows.textOf(key);
  }

  @Override
  public long weight() {
    return DueRows.weightOf(outcomes.table());
  }

  @Override
  public boolean removeNext(Moment at, RowChanges effects) {
    String first = first();
    if (first == null || TextRows.timeIn(first, 0) > at.timeMs()) {
      return false;
    }
    outcomes.put(first.substring(TextRows.TIME_DIGITS), null, effects);
    expiries.put(first, null, effects);
    return true;
  }
}
