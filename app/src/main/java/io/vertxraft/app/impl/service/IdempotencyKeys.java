package io.vertxraft.app.impl.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.impl.rows.ManagedState;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.impl.rows.KeyBytes;
import java.util.Base64;
import java.util.List;

/**
 * The retained idempotency keys of a state. They are rows of containers that no release declares,
 * so every release saves and counts them like those of another release.
 */
public record IdempotencyKeys(ManagedState<?> state) {
  /** By key: the digest of the write, a space and its encoded reply, as one JSON string. */
  private static final String OUTCOMES = "raft.keys";

  /** By the log time of the removal and the key. */
  private static final String EXPIRIES = "raft.keys.due";

  private static final byte[] PRESENT = "true".getBytes(UTF_8);

  /** The keys of one interval are removed together. */
  private static final long INTERVAL_MS = 1_000;

  private static byte[] rowKey(String key) {
    return new KeyBytes().add(key).toArray();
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
    put(EXPIRIES, new KeyBytes().add(dueMs).add(key).toArray(), PRESENT, effects);
  }

  /** Returns the log time at which the next key is removed, or {@link Long#MAX_VALUE}. */
  public long nextDueMs() {
    RowTree<byte[]> expiries = state.table(EXPIRIES).rows();
    return expiries.isEmpty() ? Long.MAX_VALUE : (Long) KeyBytes.parts(expiries.keyAt(0)).get(0);
  }

  /** Removes the key that is due next. */
  public void removeNext(RowChanges effects) {
    byte[] first = state.table(EXPIRIES).rows().keyAt(0);
    List<Object> parts = KeyBytes.parts(first);
    put(OUTCOMES, rowKey((String) parts.get(1)), null, effects);
    put(EXPIRIES, first, null, effects);
  }

  private void put(String container, byte[] key, byte[] value, RowChanges effects) {
    effects.put(container, key, value);
    state.put(container, key, value);
  }
}
