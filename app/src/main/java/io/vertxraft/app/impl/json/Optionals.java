package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.deser.std.ReferenceTypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.Serializers;
import com.fasterxml.jackson.databind.ser.std.ReferenceTypeSerializer;
import com.fasterxml.jackson.databind.type.ReferenceType;
import com.fasterxml.jackson.databind.type.TypeBindings;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.type.TypeModifier;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.lang.reflect.Type;
import java.util.Optional;

/**
 * Maps an {@code Optional} to its content, and an empty one to null.
 *
 * <p>Jackson's {@code Jdk8Module} reads that null as a present value if the content is a {@code
 * JsonNode} or another {@code Optional}, so logged writes would replay differently with it.
 */
@SuppressWarnings("serial")
final class Optionals extends SimpleModule {

  Optionals() {
    super("vertx-raft-optionals");
  }

  @Override
  public void setupModule(SetupContext context) {
    context.addTypeModifier(
        new TypeModifier() {
          @Override
          public JavaType modifyType(
              JavaType type, Type declared, TypeBindings bindings, TypeFactory types) {
            return type.hasRawClass(Optional.class) && !type.isReferenceType()
                ? ReferenceType.upgradeFrom(type, type.containedTypeOrUnknown(0))
                : type;
          }
        });
    context.addSerializers(
        new Serializers.Base() {
          @Override
          public JsonSerializer<?> findReferenceSerializer(
              SerializationConfig config,
              ReferenceType type,
              BeanDescription bean,
              TypeSerializer tags,
              JsonSerializer<Object> content) {
            return type.hasRawClass(Optional.class) ? new Writer(type, tags, content) : null;
          }
        });
    context.addDeserializers(
        new Deserializers.Base() {
          @Override
          public JsonDeserializer<?> findReferenceDeserializer(
              ReferenceType type,
              DeserializationConfig config,
              BeanDescription bean,
              TypeDeserializer tags,
              JsonDeserializer<?> content) {
            return type.hasRawClass(Optional.class) ? new Reader(type, tags, content) : null;
          }
        });
  }

  private static final class Writer extends ReferenceTypeSerializer<Optional<?>> {
    Writer(ReferenceType type, TypeSerializer tags, JsonSerializer<Object> content) {
      super(type, false, tags, content);
    }

    Writer(
        Writer base,
        BeanProperty property,
        TypeSerializer tags,
        JsonSerializer<?> content,
        NameTransformer names,
        Object omitted,
        boolean omitsEmpty) {
      super(base, property, tags, content, names, omitted, omitsEmpty);
    }

    @Override
    protected Writer withResolved(
        BeanProperty property,
        TypeSerializer tags,
        JsonSerializer<?> content,
        NameTransformer names) {
      return new Writer(this, property, tags, content, names, _suppressableValue, _suppressNulls);
    }

    @Override
    public Writer withContentInclusion(Object omitted, boolean omitsEmpty) {
      return new Writer(
          this, _property, _valueTypeSerializer, _valueSerializer, _unwrapper, omitted, omitsEmpty);
    }

    @Override
    protected boolean _isValuePresent(Optional<?> value) {
      return value.isPresent();
    }

    @Override
    protected Object _getReferenced(Optional<?> value) {
      return value.orElse(null);
    }

    @Override
    protected Object _getReferencedIfPresent(Optional<?> value) {
      return value.orElse(null);
    }
  }

  private static final class Reader extends ReferenceTypeDeserializer<Optional<?>> {
    Reader(JavaType type, TypeDeserializer tags, JsonDeserializer<?> content) {
      super(type, null, tags, content);
    }

    @Override
    protected Reader withResolved(TypeDeserializer tags, JsonDeserializer<?> content) {
      return new Reader(_fullType, tags, content);
    }

    @Override
    public Optional<?> getNullValue(DeserializationContext context) {
      return Optional.empty();
    }

    @Override
    public Optional<?> referenceValue(Object content) {
      return Optional.ofNullable(content);
    }

    @Override
    public Optional<?> updateReference(Optional<?> old, Object content) {
      return Optional.ofNullable(content);
    }

    @Override
    public Object getReferenced(Optional<?> value) {
      return value.orElse(null);
    }
  }
}
