package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonMapping;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Visits the objects that the JSON of a value consists of. Thread-safe. */
final class ValueWalk {
  /** So many characters, bytes or primitive elements count as one object. */
  private static final int UNITS_PER_OBJECT = 64;

  /** A deeper value counts as large, which also ends the walk of a cycle. */
  private static final int SMALL_DEPTH_MAX = 100;

  private final JsonMapping<Object> mapping;
  private final Map<Class<?>, List<Field>> fields = new ConcurrentHashMap<>();

  ValueWalk(JsonMapping<Object> mapping) {
    this.mapping = mapping;
  }

  /** Passes a value and each object within it to a consumer, once. */
  void forEachObject(Object root, Consumer<Object> consumer) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Iterable<?>> pending = new ArrayDeque<>();
    pending.add(Collections.singleton(root));
    while (!pending.isEmpty()) {
      for (Object value : pending.remove()) {
        if (value != null && seen.add(value)) {
          consumer.accept(value);
          pending.add(partsOf(value));
        }
      }
    }
  }

  /** Returns whether a value has more than so many objects, in time that is bounded by that. */
  boolean exceeds(Object root, int objects) {
    return budgetAfter(root, objects, 0) < 0;
  }

  private int budgetAfter(Object value, int budget, int depth) {
    if (depth >= SMALL_DEPTH_MAX) {
      return -1;
    } else if (value == null) {
      return budget - 1;
    }
    int rest = budget - 1 - lengthOf(value) / UNITS_PER_OBJECT;
    for (Object part : partsOf(value)) {
      if (rest < 0) {
        break;
      }
      rest = budgetAfter(part, rest, depth + 1);
    }
    return rest;
  }

  private static int lengthOf(Object value) {
    if (value instanceof String text) {
      return text.length();
    } else if (value instanceof Buffer buffer) {
      return buffer.length();
    }
    return value.getClass().isArray() ? Array.getLength(value) : 0;
  }

  private Iterable<?> partsOf(Object value) {
    if (value instanceof String || value instanceof Enum || value instanceof Buffer) {
      return List.of();
    } else if (value instanceof Collection<?> elements) {
      return elements;
    } else if (value instanceof Map<?, ?> map) {
      return keysAndValues(map);
    } else if (value instanceof Map.Entry<?, ?> entry && Fields.isOfJdk(value.getClass())) {
      return Arrays.asList(entry.getKey(), entry.getValue());
    } else if (value instanceof Object[] elements) {
      return Arrays.asList(elements);
    } else if (value instanceof Optional<?> optional) {
      return Collections.singleton(optional.orElse(null));
    } else if (value instanceof AtomicReference<?> reference) {
      return Collections.singleton(reference.get());
    } else if (value instanceof JsonObject object) {
      return keysAndValues(object.getMap());
    } else if (value instanceof JsonArray array) {
      return array.getList();
    }
    List<Field> own = fields.computeIfAbsent(value.getClass(), this::writtenFields);
    return own.isEmpty() ? own : own.stream().map(field -> Fields.valueOf(field, value)).toList();
  }

  /** Is lazy, so that a large map takes no time beyond the budget. */
  private static Iterable<Object> keysAndValues(Map<?, ?> map) {
    return () ->
        map.entrySet().stream()
            .<Object>mapMulti(
                (entry, parts) -> {
                  parts.accept(entry.getKey());
                  parts.accept(entry.getValue());
                })
            .iterator();
  }

  /** Returns none for a value class with a serializer of its own, whose fields may be caches. */
  private List<Field> writtenFields(Class<?> type) {
    if (type.isArray()
        || Fields.isOfJdk(type)
        || (Fields.overrides(type, "hashCode") && !type.isRecord() && !isWrittenByFields(type))) {
      return List.of();
    }
    return mapping.fieldsOf(type).stream()
        .filter(field -> !field.isAnnotationPresent(JsonBackReference.class))
        .toList();
  }

  private boolean isWrittenByFields(Class<?> type) {
    try {
      return mapping.extendedMapper().getSerializerProviderInstance().findValueSerializer(type)
          instanceof BeanSerializerBase;
    } catch (JsonMappingException reportedWhenWritten) {
      return true;
    }
  }
}
