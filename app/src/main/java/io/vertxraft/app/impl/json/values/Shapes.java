package io.vertxraft.app.impl.json.values;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ContainerNode;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonMapping;
import io.vertxraft.impl.json.Redaction;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** What a {@link Fingerprint} needs to know about each class. Thread-safe. */
public final class Shapes {
  /** How the instances of a class are hashed. */
  enum Form {
    /** A map or collection. */
    CONTAINER,
    ARRAY,
    /** A key with its value. */
    ENTRY,
    /** An object that consists of its fields. */
    FIELDS,
    /** A value of the JDK that its text describes. */
    TEXT,
    /** A value that only its JSON describes. */
    JSON
  }

  /**
   * A field that holds state.
   *
   * @param name the hash of its property's name
   */
  public record Property(Field field, long name) {
    Object read(Object owner) {
      try {
        return field.get(owner);
      } catch (IllegalAccessException e) {
        throw new LinkageError(field + " was made accessible", e);
      }
    }
  }

  /**
   * A class.
   *
   * @param tag tells it from the other subtypes of a sealed or annotated type, in every release
   * @param isPlain whether it is a container that behaves like any other of its kind
   * @param hasIdentity whether Jackson restores the references to its instances
   * @param comparesByValue whether its {@code hashCode} covers its content
   * @param sealedName its name where a sealed supertype is declared; otherwise empty
   * @param value its row of {@link ValueTypes}, or null
   */
  public record Shape(
      Form form,
      List<Property> properties,
      long tag,
      boolean isMutable,
      boolean isPlain,
      boolean hasIdentity,
      boolean comparesByValue,
      String sealedName,
      ValueTypes.Row value) {
    Shape(Form form, boolean isMutable, boolean comparesByValue, ValueTypes.Row value) {
      this(form, List.of(), 0, isMutable, false, false, comparesByValue, "", value);
    }
  }

  static final int WRITABLE = 2;

  private static final List<String> IMMUTABLE_CONTAINERS =
      List.of(
          "java.util.ImmutableCollections",
          "java.util.Collections$Empty",
          "java.util.Collections$Singleton",
          "java.util.Collections$Unmodifiable",
          "kotlin.collections.Empty",
          "com.google.common.collect.");

  private final JsonMapping<Object> mapping;
  private final Map<Class<?>, Shape> shapes = new ConcurrentHashMap<>();

  public Shapes(JsonMapping<Object> mapping) {
    this.mapping = mapping;
  }

  public Shape of(Class<?> type) {
    Shape known = shapes.get(type);
    if (known == null) {
      // Without a lock, because this runs the application's constructors.
      known = inspect(type);
      shapes.put(type, known);
    }
    return known;
  }

  /** Returns the fields of a class that its JSON must preserve. */
  public List<Field> fieldsOf(Class<?> type) {
    return mapping.fieldsOf(type);
  }

  /**
   * Returns 0 if a value cannot change, 1 if only behind a read-only wrapper, or {@link #WRITABLE}.
   *
   * @param shape that of the content; null for a buffer
   */
  int mutability(Object value, Object content, Shape shape) {
    boolean isMutable =
        shape == null
            ? ((Buffer) value).length() > 0
            : shape.isMutable() && !(shape.form() == Form.ARRAY && Array.getLength(value) == 0);
    return !isMutable ? 0 : value == content || of(value.getClass()).isMutable() ? WRITABLE : 1;
  }

  /** Returns whether a value is an object of the application that consists of its fields. */
  boolean isObject(Object value) {
    return !(value instanceof JsonObject
            || value instanceof JsonArray
            || value instanceof Buffer
            || value instanceof Enum)
        && of(value.getClass()).form() == Form.FIELDS
        && !of(value.getClass()).hasIdentity();
  }

  /** Returns the values that a value refers to, unless Jackson restores the references to it. */
  Collection<?> partsOf(Object value) {
    List<Object> parts = new ArrayList<>();
    if (value instanceof Collection<?> elements) {
      return elements;
    } else if (value instanceof Object[] elements) {
      return Arrays.asList(elements);
    } else if (value instanceof Optional<?> optional) {
      return optional.stream().toList();
    } else if (value instanceof Map<?, ?> map) {
      parts.addAll(map.keySet());
      parts.addAll(map.values());
    } else if (value != null && isObject(value)) {
      of(value.getClass()).properties().forEach(each -> parts.add(each.read(value)));
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return Arrays.asList(entry.getKey(), entry.getValue());
    }
    return parts;
  }

  String json(Object value) {
    try {
      return mapping.extendedMapper().writeValueAsString(value);
    } catch (JsonProcessingException e) {
      JsonProcessingException cause = Redaction.of(e, value.getClass());
      throw new IllegalArgumentException(cause.getOriginalMessage(), cause);
    }
  }

  private Shape inspect(Class<?> type) {
    if (type.isArray()) {
      return new Shape(Form.ARRAY, true, false, null);
    }
    if (Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type)) {
      return container(type);
    }
    boolean hasEquals = overrides(type, "hashCode") && !JsonNode.class.isAssignableFrom(type);
    ValueTypes.Row row = ValueTypes.of(type);
    if (row != null) {
      return new Shape(row.form(), row.isMutable(), false, row.form() == Form.ENTRY ? null : row);
    }
    if (Fields.isOfJdk(type)) {
      // The application has a serializer for it, or its class will be reported as lost.
      Form form = overrides(type, "toString") ? Form.TEXT : Form.JSON;
      return Map.Entry.class.isAssignableFrom(type)
          ? new Shape(Form.ENTRY, false, false, null)
          : new Shape(form, type == AtomicReference.class, hasEquals, null);
    }

