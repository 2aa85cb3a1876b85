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

  private final ObjectMapper mapper;

  /** Derives the text from the mapper of writes, which is not modified. */
  WriteContent(ObjectMapper writes) {
    SimpleModule module = new SimpleModule("vertx-raft-content");
    this.mapper = writes.copy().registerModule(module.setSerializerModifier(new WithoutUnset()));
  }

  String of(Object write) {
    try {
      return SORTING.writeValueAsString(SORTING.readTree(mapper.writeValueAsString(write)));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class WithoutUnset extends BeanSerializerModifier {
    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
      properties.replaceAll(each -> each.isUnwrapping() ? each : new IfSet(each));
      return properties;
    }
  }

  /** Omits what is null, 0, false or empty. */
  private static final class IfSet extends BeanPropertyWriter {
    private static final List<Object> EMPTY =
        List.of(
            false,
            '\0',
            "",
            Map.of(),
            JsonObject.of(),
            JsonArray.of(),
            OptionalInt.empty(),
            OptionalLong.empty(),
            OptionalDouble.empty(),
            OptionalInt.of(0),
            OptionalLong.of(0),
            OptionalDouble.of(0));

    IfSet(BeanPropertyWriter always) {
      super(always);
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider)
        throws Exception {
      Object value = get(bean);
      if (value != null && !isUnset(value)) {
        super.serializeAsField(bean, out, provider);
      }
    }

    private static boolean isUnset(Object value) {
      if (value instanceof Number number) {
        return number instanceof BigDecimal exact ? exact.signum() == 0 : number.doubleValue() == 0;
      } else if (value instanceof Optional<?> optional) {
        return optional.map(IfSet::isUnset).orElse(true);
      } else if (value instanceof Collection<?> elements) {
        return elements.isEmpty();
      }
      return value.getClass().isArray() ? Array.getLength(value) == 0 : EMPTY.contains(value);
    }
  }
}
