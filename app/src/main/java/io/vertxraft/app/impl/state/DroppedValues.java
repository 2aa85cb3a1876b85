package io.vertxraft.app.impl.state;

import io.vertxraft.app.impl.types.CallerClasses;
import io.vertxraft.app.impl.types.ComponentFilter;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.RecordType;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the unknown values that one call may have lost: those that it has removed, if it has also
 * stored a record that it has built of that class or its sealed family, and which may be a copy.
 */
final class DroppedValues {
  /** Identifies a row. */
  record Row(Rows rows, ByteBuffer key) {
    Row(Rows rows, byte[] key) {
      this(rows, ByteBuffer.wrap(key));
    }
  }

  private record Value(Class<?> owner, String name, Json json) {}

  private final CallerClasses caller;

  /** The rows that the call has read or stored, as it found them; null for a new one. */
  private final Map<Row, byte[]> found = new LinkedHashMap<>();

  private final Set<Class<?>> built = new HashSet<>();

  DroppedValues(CallerClasses caller) {
    this.caller = caller;
  }

  void noteRow(Row row, byte[] value) {
    if (!found.containsKey(row)) {
      found.put(row, value);
    }
  }

  void noteBuilt(RecordType type) {
    built.add(type.type());
  }

  /** Returns the components, such as {@code Line.note}, once the handler has returned. */
  @SuppressWarnings({"ReferenceEquality", "ArrayEquals"})
  Set<String> components() {
    Map<Value, Integer> gained = new HashMap<>();
    found.forEach(
        (row, before) -> {
          byte[] after = row.rows().tree().get(row.key().array());
          if (after != before) {
            count(row.rows(), before, -1, gained);
            count(row.rows(), after, 1, gained);
          }
        });
    Set<String> components = new TreeSet<>();
    gained.forEach(
        (value, count) -> {
          if (count < 0 && built.stream().anyMatch(familyOf(value.owner())::isAssignableFrom)) {
            components.add(value.owner().getSimpleName() + "." + value.name());
          }
        });
    return components;
  }

  private void count(Rows rows, byte[] row, int sign, Map<Value, Integer> counts) {
    ComponentFilter.Condition counter =
        (owner, name, record) -> {
          if (owner.isUnknown(name) && !owner.discarded().contains(name)) {
            counts.merge(new Value(owner.type(), name, record.get(name)), sign, Integer::sum);
          } else if (caller.lacks(owner, name)) {
            // The handler may set another value.
            counts.merge(new Value(owner.type(), name, Json.NONE), sign, Integer::sum);
          }
          return true;
        };
    new ComponentFilter(counter, false).apply(rows.container().valueType(), Json.of(row));
  }

  /** Returns the outermost sealed supertype of a class, or else the class. */
  private static Class<?> familyOf(Class<?> type) {
    return Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
        .filter(Class::isSealed)
        .findFirst()
        .<Class<?>>map(DroppedValues::familyOf)
        .orElse(type);
  }
}
