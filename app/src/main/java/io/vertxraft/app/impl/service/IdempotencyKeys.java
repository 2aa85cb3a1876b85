package io.vertxraft.app.impl.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.impl.rows.ManagedState;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RowIndex;
import java.util.Base64;

/**
 * The retained idempotency keys of a state. They are rows of containers that no release declares,
 * so every release saves and counts them like those of another release.
 */
public record IdempotencyKeys(ManagedState<?> state) {
  /** By key: the digest of the write, a space and its encoded reply, as one JSON string. */
  private static final String OUTCOMES = RowIndex.KEYS;

  /**
   * By the log time of the removal, padded with zeros, and the key. That is one text, because
   * earlier tools print no other key of an undeclared container.
   */
  private static final String EXPIRIES = RowIndex.KEY_EXPIRIES;

  private static final byte[] PRESENT = "true".getBytes(UTF_8);

  private static final int TIME_DIGITS = 15;

  /** The keys of one interval are removed together. */
  private static final long INTERVAL_MS = 1_000;

  private static byte[] rowKey(String key) {
    return new KeyBytes().add(key).toArray();
  }

  private static String textOf(byte[] rowKey) {
    return (String) KeyBytes.parts(rowKey).get(0);
  }

  /**
   * Returns the reply of the key's first write, or null if the key is not retained.
   *
   * @throws CommandRefusedException if that was another write
   */
  public Buffer replyTo(String key, String digest) {
    byte[] row = state.table(OUTCOMES).rows().get(rowKey(key));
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
    return state.table(OUTCOMES).rows().get(rowKey(key)) != null;
  }

  /** Retains a new key until a log time, as part of the current write. */
  public void add(String key, String digest, Buffer reply, long untilMs, RowChanges effects) {
    String outcome = digest + " " + Base64.getEncoder().encodeToString(reply.getBytes());
    long dueMs = (untilMs / INTERVAL_MS + 1) * INTERVAL_MS;
    put(OUTCOMES, rowKey(key), ('"' + outcome + '"').getBytes(UTF_8), effects);
    String time = Long.toString(dueMs);
    put(EXPIRIES, rowKey("0".repeat(TIME_DIGITS - time.length()) + time + key), PRESENT, effects);
  }

  /** Returns the log time at which the next key is removed, or {@link Long#MAX_VALUE}. */
  public long nextDueMs() {
    RowTree<byte[]> expiries = state.table(EXPIRIES).rows();
    return expiries.isEmpty()
        ? Long.MAX_VALUE
        : Long.parseLong(textOf(expiries.keyAt(0)), 0, TIME_DIGITS, 10);
  }

  /** Removes the key that is due next. */
  public void removeNext(RowChanges effects) {
    byte[] first = state.table(EXPIRIES).rows().keyAt(0);
    put(OUTCOMES, rowKey(textOf(first).substring(TIME_DIGITS)), null, effects);
    put(EXPIRIES, first, null, effects);
  }

  private void put(String container, byte[] key, byte[] value, RowChanges effects) {
    effects.put(container, key, value);
    state.put(container, key, value);
  }
}
