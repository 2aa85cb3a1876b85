package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The structure of a type's JSON, which does not depend on the names of classes. It is part of
 * recorded releases, and of the stored checksum of replies.
 *
 * @param types the kind of value at each path, such as {@code .accounts[*].balance}. A subtype adds
 *     {@code (Name)} to a path, an enum constant {@code =NAME}, and the keys of a map {@code [key]}
 * @param jsonPaths the paths that the JSON spells differently: constants with another name, and the
 *     only component of a key
 */
public record Description(SortedMap<String, String> types, Map<String, String> jsonPaths) {
  /** The description of a value that has a codec of the application. */
  public static final Description OPAQUE =
      new Description(new TreeMap<>(Map.of("", "codec")), new TreeMap<>());

  /** Bounds the description of types that contain each other in many ways. */
  private static final int PATHS_MAX = 10_000;

  /** Describes one type. */
  static final class Builder {
    private final ObjectMapper mapper;
    private final SerializerProvider serializers;
    private final Description result = new Description(new TreeMap<>(), new TreeMap<>());
    private final Set<JavaType> open = new HashSet<>();

    private final Set<Class<?>> plainClasses = new LinkedHashSet<>();
    private final Set<Class<?>> containers = new LinkedHashSet<>();

    Builder(ObjectMapper mapper, JavaType root) {
      this.mapper = mapper;
      this.serializers = mapper.getSerializerProviderInstance();
      add(root, "");
    }

    Description description() {
      return result;
    }

    /** Returns the classes without a serializer of their own, also those with no property. */
    Set<Class<?>> plainClasses() {
      return plainClasses;
    }

    /** Returns the declared classes of containers. */
    Set<Class<?>> containers() {
      return containers;
    }

    private void add(JavaType type, String path) {
      if (result.types.size() >= PATHS_MAX) {
        return;
      }
      if (type.isReferenceType()) {
        add(type.containedTypeOrUnknown(0), path);
      } else if (open.add(type)) {
        result.types.put(path, describe(type, path));
        open.remove(type);
      } else {
        result.types.put(path, "recursive");
      }
    }

    private String describe(JavaType type, String path) {
      if (type.isEnumType()) {
        for (Object constant : type.getRawClass().getEnumConstants()) {
          addConstant((Enum<?>) constant, path + "=");
        }
        return "text";
      }
      if (type.getContentType() != null && !type.hasRawClass(byte[].class)) {
        containers.add(type.getRawClass());
        add(type.getContentType(), path + "[*]");
        if (type.isMapLikeType()) {
          add(type.getKeyType(), path + "[key]");
          Field key = ValueKeys.onlyComponent(type.getKeyType());
          if (key != null) {
            result.jsonPaths.put(path + "[key]." + key.getName(), path + "[key]");
          }
          return "map";
        }
        return type.isTypeOrSubTypeOf(Set.class) ? "set" : "list";
      }
      if (!TypeCheck.isApplicationClass(type)) {
        return scalar(type.getRawClass());
      }
      TypeCheck.subtypesOf(mapper.getDeserializationConfig(), type)
          .forEach((name, subtype) -> add(subtype, path + "(" + name + ")"));
      return type.isAbstract() || properties(type, path) ? "object" : "custom";
    }

    private void addConstant(Enum<?> constant, String prefix) {
      result.types.put(prefix + constant.name(), "constant");
      try {
        String name = mapper.valueToTree(constant).asText();
        if (!name.isEmpty() && !name.equals(constant.name())) {
          result.jsonPaths.put(prefix + constant.name(), prefix + name);
        }
      } catch (IllegalArgumentException reportedWhenWritten) {
        // The constant keeps its Java name.
      }
    }

    private static String scalar(Class<?> type) {
      if (type == String.class
          || type == Character.class
          || type == char.class
          || type == UUID.class) {
        return "text";
      } else if (type == BigDecimal.class) {
        return "decimal";
      }
      Class<?> primitive = ClassUtil.primitiveType(type);
      if (primitive != null) {
        return primitive.getName();
      }
      return Number.class.isAssignableFrom(type) ? "integer" : "custom";
    }

    private boolean properties(JavaType type, String path) {
      try {
        JsonSerializer<?> serializer = serializers.findValueSerializer(type);
        if (serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer) {
          plainClasses.add(type.getRawClass());
        }
        if (!(serializer instanceof BeanSerializerBase bean)) {
          return false;
        }

        bean.properties()
            .forEachRemaining(
                property -> {
                  if (property.getAnnotation(JsonSerialize.class) == null) {
                    add(property.getType(), path + "." + property.getName());
                  } else {
                    result.types.put(path + "." + property.getName(), "custom");
                  }
                });
        return true;
      } catch (JsonMappingException reportedWhenWritten) {
        return false;
      }
    }
  }
}
