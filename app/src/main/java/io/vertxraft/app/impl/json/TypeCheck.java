package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.UnsupportedTypeDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/** Finds the property that keeps a type from being read back, before any value is written. */
final class TypeCheck {
  /** Stops the descent into generic types that contain ever larger instances of themselves. */
  private static final int TYPES_MAX = 10_000;

  private static final String IF_NO_DATA =
      "; if it holds no data, make the field static or transient";

  static final String IF_OF_LIBRARY =
      "; if it belongs to a library, pass its Jackson module, such as GuavaModule, in the model's mapper, or use types of the JDK";

  /** Classes of the JDK whose fields are closed, with what to use instead. */
  private static final Map<Class<?>, String> SUBSTITUTES =
      Map.of(
          Random.class,
          "WriteContext.random()",
          SplittableRandom.class,
          "WriteContext.random()",
          LongAdder.class,
          "a long, because handlers run one at a time",
          DoubleAdder.class,
          "a double, because handlers run one at a time");

  private final DeserializationConfig config;
  private final DeserializationContext context;
  private final SerializerProvider serializers;
  private final Set<JavaType> seen = new HashSet<>();

  TypeCheck(ObjectMapper mapper) {
    this.config = mapper.getDeserializationConfig();
    this.context =
        ((DefaultDeserializationContext) mapper.getDeserializationContext())
            .createDummyInstance(config);
    this.serializers = mapper.getSerializerProviderInstance();
  }

  /** Returns the first problem with its path and remedy, or null. */
  String problem(JavaType type, String path) {
    if (seen.size() > TYPES_MAX || !seen.add(type)) {
      return null;
    }
    if (type.isJavaLangObject() || type.hasRawClass(Number.class)) {
      // Each value is compared with its decoded form when it is sent.
      return null;
    }
    String ofKey = type.isMapLikeType() ? ofKey(type, path) : null;
    if (ofKey != null) {
      return ofKey;
    }
    if (type.getContentType() != null) {
      return problem(type.getContentType(), type.isReferenceType() ? path : path + "[*]");
    }
    if (type.getRawClass().getName().equals("kotlin.Lazy")) {
      return describe(
          path, type, "which is computed: annotate the property with @delegate:Transient");
    }
    if (Fields.isOfJdk(type.getRawClass()) && type.isConcrete() && isWrittenAsObject(type)) {

      return closed(type, path);
    }
    if (Fields.isOfJdk(type.getRawClass()) && type.isTypeOrSubTypeOf(Map.Entry.class)) {
      return type.isAbstract()
          ? problem(type.containedTypeOrUnknown(1), path + "[*]")
          : describe(path, type, "which Jackson cannot create: declare it as Map.Entry");
    }
    // Properties come first, because Jackson reports their problems as those of the owner.
    String ofProperty = isApplicationClass(type) ? properties(type, path) : null;
    try {
      JsonDeserializer<?> deserializer = context.findNonContextualValueDeserializer(type);
      if (deserializer instanceof BeanDeserializerBase bean) {
        if (!canCreate(bean.getValueInstantiator(), type)) {
          return noCreator(type, path);
        }
        return ofProperty != null ? ofProperty : ofSubtypes(type, path);
      }
      if (deserializer instanceof UnsupportedTypeDeserializer) {
        return describe(path, type, "which Jackson does not support: use another type");
      }
      return deserializer instanceof AbstractDeserializer ? subtypes(type, path) : null;
    } catch (JsonMappingException | RuntimeException e) {
      return ofProperty != null
          ? ofProperty
          : describe(
              path, type, "which Jackson cannot read: " + JsonFormat.reason(e) + IF_OF_LIBRARY);
    }
  }

  /** Returns the types that the check has reached. */
  Set<JavaType> seen() {
    return seen;
  }

  private static String closed(JavaType type, String path) {
    String substitute =
        SUBSTITUTES.getOrDefault(
            type.getRawClass(), "a record, or register a Jackson module for it" + IF_NO_DATA);
    return describe(path, type, "whose content Jackson cannot read: use " + substitute);
  }

  private String ofKey(JavaType map, String path) {
    KeyDeserializer reader = keyReader(map.getKeyType());
    if (reader == null) {
      return describe(
          path,
          map,
          "but its keys cannot be written as text: use strings, numbers, enums or records as keys");
    }
    return ValueKeys.isOwn(reader) ? problem(map.getKeyType(), path + "[key]") : null;
  }

  private KeyDeserializer keyReader(JavaType key) {
    try {
      return context.findKeyDeserializer(key, null);
    } catch (JsonMappingException none) {
      return null;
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

  static boolean isApplicationClass(JavaType type) {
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
    if (KotlinData.isKotlin(raw)) {
      return describe(
          path,
          type,
          "which has no constructor for Jackson: make it a data class, or pass"
              + " jacksonObjectMapper() as the model's mapper");
    }
    boolean isInner = raw.isMemberClass() && !Modifier.isStatic(raw.getModifiers());
    return describe(
        path,
        type,
        isInner
            ? "an inner class, which cannot be created alone: make it static"
            : "which has no constructor for Jackson: make it a record, add a constructor"
                + " without parameters, or annotate one with @JsonCreator"
                + IF_OF_LIBRARY);
  }

  private String subtypes(JavaType type, String path) throws JsonMappingException {
    if (context.getFactory().findTypeDeserializer(config, type) == null) {
      return describe(
          path,
          type,
          Fields.isOfJdk(type.getRawClass())
              ? "which is abstract: declare a supported class" + IF_NO_DATA
              : "which is abstract: make it a sealed interface" + IF_NO_DATA + IF_OF_LIBRARY);
    }
    return ofSubtypes(type, path);
  }

  private String ofSubtypes(JavaType type, String path) {
    for (Map.Entry<String, JavaType> subtype : subtypesOf(config, type).entrySet()) {
      String problem = problem(subtype.getValue(), path + "(" + subtype.getKey() + ")");
      if (problem != null) {
        return problem;
      }
    }
    return null;
  }

  /** Returns the permitted and the registered subtypes of a type, by their names in JSON. */
  static Map<String, JavaType> subtypesOf(DeserializationConfig config, JavaType type) {
    AnnotatedClass annotated = config.introspectClassAnnotations(type).getClassInfo();
    List<NamedType> found = new ArrayList<>();
    if (annotated.hasAnnotation(JsonTypeInfo.class)) {
      found.addAll(config.getSubtypeResolver().collectAndResolveSubtypesByClass(config, annotated));
    }
    if (type.getRawClass().isSealed() && !type.isEnumType()) {
      Arrays.stream(type.getRawClass().getPermittedSubclasses())
          .map(NamedType::new)
          .forEach(found::add);
    }
    Map<Class<?>, String> names = new HashMap<>();
    for (NamedType each : found) {
      String own =
          each.hasName()
              ? each.getName()
              : config
                  .getAnnotationIntrospector()
                  .findTypeName(config.introspectClassAnnotations(each.getType()).getClassInfo());
      if (each.getType() != type.getRawClass()
          && type.getRawClass().isAssignableFrom(each.getType())) {
        names.putIfAbsent(
            each.getType(), own == null || own.isEmpty() ? each.getType().getSimpleName() : own);
      }
    }
    Map<String, JavaType> subtypes = new TreeMap<>();
    names.forEach(
        (subtype, name) ->
            subtypes.put(name, config.getTypeFactory().constructSpecializedType(type, subtype)));
    return subtypes;
  }

  private static String describe(String path, JavaType type, String rest) {
    return format("%s is of type %s, %s", path, type.toCanonical(), rest);
  }
}
