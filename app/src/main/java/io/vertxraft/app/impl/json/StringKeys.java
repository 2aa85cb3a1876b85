package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.StdKeySerializers;
import io.vertxraft.app.impl.types.Components;
import java.io.IOException;

/**
 * Writes a map's key that is an immutable class of one string as that string. Jackson reads such a
 * key with its constructor, but writes its {@code toString}, such as {@code UserId(text=ada)}.
 */
@SuppressWarnings("serial")
final class StringKeys extends BeanSerializerModifier {
  private final ObjectMapper plain;

  StringKeys(ObjectMapper plain) {
    this.plain = plain;
  }

  /** Returns whether a type is a map with such keys. */
  boolean areIn(JavaType type) {
    return type.isMapLikeType() && componentsOf(type.getKeyType()) != null;
  }

  private static Components componentsOf(JavaType key) {
    // The plain format maps the keys that are records or data classes.
    boolean isMapped = key.isRecordType() || KotlinData.isDataClass(key.getRawClass());
    Components components = isMapped ? null : Constructors.componentsOf(key);
    return components != null
            && components.size() == 1
            && components.type(0).hasRawClass(String.class)
        ? components
        : null;
  }

  @Override
  public JsonSerializer<?> modifyKeySerializer(
      SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> standard) {
    Components components =
        standard instanceof StdKeySerializers.Default ? componentsOf(type) : null;
    if (components == null) {
      return standard;
    }
    return new JsonSerializer<Object>() {
      @Override
      public void serialize(Object key, JsonGenerator out, SerializerProvider provider)
          throws IOException {
        Object text = isReadFromText(type, key) ? key : components.get(key, 0);
        out.writeFieldName(String.valueOf(text));
      }
    };
  }

  /** Such a key keeps its text, which logs and timers hold. */
  private boolean isReadFromText(JavaType type, Object key) {
    DeserializationContext context =
        ((DefaultDeserializationContext) plain.getDeserializationContext())
            .createDummyInstance(plain.getDeserializationConfig());
    try {
      return key.equals(
          context.findKeyDeserializer(type, null).deserializeKey(key.toString(), context));
    } catch (IOException | RuntimeException isNoKey) {
      return false;
    }
  }
}