    SerializationConfig config = mapping.extendedMapper().getSerializationConfig();
    BeanDescription bean = config.introspect(config.constructType(type));
    String name = subtypeName(config, bean);
    long tag = name.isEmpty() ? 0 : Fingerprint.hash(name);
    List<Field> fields = mapping.fieldsOf(type);
    boolean isOpen = fields.stream().allMatch(Field::trySetAccessible);
    // A class with a serializer of its own may have caches in its fields.
    if (!isOpen || (overrides(type, "hashCode") && !type.isRecord() && !isWrittenByFields(type))) {
      boolean isMutable = ContainerNode.class.isAssignableFrom(type);
      return new Shape(Form.JSON, List.of(), tag, isMutable, false, false, hasEquals, "", null);
    }
    return new Shape(
        Form.FIELDS,
        properties(bean, fields),
        tag,
        fields.stream().anyMatch(field -> !Modifier.isFinal(field.getModifiers())),
        false,
        bean.getObjectIdInfo() != null,
        isGenerated(type, "hashCode"),
        bean.getClassAnnotations().has(JsonTypeInfo.class) ? "" : name,
        null);
  }

  private Shape container(Class<?> type) {
    String name = type.getName();
    boolean isImmutable =
        IMMUTABLE_CONTAINERS.stream().anyMatch(name::startsWith)
            && (!name.startsWith("com.") || name.contains("Immutable"));
    boolean isPlain =
        isImmutable
            || (Fields.isOfJdk(type) && !hasOwnPolicy(type))
            || (name.startsWith("kotlin.") && !name.endsWith("WithDefaultImpl"))
            || ContainerRules.isDefault(type)
            || (type.isAnonymousClass() && type.getDeclaredMethods().length == 0);
    List<Property> own = new ArrayList<>();
    for (Field field : isPlain ? List.<Field>of() : mapping.fieldsOf(type)) {
      if (field.trySetAccessible() && isSubclassOfJdkContainer(type)) {
        own.add(new Property(field, Fingerprint.hash(field.getName())));
      }
    }
    return new Shape(Form.CONTAINER, own, 0, !isImmutable, isPlain, false, false, "", null);
  }

  /** Returns whether a container of the JDK has a behaviour that its kind does not describe. */
  private static boolean hasOwnPolicy(Class<?> type) {
    return type == IdentityHashMap.class
        || type == WeakHashMap.class
        || (ContainerKind.isWrapper(type) && !List.class.isAssignableFrom(type))
        || (type.getPackageName().equals("java.util.concurrent")
            && ContainerKind.ofClass(type) != ContainerKind.CONCURRENT);
  }

  /** The fields of such a class are no part of its content, so JSON loses them. */
  private static boolean isSubclassOfJdkContainer(Class<?> type) {
    Class<?> base = type;
    while (!Fields.isOfJdk(base)) {
      base = base.getSuperclass();
    }
    return base != Object.class && !Modifier.isAbstract(base.getModifiers());
  }

  private static List<Property> properties(BeanDescription bean, List<Field> fields) {
    List<Property> properties = new ArrayList<>();
    for (Field field : fields) {
      if (!field.isAnnotationPresent(JsonBackReference.class)) {
        BeanPropertyDefinition definition =
            bean.findProperties().stream()
                .filter(each -> each.getInternalName().equals(field.getName()))
                .findFirst()
                .orElse(null);
        properties.add(
            new Property(
                field,
                Fingerprint.hash(definition == null ? field.getName() : definition.getName())));
      }
    }
    return List.copyOf(properties);
  }

  private static String subtypeName(SerializationConfig config, BeanDescription bean) {
    Class<?> type = bean.getBeanClass();
    boolean isSubtype =
        bean.getClassAnnotations().has(JsonTypeInfo.class)
            || type.getSuperclass().isSealed()
            || Arrays.stream(type.getInterfaces()).anyMatch(Class::isSealed);
    String name = config.getAnnotationIntrospector().findTypeName(bean.getClassInfo());
    return !isSubtype ? "" : name == null || name.isEmpty() ? type.getSimpleName() : name;
  }

  private boolean isWrittenByFields(Class<?> type) {
    try {
      return mapping.extendedMapper().getSerializerProviderInstance().findValueSerializer(type)
          instanceof BeanSerializerBase;
    } catch (JsonMappingException e) {
      return true;
    }
  }

  /** Returns whether the values of a type have neither an identity nor a choice of classes. */
  public static boolean isScalar(JavaType type) {
    return type.isPrimitive()
        || type.isEnumType()
        || type.hasRawClass(String.class)
        || ClassUtil.primitiveType(type.getRawClass()) != null;
  }

  /** Returns whether a class overrides a method of {@code Object} that has no parameters. */
  public static boolean overrides(Class<?> type, String method) {
    try {
      return type.getMethod(method).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException isInterface) {
      return false;
    }
  }

  /** Returns whether a record has the compiler's version of a method, which is final. */
  public static boolean isGenerated(Class<?> type, String method) {
    return type.isRecord()
        && Arrays.stream(type.getDeclaredMethods())
            .anyMatch(
                each -> each.getName().equals(method) && Modifier.isFinal(each.getModifiers()));
  }
}
