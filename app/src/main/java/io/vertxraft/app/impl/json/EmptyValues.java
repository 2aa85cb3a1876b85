package io.vertxraft.app.impl.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.NullSerializer;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.format.CallMarks;
import io.vertxraft.app.impl.json.EmptyProperty.Kind;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Marks the properties of a write, query or task that are set although they are false, 0 or empty.
 * Only the sender can tell {@code Boolean.FALSE} from an unset {@code boolean}. Thread-safe.
 */
final class EmptyValues {
  /** Writes the value of each primitive property as null. */
  private final Supplier<ObjectMapper> withoutPrimitives;

  /** Takes a mapper of writes that has the module {@link #withoutPrimitives()}. */
  EmptyValues(Supplier<ObjectMapper> withoutPrimitives) {
    this.withoutPrimitives = withoutPrimitives;
  }

  @SuppressWarnings("serial")
  static SimpleModule withoutPrimitives() {
    return new SimpleModule("vertx-raft-without-primitives")
        .setSerializerModifier(
            new BeanSerializerModifier() {
              @Override
              public List<BeanPropertyWriter> changeProperties(
                  SerializationConfig config,
                  BeanDescription bean,
                  List<BeanPropertyWriter> properties) {
                properties.stream()
                    .filter(each -> each.getType().isPrimitive() && !each.hasSerializer())
                    .forEach(each -> each.assignSerializer(NullSerializer.instance));
                return properties;
              }
            });
  }

  /** Returns the JSON of a value with {@link CallMarks#SET} before each such property's value. */
  Buffer mark(Object value, Buffer json) {
    List<EmptyProperty> found = EmptyProperty.in(json.toString(ISO_8859_1));
    if (found.stream().anyMatch(each -> each.kind() != Kind.EMPTY)) {
      removePrimitives(found, value);
    }
    if (found.isEmpty()) {
      return json;
    }
    Buffer marked = Buffer.buffer(json.length() + found.size());
    int copied = 0;
    for (EmptyProperty each : found) {
      marked.appendBuffer(json, copied, each.at() - copied).appendByte(CallMarks.SET);
      copied = each.at();
    }
    return marked.appendBuffer(json, copied, json.length() - copied);
  }

  private void removePrimitives(List<EmptyProperty> found, Object value) {
    byte[] json;
    try {
      json = withoutPrimitives.get().writeValueAsBytes(value);
    } catch (IOException needsTheApplicationsMapper) {
      // A property of an unknown type counts as set.
      return;
    }
    Set<String> set = new HashSet<>();
    EmptyProperty.in(new String(json, ISO_8859_1)).forEach(each -> set.add(each.key()));
    found.removeIf(each -> each.kind() != Kind.EMPTY && !set.contains(each.key()));
  }

  /** Returns the {@linkplain EmptyProperty#key keys} of the marked properties. */
  static Set<String> markedIn(Buffer json) {
    Set<String> keys = new HashSet<>();
    for (EmptyProperty each : EmptyProperty.in(json.toString(ISO_8859_1))) {
      if (json.getByte(each.at() - 1) == CallMarks.SET) {
        keys.add(each.key());
      }
    }
    return keys;
  }
}
