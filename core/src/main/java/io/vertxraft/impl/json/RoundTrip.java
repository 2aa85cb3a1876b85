package io.vertxraft.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Compares one value with the result of encoding and decoding it. {@code equals} alone would not
 * do: many commands do not override it, and a record compares its arrays by identity.
 *
 * <p>A reply that fails the check is still sent if it is a JSON object that loses no digits,
 * because its command has already been applied. An object that is not a record also passes if its
 * own {@code equals} accepts the decoded copy.
 */
final class RoundTrip {
  private static final String CHANGES =
      " would arrive with another value: make it a Jackson property that is written without loss,"
          + " or exclude it with transient or @JsonIgnore";

  private final Mappers mappers;

  /** The objects whose fields are being compared, because references may form a cycle. */
  private Set<Object> open;

  RoundTrip(Mappers mappers) {
    this.mappers = mappers;
  }

  /**
   * Returns the path to the first difference and its description, or null if there is none. The
   * text never contains a value.
   *
   * @param declared the type of the variable that holds the value
   */
  String difference(Class<?> declared, Object sent, Object received) throws IOException {
    if (sent == null || received == null) {
      return sent == null && received == null ? null : CHANGES;
    }
    // The most frequent values come first, because a failed test for an interface is slow.
    if ((sent instanceof String || sent instanceof Long || sent instanceof Integer)
        && sent.equals(received)) {
      return null;
    }
    if (sent instanceof Collection<?> from && received instanceof Collection<?> to) {
      return collections(declared, from, to);
    }
    if (sent instanceof Map<?, ?> from && received instanceof Map<?, ?> to) {
      return maps(from, to);
    }
    if (sent instanceof Buffer && sent.equals(received)) {
      return null;
    }
    Class<?> type = sent.getClass();
    if (type != received.getClass()) {
      return otherClass(sent, received);
    }
    if (sent instanceof JsonObject || sent instanceof JsonArray) {
      return JsonTrees.difference(sent, received);
    }
    if (sent instanceof Optional<?> from && received instanceof Optional<?> to) {
      return difference(Object.class, from.orElse(null), to.orElse(null));
    }
    if (type.isArray()) {
      return arrays(sent, received);
    }
    // URL.equals resolves host names, and JsonNode.equals tells an int from a long.
    if (sent instanceof URL || sent instanceof JsonNode) {
      return byJson(sent, received);
    }
    // The components of a record are always compared: it may hold a JsonObject, whose equals is
    // not exact.
    if (!(sent instanceof Record) && sent.equals(received)) {
      return null;
    }
    if (isOfJdk(type) || sent instanceof Enum || sent instanceof Buffer) {
      return overridesEquals(type) ? CHANGES : byJson(sent, received);
    }
    return fields(sent, received);
  }

  private static String otherClass(Object sent, Object received) {
    return format(
        " is a %s and would arrive as a %s: declare its exact type, or a sealed interface",
        sent.getClass().getName(), received.getClass().getName());
  }

  private String collections(Class<?> declared, Collection<?> sent, Collection<?> received)
      throws IOException {
    if (sent instanceof Set<?> set) {
      if (!(received instanceof Set)
          && declared != Collection.class
          && declared != Iterable.class) {
        return otherClass(sent, received);
      }
      return received instanceof Set<?> arrived && set.equals(arrived)
          ? null
          : elements(mappers.order().sorted(sent), mappers.order().sorted(received));
    }
    return elements(sent, received);
  }

  private String elements(Collection<?> sent, Collection<?> received) throws IOException {
    if (sent.size() != received.size()) {
      return CHANGES;
    }
    Iterator<?> arrived = received.iterator();
    int index = 0;
    for (Object element : sent) {
      String difference = difference(Object.class, element, arrived.next());
      if (difference != null) {
        return "[" + index + "]" + difference;
      }
      index++;
    }
    return null;
  }

  private String arrays(Object sent, Object received) throws IOException {
    if (sent instanceof Object[] from && received instanceof Object[] to) {
      return elements(Arrays.asList(from), Arrays.asList(to));
    }
    return Objects.deepEquals(sent, received) ? null : CHANGES;
  }

  private String maps(Map<?, ?> sent, Map<?, ?> received) throws IOException {
    if (sent.size() != received.size()) {
      return CHANGES;
    }
    for (Map.Entry<?, ?> entry : sent.entrySet()) {
      if (!received.containsKey(entry.getKey())) {
        return " has a key that would arrive as another key: declare the exact type of the keys";
      }
      String difference = difference(Object.class, entry.getValue(), received.get(entry.getKey()));
      if (difference != null) {
        // Keys are data, which messages do not show.
        return "[*]" + difference;
      }
    }
    return null;
  }

  private String fields(Object sent, Object received) throws IOException {
    if (!(sent instanceof Record)) {
      open = open == null ? Collections.newSetFromMap(new IdentityHashMap<>()) : open;
      if (!open.add(sent)) {
        return null;
      }
    }
    try {
      for (Field field : fieldsOf(sent.getClass())) {
        String difference = difference(field.getType(), field.get(sent), field.get(received));
        if (difference != null) {
          return "." + field.getName() + difference;
        }
      }
      return null;
    } catch (IllegalAccessException packageNotOpen) {
      if (sent.equals(received)) {
        return null;
      }
      return byJson(sent, received);
    } finally {
      if (open != null) {
        open.remove(sent);
      }
    }
  }

  List<Field> fieldsOf(Class<?> type) {
    return mappers.comparedFields().computeIfAbsent(type, this::find);
  }

  /** Lists the fields that hold state, except those that the application excludes on purpose. */
  private List<Field> find(Class<?> type) {
    Set<String> ignored = ignoredProperties(type);
    List<Field> found = new ArrayList<>();
    for (Class<?> owner = type; !isOfJdk(owner); owner = owner.getSuperclass()) {
      for (Field field : owner.getDeclaredFields()) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
            && !field.isSynthetic()
            && !ignored.contains(field.getName())) {
          field.trySetAccessible();
          found.add(field);
        }
      }
    }
    return List.copyOf(found);
  }

  private Set<String> ignoredProperties(Class<?> type) {
    DeserializationConfig config = mappers.extended().getDeserializationConfig();
    BeanDescription bean = config.introspect(config.constructType(type));
    // Collects the ignored names as a side effect.
    bean.findProperties();
    Set<String> ignored = new HashSet<>(bean.getIgnoredPropertyNames());
    for (AnnotatedField field : bean.getClassInfo().fields()) {
      if (config.getAnnotationIntrospector().hasIgnoreMarker(field)) {
        ignored.add(field.getName());
      }
    }
    JsonIgnoreProperties.Value listed =
        config.getDefaultPropertyIgnorals(type, bean.getClassInfo());
    if (listed != null) {
      ignored.addAll(listed.getIgnored());
    }
    return ignored;
  }

  /** The comparison for objects whose state cannot be inspected. */
  private String byJson(Object sent, Object received) throws IOException {
    ObjectMapper mapper = mappers.extended();
    return Arrays.equals(mapper.writeValueAsBytes(sent), mapper.writeValueAsBytes(received))
        ? null
        : CHANGES;
  }

  private static boolean isOfJdk(Class<?> type) {
    return type.getName().startsWith("java.");
  }

  private static boolean overridesEquals(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      throw new LinkageError(type.getName() + " has no equals method", e);
    }
  }
}
