package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.Serializers;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.types.OptionalNumber;
import java.io.IOException;

/** Maps a class and its subclasses to one JSON token, through a class that Jackson knows. */
@SuppressWarnings("serial")
final class Converted extends SimpleModule {
  private final Class<?> type;
  private final Class<?> token;
  private final Codec.Step<Object, Object> to;
  private final Codec.Step<Object, Object> from;

  /** The value of JSON's null, and of an absent property. */
  private final Object empty;

  private Converted(
      Class<?> type,
      Class<?> token,
      Codec.Step<Object, Object> to,
      Codec.Step<Object, Object> from,
      Object empty) {
    super("vertx-raft-" + token.getSimpleName() + "-" + type.getName());
    this.type = type;
    this.token = token;
    this.to = to;
    this.from = from;
    this.empty = empty;
  }

  /** Maps an optional to its number, or to null. */
  static Converted optional(OptionalNumber form) {
    return new Converted(form.type(), form.content(), form::unwrap, form::wrap, form.wrap(null));
  }

  /** Maps a class to the Base64 of its codec's bytes. */
  static Converted codec(Class<?> type, Codec<Object> codec) {
    return new Converted(
        type,
        byte[].class,
        value -> codec.encode(value).getBytes(),
        bytes -> codec.decode(Buffer.buffer((byte[]) bytes)),
        null);
  }

  @Override
  public void setupModule(SetupContext context) {
    context.addSerializers(
        new Serializers.Base() {
          @Override
          public JsonSerializer<?> findSerializer(
              SerializationConfig config, JavaType found, BeanDescription bean) {
            return found.isTypeOrSubTypeOf(type) ? new Writer() : null;
          }
        });
    context.addDeserializers(
        new Deserializers.Base() {
          @Override
          public JsonDeserializer<?> findBeanDeserializer(
              JavaType found, DeserializationConfig config, BeanDescription bean) {
            return found.isTypeOrSubTypeOf(type) ? new Reader() : null;
          }
        });
  }

  private Object convert(Codec.Step<Object, Object> step, Object value) throws IOException {
    try {
      return step.apply(value);
    } catch (Exception e) {
      throw new JsonMappingException(
          null, format("the codec of %s threw %s", type.getName(), e.getClass().getName()), e);
    }
  }

  private final class Writer extends StdScalarSerializer<Object> {
    Writer() {
      super(Object.class);
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Object value) {
      return value == null || value.equals(empty);
    }

    @Override
    public void serialize(Object value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      provider.defaultSerializeValue(convert(to, value), out);
    }
  }

  private final class Reader extends StdScalarDeserializer<Object> {
    Reader() {
      super(type);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return convert(from, context.readValue(in, token));
    }

    @Override
    public Object getNullValue(DeserializationContext context) {
      return empty;
    }
  }
}
