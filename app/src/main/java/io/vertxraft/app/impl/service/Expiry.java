package io.vertxraft.app.impl.service;

import io.vertxraft.app.impl.index.DeclaredIndexes.Placed;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.rows.ManagedState;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.rows.Table;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;

/**
 * The rows of a state that have a deadline. Each map with {@link io.vertxraft.app.Expires} has an
 * index of them, so nothing here decodes a value.
 */
public record Expiry(ManagedState<?> state) implements DueRows {
  /** Beyond these, no clock can reach a deadline, or has to. */
  private static final Instant LATEST = Instant.ofEpochMilli(Long.MAX_VALUE);

  private static final Instant EARLIEST = Instant.EPOCH;

  /** A row with its deadline, in milliseconds since the epoch. */
  private record Row(String map, byte[] key, long deadlineMs) {}

  /** Returns the earliest deadline, or {@link Long#MAX_VALUE}. */
  public long nextDeadlineMs() {
    Row first = first();
    return first == null ? Long.MAX_VALUE : first.deadlineMs();
  }

  private Row first() {
    Row first = null;
    for (Placed index : state.schema().expiries()) {
      Row row = firstIn(tableOf(index).indexes().trees().get(index.position()));
      if (row != null && (first == null || row.deadlineMs() < first.deadlineMs())) {
        first = row;
      }
    }
    return first;
  }

  private Table tableOf(Placed index) {
    return state.table(index.definition().map());
  }

  private static Row firstIn(IndexTree index) {
    if (index.entries().isEmpty()) {
      return null;
    }
    Map.Entry<byte[], Integer> entry = index.entries().iterator().next();
    byte[] bytes = entry.getKey();
    Instant deadline = (Instant) KeyBytes.parts(Arrays.copyOf(bytes, entry.getValue())).get(0);
    byte[] key = Arrays.copyOfRange(bytes, entry.getValue(), bytes.length);
    return new Row(index.definition().map(), key, roundedUp(deadline));
  }

  private static long roundedUp(Instant deadline) {
    if (deadline.isAfter(LATEST)) {
      return Long.MAX_VALUE;
    }
    return deadline.isBefore(EARLIEST) ? 0 : deadline.plusNanos(999_999).toEpochMilli();
  }

  @Override
  public long weight() {
    long sum = 0;
    for (Placed index : state.schema().expiries()) {
      sum += DueRows.weightOf(tableOf(index));
    }
    return sum;
  }

  @Override
  public boolean removeNext(Moment at, RowChanges effects) {
    Row first = first();
    if (first == null || first.deadlineMs() > at.passedWallMs()) {
      return false;
    }
    effects.put(first.map(), first.key(), null);
    state.put(first.map(), first.key(), null);
    return true;
  }
}
