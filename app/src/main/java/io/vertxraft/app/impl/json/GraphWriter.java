package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Marks the values of a state with what their JSON does not say: identity and class. */
final class GraphWriter {
  private GraphWriter() {}

  /**
   * Marks the value that is written next.
   *
   * @param initial the name of the container that a load finds in the field, or null
   */
  static void announce(
      Object value, JavaType declared, BeanProperty property, String initial, JsonGenerator out) {
    if (value == null || value instanceof String || !(out instanceof Marks.Output marks)) {
      return;
    }
    String type;
    int tableBits = 0;
    if (value instanceof Map || value instanceof Collection) {
      type = ContainerTypes.nameOf(value, declared, property);
      tableBits = ContainerTypes.tableBits(value);
      boolean isDefault =
          initial == null
              ? "ArrayList".equals(type) && declared.hasRawClass(List.class)
              : initial.equals(type);
      type = isDefault ? null : type;
    } else {
      type = ValueTypes.nameOf(value, declared);
    }
    marks.markNext(type, tableBits, contentOf(value));
  }

  /** A {@code JsonObject} is a view of its map, and several may show the same one. */
  static Object contentOf(Object value) {
    if (value instanceof JsonObject object) {
      return object.getMap();
    }
    return value instanceof JsonArray array ? array.getList() : value;
  }

  /** Writes a {@code JsonObject}, a {@code JsonArray} or one of their values, once announced. */
  static void writeTree(Object value, JsonGenerator out, SerializerProvider provider)
      throws IOException {
    Object content = contentOf(value);
    JavaType untyped = ValueTypes.UNTYPED;
    if (content instanceof Map<?, ?> map) {
      out.writeStartObject();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        if (entry.getKey() == null) {
          provider.reportMappingProblem("a JsonObject has a null key: refuse such writes");
        }
        out.writeFieldName(entry.getKey().toString());
        announce(entry.getValue(), untyped, null, null, out);
        writeTree(entry.getValue(), out, provider);
      }
      out.writeEndObject();
    } else if (content instanceof List<?> list) {
      out.writeStartArray();
      for (Object element : list) {
        announce(element, untyped, null, null, out);
        writeTree(element, out, provider);
      }
      out.writeEndArray();
    } else {
      provider.defaultSerializeValue(value, out);
    }
  }

  /** A property that announces its values. */
  @SuppressWarnings("serial")
  static final class Property extends BeanPropertyWriter {
    private final String initial;

    Property(BeanPropertyWriter standard, PropertyName name, String initial) {
      super(standard, name);
      this.initial = initial;
    }

    @Override
    protected BeanPropertyWriter _new(PropertyName name) {
      return new Property(this, name, initial);
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider)
        throws Exception {
      announce(get(bean), getType(), this, initial, out);
      super.serializeAsField(bean, out, provider);
      if (out instanceof Marks.Output marks) {
        // The property may have been omitted.
        marks.markNext(null, 0, null);
      }
    }
  }
}
