package io.vertxraft.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.FailingSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds the property {@code "@type"} to a value whose declared type is an abstract sealed type.
 *
 * <p>Jackson consults this only for types without {@code JsonTypeInfo}. A type that the
 * application's mapper can already deserialize is left alone, and so is a value that is declared
 * with its concrete class: their JSON is in existing logs.
 */
final class SealedTypes extends StdTypeResolverBuilder {
  /** A copy of the application's mapper, whose caches may be filled here. */
  private final ObjectMapper probe;

  SealedTypes(ObjectMapper probe) {
    this.probe = probe;
  }

  void addTo(ObjectMapper mapper) {
    mapper.setDefaultTyping(this);
    mapper.registerModule(
        new SimpleModule("vertx-raft-sealed").setSerializerModifier(new CustomProperties()));
  }

  static boolean isAbstractSealed(JavaType type) {
    return type.isAbstract() && !type.isEnumType() && type.getRawClass().isSealed();
  }

  @Override
  public TypeSerializer buildTypeSerializer(
      SerializationConfig config, JavaType type, Collection<NamedType> registered) {
    return needsTag(type)
        ? byName().buildTypeSerializer(config, type, subtypes(config, type))
        : null;
  }

  @Override
  public TypeDeserializer buildTypeDeserializer(
      DeserializationConfig config, JavaType type, Collection<NamedType> registered) {
    return needsTag(type)
        ? byName().buildTypeDeserializer(config, type, subtypes(config, type))
        : null;
  }

  /** Called if the mapper maps an abstract type to a class; such a type gets no tag. */
  @Override
  public StdTypeResolverBuilder withDefaultImpl(Class<?> defaultImpl) {
    return this;
  }

  private static StdTypeResolverBuilder byName() {
    return new StdTypeResolverBuilder()
        .init(JsonTypeInfo.Id.NAME, null)
        .inclusion(JsonTypeInfo.As.PROPERTY)
        .typeProperty("@type");
  }

  private boolean needsTag(JavaType type) {
    if (!isAbstractSealed(type) || type.getRawClass().getName().startsWith("java.")) {
      return false;
    }
    try {
      return ((DefaultDeserializationContext) probe.getDeserializationContext())
              .createDummyInstance(probe.getDeserializationConfig())
              .findNonContextualValueDeserializer(type)
          instanceof AbstractDeserializer;
    } catch (JsonMappingException e) {
      // The type has a definition of its own, whose error Jackson reports when it is used.
      return false;
    }
  }

  private static Collection<NamedType> subtypes(MapperConfig<?> config, JavaType type) {
    Map<String, NamedType> byName = new TreeMap<>();
    collect(config, type.getRawClass(), byName);
    return byName.values();
  }

  private static void collect(MapperConfig<?> config, Class<?> type, Map<String, NamedType> found) {
    if (type.isEnum() || !Modifier.isAbstract(type.getModifiers())) {
      String name = nameOf(config, type);
      NamedType other = found.put(name, new NamedType(type, name));
      if (other != null && other.getType() != type) {
        throw new IllegalArgumentException(
            format(
                "%s and %s have the same type name '%s': rename one with @JsonTypeName",
                other.getType().getName(), type.getName(), name));
      }
    }
    if (type.isSealed() && !type.isEnum()) {
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        collect(config, permitted, found);
      }
    }
  }

  private static String nameOf(MapperConfig<?> config, Class<?> type) {
    String annotated =
        config
            .getAnnotationIntrospector()
            .findTypeName(config.introspectClassAnnotations(type).getClassInfo());
    return annotated == null || annotated.isEmpty() ? type.getSimpleName() : annotated;
  }

  /**
   * Refuses a class in which {@code JsonDeserialize} says how to read a sealed property, so that
   * {@link JsonMapping} writes it with the application's mapper. That deserializer expects no tag,
   * and Jackson cannot omit the tag for the elements of one property.
   */
  @SuppressWarnings("serial")
  private final class CustomProperties extends BeanSerializerModifier {
    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> standard) {
      if (standard instanceof BeanSerializerBase) {
        for (BeanPropertyDefinition property : bean.findProperties()) {
          AnnotatedMember member = property.getPrimaryMember();
          if (member != null
              && member.hasAnnotation(JsonDeserialize.class)
              && wouldTag(config, member.getType())) {
            return new FailingSerializer(
                format(
                    "the sealed property '%s' of %s has @JsonDeserialize, so the value must"
                        + " round-trip with the plain mapper: annotate the sealed type instead",
                    property.getName(), bean.getBeanClass().getName()));
          }
        }
      }
      return standard;
    }

    private boolean wouldTag(SerializationConfig config, JavaType type) {
      if (type.getContentType() != null) {
        return !type.getContentType().equals(type) && wouldTag(config, type.getContentType());
      }
      return needsTag(type)
          && !config.introspectClassAnnotations(type).getClassAnnotations().has(JsonTypeInfo.class);
    }
  }
}
