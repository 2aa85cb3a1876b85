package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Returns an ASCII text that is equal for equal writes, also of another release whose records have
 * further components that are unset. Thread-safe.
 */
@SuppressWarnings("serial")
final class WriteContent {
  private static final ObjectMapper SORTING =
      new ObjectMapper(JsonText.textFactory())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .configure(JsonWriteFeature.ESCAPE_NON_ASCII.mappedFeature(), true)
          .configure(JsonNodeFeature.WRITE_PROPERTIES_SORTED, true);

  private static final ObjectMapper SORTING_WITH_SCALES =
      SORTING.copy().configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

  private final ObjectMapper exact;

  /** Gives the text of release 0.0.10. */
  private final ObjectMapper loose;

  /** Derives the text from the mapper of writes, which is not modified. */
  WriteContent(ObjectMapper writes) {
    this.exact = withoutUnset(writes, true);
    this.loose = withoutUnset(writes, false);
  }

  private static ObjectMapper withoutUnset(ObjectMapper writes, boolean isExact) {
    SimpleModule module = new SimpleModule("vertx-raft-content");
    return writes.copy().registerModule(module.setSerializerModifier(new WithoutUnset(isExact)));
  }

  /**
   * Returns the text of a write.
   *
   * @param isExact false to omit every component that is 0, false or empty, and the scale of
   *     numbers
   */
  String of(Object write, boolean isExact) {
    ObjectMapper sorting = isExact ? SORTING_WITH_SCALES : SORTING;
    try {
      String json = (isExact ? exact : loose).writeValueAsString(write);
      return sorting.writeValueAsString(sorting.readTree(json));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class WithoutUnset extends BeanSerializerModifier {
    private final boolean isExact;

    WithoutUnset(boolean isExact) {
      this.isExact = isExact;
    }

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
      properties.replaceAll(each -> each.isUnwrapping() ? each : new IfSet(each, isExact));
      return properties;
    }
  }

  /** Omits what a release without the component would leave in it. */
  private static final class IfSet extends BeanPropertyWriter {
    private static final List<Object> ABSENT =
        List.of(
            Optional.empty(), OptionalInt.empty(), OptionalLong.empty(), OptionalDouble.empty());

    private static final List<Object> EMPTY =
        List.of(
            false,
            '\0',
            "",
            Map.of(),
            JsonObject.of(),
            JsonArray.of(),
            OptionalInt.of(0),
            OptionalLong.of(0),
            OptionalDouble.of(0));

    private final boolean keepsEmpty;

    IfSet(BeanPropertyWriter always, boolean isExact) {
      super(always);
      this.keepsEmpty = isExact && !always.getType().isPrimitive();
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider)
        throws Exception {
      Object value = get(bean);
      if (value != null && !ABSENT.contains(value) && (keepsEmpty || !isEmpty(value))) {
        super.serializeAsField(bean, out, provider);
      }
    }

    private static boolean isEmpty(Object value) {
      if (value instanceof Number number) {
        return number instanceof BigDecimal exact ? exact.signum() == 0 : number.doubleValue() == 0;
      } else if (value instanceof Optional<?> optional) {
        return optional.map(IfSet::isEmpty).orElse(true);
      } else if (value instanceof Collection<?> elements) {
        return elements.isEmpty();
      }
      return value.getClass().isArray()
          ? Array.getLength(value) == 0
          : EMPTY.contains(value) || ABSENT.contains(value);
    }
  }
}
