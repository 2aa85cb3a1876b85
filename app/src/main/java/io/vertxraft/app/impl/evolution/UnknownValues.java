package io.vertxraft.app.impl.evolution;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.types.ComponentFilter;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.ValueType;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/** Counts the values in a row that this release's classes lack, and the records that hold them. */
public final class UnknownValues implements ComponentFilter.Condition {
  private record Value(RecordType owner, String name, Json json) {}

  private final Map<Value, Integer> values = new HashMap<>();
  private final Map<RecordType, Integer> records = new HashMap<>();

  public static UnknownValues in(ValueType type, Json row) {
    UnknownValues found = new UnknownValues();
    new ComponentFilter(found, false).apply(type, row);
    return found;
  }

  @Override
  public void enter(RecordType owner, Map<String, Json> record) {
    records.merge(owner, 1, Integer::sum);
  }

  @Override
  public boolean test(RecordType owner, String name, Map<String, Json> record) {
    if (owner.isUnknown(name)) {
      values.merge(new Value(owner, name, record.get(name)), 1, Integer::sum);
    }
    return true;
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Throws an {@link IllegalArgumentException} if this row has a value that another lacks. */
  public void requireAmong(UnknownValues stored) {
    values.forEach(
        (value, count) -> {
          if (count > stored.values.getOrDefault(value, 0)) {
            throw new IllegalArgumentException(
                format(
                    "the leader's %s has no component %s, so it cannot set one: use %s",
                    value.owner().type().getSimpleName(),
                    value.name(),
                    new TreeSet<>(value.owner().names())));
          }
        });
  }

  /** Throws likewise if another row lacks more of these values than it lacks of their records. */
  public void requireKeptIn(UnknownValues next) {
    Map<Value, Integer> lostByName = new HashMap<>();
    values.forEach(
        (value, count) -> {
          RecordType owner = value.owner();
          int lost = Math.max(0, count - next.values.getOrDefault(value, 0));
          int removed = Math.max(0, records.get(owner) - next.records.getOrDefault(owner, 0));
          if (lostByName.merge(new Value(owner, value.name(), Json.NONE), lost, Integer::sum)
              > removed) {
            throw new IllegalArgumentException(
                format(
                    "the value would lose the component %s, which the leader's %s lacks: leave all"
                        + " such components as they are stored",
                    value.name(), owner.type().getSimpleName()));
          }
        });
  }
}
