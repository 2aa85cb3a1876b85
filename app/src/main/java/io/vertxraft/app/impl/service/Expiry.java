package io.vertxraft.app.impl.service;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.joining;

import io.vertxraft.app.impl.index.DeclaredIndexes.Placed;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The rows of a state that have a deadline. Each map with {@link io.vertxraft.app.Expires} has an
 * index of them, so nothing here decodes a value. Only a recorded expiry removes rows.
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

  /** Returns the unconfirmed expiries that a leader must record now. */
  public List<Placed> recordable() {
    List<Placed> unconfirmed = state.types().expiries().unconfirmed();
    return unconfirmed.isEmpty() || state.isExpiryConfirmed()
        ? unconfirmed
        : unconfirmed.stream().filter(index -> tableOf(index).rows().isEmpty()).toList();
  }

  /** Returns the number of rows that a confirmation at this time would remove at once. */
  public long countOverdue(Instant now) {
    byte[] later = new KeyBytes().add(now.plusNanos(1)).toArray();
    return state.types().expiries().unconfirmed().stream()
        .mapToLong(index -> deadlinesOf(index).entries().rank(later))
        .sum();
  }

  /** Returns the text of the alarm {@code EXPIRY_UNCONFIRMED}, or null; on any thread. */
  public String alarm() {
    String waiting =
        state.types().expiries().unconfirmed().stream()
            .filter(index -> !tableOf(index).rows().isEmpty())
            .map(Placed::subject)
            .collect(joining(", "));
    return waiting.isEmpty()
        ? null
        : format(
            "the expiry of %s is new or changed, so this release removes no rows by it: once all"
                + " members run this release, count the overdue rows with 'raftctl confirm-expiry"
                + " --dry-run', and then run 'raftctl confirm-expiry'",
            waiting);
  }

  private Row first() {
    Row first = null;
    for (Placed index : state.types().expiries().confirmed()) {
      Row row = firstIn(deadlinesOf(index));
      if (row != null && (first == null || row.deadlineMs() < first.deadlineMs())) {
        first = row;
      }
    }
    return first;
  }

  private IndexTree deadlinesOf(Placed index) {
    return tableOf(index).indexes().trees().get(index.position());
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
    for (Placed index : state.types().expiries().confirmed()) {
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
