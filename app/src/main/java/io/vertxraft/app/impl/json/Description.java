package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.vertxraft.app.impl.json.graph.ValueKeys;
import io.vertxraft.app.impl.json.values.JsonText;
import io.vertxraft.app.impl.json.values.ValueTypes;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The structure of a type's JSON, which does not depend on the names of classes. It is part of
 * snapshots.
 *
 * @param types the kind of value at each path, such as {@code .accounts[*].balance}. A subtype adds
 *     {@code (Name)} to a path, an enum constant {@code =NAME}, and the keys of a map {@code [key]}
 * @param initial the JSON that a new instance has in a property, by the name of the property
 * @param jsonPaths the paths that the JSON spells differently: constants with another name, and the
 *     only component of a key. Not part of snapshots
 */
public record Description(
    SortedMap<String, String> types,
    SortedMap<String, SortedSet<String>> initial,
    @JsonIgnore Map<String, String> jsonPaths) {
  /** The description of a value that has a codec of the application. */
  public static final Description OPAQUE =
      new Description(new TreeMap<>(Map.of("", "codec")), new TreeMap<>());

  /** Bounds the description of types that contain each other in many ways. */
  private static final int PATHS_MAX = 10_000;

  /** Longer initial values are not recorded. */
  private static final int TOKENS_MAX = 1_000;

  private static final Set<String> EMPTY = Set.of("null", "0", "0.0", "false", "\"\"", "[]", "{}");
  private static final Set<String> WHOLE = Set.of("byte", "short", "int", "long", "integer");
  private static final JsonFactory TEXT = JsonText.textFactory();

  Description(SortedMap<String, String> types, SortedMap<String, SortedSet<String>> initial) {
    this(types, initial, new TreeMap<>());
  }

  /**
   * Returns the first path at which a value of this description cannot be read as one of another
   * without a possible loss, with both kinds; null if there is none.
   */
  public String narrowedIn(Description other) {
    for (Map.Entry<String, String> each : types.entrySet()) {
      String from = each.getValue();
      String to = other.types.getOrDefault(each.getKey(), from);
      if (!isReadableAs(from, to) && !each.getKey().endsWith("[key]")) {
        return format("%s has changed from %s to %s", each.getKey(), from, to);
      }
    }
    return null;
  }

  /** Returns whether a value of one kind is read as the other without a loss, or not at all. */
  public static boolean isReadableAs(String from, String to) {
    // Jackson fails if a whole number does not fit.
    return from.equals(to)
        || (WHOLE.contains(from) && (WHOLE.contains(to) || to.equals("decimal")))
        || ((from.equals("float") || from.equals("double")) && to.equals("decimal"))
        || (from.equals("float") && to.equals("double"))
        || (from.equals("set") && to.equals("list"))
        || Stream.of(from, to).anyMatch(kind -> kind.equals("custom") || kind.equals("recursive"));
  }

  /**
   * Returns the first property that another description lacks although it has the owner, or null.
   */
  public String removedIn(Description other) {
    for (String path : types.keySet()) {
      int dot = path.lastIndexOf('.');
      if (dot >= 0
          && other.types.size() < PATHS_MAX
          && !other.types.containsKey(path)
          && path.substring(dot).chars().noneMatch(c -> "[(=".indexOf(c) >= 0)
          && "object".equals(other.types.get(path.substring(0, dot)))) {
        return path;
      }
    }
    return null;
  }

  /** Consumes a value, and returns whether it is what a new instance has in that property. */
  public boolean isInitial(String property, JsonParser value) throws IOException {
    String text = textOf(value);
    return text != null
        && (initial.containsKey(property) ? initial.get(property) : EMPTY).contains(text);
  }

  /** Returns the JSON of the value at the current token; null if it is long. */
  private static String textOf(JsonParser value) throws IOException {
    StringWriter text = new StringWriter();
    int open = 0;
    int tokens = 0;
    try (JsonGenerator out = TEXT.createGenerator(text)) {
      do {
        JsonToken token = tokens == 0 ? value.currentToken() : value.nextToken();
        open += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
        if (++tokens <= TOKENS_MAX && token.isNumeric()) {
          out.writeNumber(value.getText());
        } else if (tokens <= TOKENS_MAX) {
          out.copyCurrentEvent(value);
        }
      } while (open > 0);
    }
    return tokens <= TOKENS_MAX ? text.toString() : null;
  }

  /** Describes one type. */
  static final class Builder {
    private final ObjectMapper mapper;
    private final SerializerProvider serializers;
    private final Description result = new Description(new TreeMap<>(), new TreeMap<>());
    private final Set<JavaType> open = new HashSet<>();

    /** The first path of each class that is written by its properties. */
    private final Map<JavaType, String> beans = new LinkedHashMap<>();

    private final Set<Class<?>> plainClasses = new LinkedHashSet<>();
    private final Set<Class<?>> containers = new LinkedHashSet<>();
    private boolean hasAliases;

    Builder(ObjectMapper mapper, JavaType root) {
      this.mapper = mapper;
      this.serializers = mapper.getSerializerProviderInstance();
      add(root, "");
    }

    Description description() {
      return result;
    }

    Map<JavaType, String> beans() {
      return beans;
    }

    /** Returns the classes without a serializer of their own, also those with no property. */
    Set<Class<?>> plainClasses() {
      return plainClasses;
    }

    /** Returns the declared classes of containers. */
    Set<Class<?>> containers() {
      return containers;
    }

    /** Returns whether a property or a constant is also read under another name. */
    boolean hasAliases() {
      return hasAliases;
    }

    /** Records the values in the JSON of a new instance. */
    void addInitial(Reader json) throws IOException {
      try (JsonParser parser = TEXT.createParser(json)) {
        boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
        for (String name; isObject && (name = parser.nextFieldName()) != null; ) {
          parser.nextToken();
          String text = textOf(parser);
          Set<String> texts = result.initial.computeIfAbsent(name, first -> new TreeSet<>());
          if (text != null) {
            texts.add(text);
          }
        }
      }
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
        hasAliases |=
            Stream.of(type.getRawClass().getFields())
                .anyMatch(constant -> constant.isAnnotationPresent(JsonAlias.class));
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
      ValueTypes.Row row = ValueTypes.of(type.isPrimitive() ? ClassUtil.wrapperType(type) : type);
      return row != null ? row.kind() : Number.class.isAssignableFrom(type) ? "integer" : "custom";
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
        beans.putIfAbsent(type, path);
        bean.properties()
            .forEachRemaining(
                property -> {
                  hasAliases |= property.getAnnotation(JsonAlias.class) != null;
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
