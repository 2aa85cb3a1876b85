package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.UnsupportedTypeDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds the property that keeps a type from being read back, before any value is written. */
final class TypeCheck {
  /** Stops the descent into generic types that contain ever larger instances of themselves. */
  private static final int TYPES_MAX = 10_000;

  private final DeserializationConfig config;
  private final DeserializationContext context;
  private final SerializerProvider serializers;
  private final boolean isState;
  private final Set<JavaType> seen = new HashSet<>();

  /**
   * Creates a check.
   *
   * @param isState whether to reject untyped values too. Other values are compared with their
   *     decoded form when they are sent, which a large state is not
   */
  TypeCheck(ObjectMapper mapper, boolean isState) {
    this.config = mapper.getDeserializationConfig();
    this.context =
        ((DefaultDeserializationContext) mapper.getDeserializationContext())
            .createDummyInstance(config);
    this.serializers = mapper.getSerializerProviderInstance();
    this.isState = isState;
  }

  /** Returns the first problem with its path and remedy, or null. */
  String problem(JavaType type, String path) {
    if (seen.size() > TYPES_MAX || !seen.add(type)) {
      return null;
    }
    if (type.isJavaLangObject() || type.hasRawClass(Number.class)) {
      return isState
          ? describe(path, type, "so its class is lost in JSON: declare the exact type")
          : null;
    }
    if (type.isMapLikeType() && !isKey(type.getKeyType())) {
      return describe(
          path,
          type,
          "but JSON keys are text: use strings, numbers or enums as keys, or a list of records");
    }
    if (type.getContentType() != null) {
      return problem(type.getContentType(), path + "[*]");
    }
    if (type.hasRawClass(Optional.class)) {
      return describe(path, type, "which is supported only as a whole reply: use null instead");
    }
    // Properties come first, because Jackson reports their problems as those of the owner.
    String ofProperty = isApplicationClass(type) ? properties(type, path) : null;
    try {
      JsonDeserializer<?> deserializer = context.findNonContextualValueDeserializer(type);
      if (deserializer instanceof BeanDeserializerBase bean) {
        return canCreate(bean.getValueInstantiator(), type) ? ofProperty : noCreator(type, path);
      }
      if (deserializer instanceof UnsupportedTypeDeserializer) {
        return describe(path, type, "which Jackson does not support: use another type");
      }
      return deserializer instanceof AbstractDeserializer ? subtypes(type, path) : null;
    } catch (JsonMappingException | RuntimeException e) {
      return ofProperty != null
          ? ofProperty
          : describe(path, type, "which Jackson cannot read: " + JsonFormat.reason(e));
    }
  }

  private boolean isKey(JavaType key) {
    try {
      return !(isState && key.isJavaLangObject()) && context.findKeyDeserializer(key, null) != null;
    } catch (JsonMappingException none) {
      return false;
    }
  }

  /** A constructor from a string or a number helps only if the value is also written as one. */
  private boolean canCreate(ValueInstantiator creators, JavaType type) {
    return creators.canCreateUsingDefault()
        || creators.canCreateFromObjectWith()
        || creators.canCreateUsingDelegate()
        || creators.canCreateUsingArrayDelegate()
        || (creators.canInstantiate() && !isWrittenAsObject(type));
  }

  private boolean isWrittenAsObject(JavaType type) {
    try {
      return serializers.findValueSerializer(type) instanceof BeanSerializerBase;
    } catch (JsonMappingException e) {
      return true;
    }
  }

  private static boolean isApplicationClass(JavaType type) {
    String name = type.getRawClass().getName();
    return !type.isPrimitive()
        && !type.isEnumType()
        && !name.startsWith("java.")
        && !name.startsWith("io.vertx.");
  }

  private String properties(JavaType type, String path) {
    for (BeanPropertyDefinition property : config.introspect(type).findProperties()) {
      AnnotatedMember member = property.getPrimaryMember();
      if (member != null && !member.hasAnnotation(JsonDeserialize.class)) {
        String problem = problem(property.getPrimaryType(), path + "." + property.getName());
        if (problem != null) {
          return problem;
        }
      }
    }
    return null;
  }

  private static String noCreator(JavaType type, String path) {
    Class<?> raw = type.getRawClass();
    boolean isInner = raw.isMemberClass() && !Modifier.isStatic(raw.getModifiers());
    return describe(
        path,
        type,
        isInner
            ? "an inner class, which cannot be created alone: make it static"
            : "which has no constructor for Jackson: make it a record, or add a constructor"
                + " without parameters");
  }

  private String subtypes(JavaType type, String path) throws JsonMappingException {
    if (context.getFactory().findTypeDeserializer(config, type) == null) {
      return describe(
          path, type, "which is abstract: make it a sealed interface, or declare a concrete class");
    }
    if (type.getRawClass().isSealed()) {
      for (Class<?> permitted : type.getRawClass().getPermittedSubclasses()) {
        JavaType subtype = config.getTypeFactory().constructSpecializedType(type, permitted);
        String problem = problem(subtype, path + "(" + permitted.getSimpleName() + ")");
        if (problem != null) {
          return problem;
        }
      }
    }
    return null;
  }

  private static String describe(String path, JavaType type, String rest) {
    return format("%s is of type %s, %s", path, type.toCanonical(), rest);
  }
}
