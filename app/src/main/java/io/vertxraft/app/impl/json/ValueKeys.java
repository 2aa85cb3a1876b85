package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.std.StdKeyDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.Serializers;
import com.fasterxml.jackson.databind.ser.std.StdKeySerializers;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Lets records and other classes with {@code equals} be the keys of a map. Jackson alone writes
 * their {@code toString}, which it cannot read back.
 *
 * <p>A record of one component is written as that component, and anything else as its JSON text.
 */
@SuppressWarnings("serial")
final class ValueKeys extends SimpleModule {
  private static final JsonFactory TEXT = JsonText.textFactory();
  private static final List<Class<?>> PLAIN =
      List.of(String.class, long.class, int.class, UUID.class);

  /** A copy of the application's mapper, whose own mappings of keys take precedence. */
  private final ObjectMapper probe;

  ValueKeys(ObjectMapper probe) {
    super("vertx-raft-keys");
    this.probe = probe;
  }

  @Override
  public void setupModule(SetupContext context) {
    context.addKeySerializers(
        new Serializers.Base() {
          @Override
          public JsonSerializer<?> findSerializer(
              SerializationConfig config, JavaType type, BeanDescription bean) {
            return applies(type) ? new Writer(type, onlyComponent(type)) : null;
          }
        });
    context.addKeyDeserializers(
        (type, config, bean) -> applies(type) ? new Reader(type, onlyComponent(type)) : null);
  }

  /** Returns whether a key is read as a value of its type. */
  static boolean isOwn(KeyDeserializer reader) {
    return reader instanceof Reader;
  }

  private boolean applies(JavaType type) {
    Class<?> raw = type.getRawClass();
    boolean isValue =
        Fields.isOfJdk(raw)
            ? raw == List.class
            : !raw.isEnum() && (raw.isSealed() || Fields.overrides(raw, "hashCode"));
    try {
      if (!isValue
          || !(probe.getSerializerProviderInstance().findKeySerializer(type, null)
              instanceof StdKeySerializers.Default)) {
        return false;
      }
    } catch (JsonMappingException e) {
      return false;
    }
    KeyDeserializer standard = readerOf(type);
    return standard == null || (standard instanceof StdKeyDeserializer && hasGeneratedText(raw));
  }

  private KeyDeserializer readerOf(JavaType type) {
    try {
      return ((DefaultDeserializationContext) probe.getDeserializationContext())
          .createDummyInstance(probe.getDeserializationConfig())
          .findKeyDeserializer(type, null);
    } catch (JsonMappingException none) {
      return null;
    }
  }

  private static boolean hasGeneratedText(Class<?> type) {
    return !Fields.overrides(type, "toString")
        || KotlinData.isDataClass(type)
        || hasRecordText(type);
  }

  /** Returns whether a record has the compiler's {@code toString}, which is final. */
  private static boolean hasRecordText(Class<?> type) {
    return type.isRecord()
        && Arrays.stream(type.getDeclaredMethods())
            .anyMatch(
                each -> each.getName().equals("toString") && Modifier.isFinal(each.getModifiers()));
  }

  /** Returns the field of a record with one string or whole number, or null. */
  static Field onlyComponent(JavaType type) {
    List<Field> fields = Fields.fieldsOf(type.getRawClass()).toList();
    Field only = type.isRecordType() && fields.size() == 1 ? fields.get(0) : null;
    return only != null && PLAIN.contains(only.getType()) && only.trySetAccessible() ? only : null;
  }

  private static final class Writer extends JsonSerializer<Object> {
    private final JavaType type;
    private final Field only;

    Writer(JavaType type, Field only) {
      this.type = type;
      this.only = only;
    }

    @Override
    public void serialize(Object key, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      if (only != null) {
        Object component = Fields.valueOf(only, key);
        if (component == null) {
          throw JsonMappingException.from(
              provider,
              format(
                  "a key of type %s holds null, which JSON cannot hold: refuse such writes",
                  type.getRawClass().getName()));
        }
        out.writeFieldName(component.toString());
        return;
      }
      StringWriter text = new StringWriter();
      try (JsonGenerator inner = TEXT.createGenerator(text)) {
        JsonSerializer<Object> values =
            provider.findValueSerializer(provider.constructSpecializedType(type, key.getClass()));
        TypeSerializer tags = provider.findTypeSerializer(type);
        inner.setCodec(out.getCodec());
        if (tags == null) {
          values.serialize(key, inner, provider);
        } else {
          values.serializeWithType(key, inner, provider, tags);
        }
      }
      out.writeFieldName(text.toString());
    }
  }

  private static final class Reader extends KeyDeserializer {
    private final JavaType type;
    private final Field only;
    private final Constructor<?> constructor;

    Reader(JavaType type, Field only) {
      this.type = type;
      this.only = only;
      try {
        this.constructor =
            only == null ? null : type.getRawClass().getDeclaredConstructor(only.getType());
      } catch (NoSuchMethodException e) {
        throw new LinkageError(type + " has no canonical constructor", e);
      }
      if (constructor != null) {
        constructor.setAccessible(true);
      }
    }

    @Override
    public Object deserializeKey(String key, DeserializationContext context) throws IOException {
      if (only != null) {
        return create(key, context);
      }
      try (JsonParser inner = TEXT.createParser(key)) {
        inner.setCodec(context.getParser().getCodec());
        inner.nextToken();
        return context.readValue(inner, type);
      }
    }

    private Object create(String text, DeserializationContext context) throws IOException {
      Class<?> component = only.getType();
      try {
        if (component.isPrimitive()) {
          return constructor.newInstance(
              component == int.class
                  ? (Object) Integer.valueOf(text)
                  : (Object) Long.valueOf(text));
        }
        return constructor.newInstance(component == UUID.class ? UUID.fromString(text) : text);
      } catch (ReflectiveOperationException | IllegalArgumentException e) {
        // The JDK's parsers quote the key.
        Throwable cause = e instanceof ReflectiveOperationException ? e : null;
        throw JsonMappingException.from(
            context, format("a key is no valid %s", type.getRawClass().getName()), cause);
      }
    }
  }
}
