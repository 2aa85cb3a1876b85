package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.vertxraft.impl.json.JsonMapping;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The fields of a write or query that its JSON omits, although they are not declared as derived: by
 * {@code transient}, or by {@code JsonIgnore} on the field. Thread-safe.
 */
public final class Losses {
  /** For a value that has a codec of the application. */
  public static final Losses NONE = new Losses(null, null);

  private static final Set<String> SERIALIZATION_METHODS =
      Set.of("writeObject", "writeReplace", "writeExternal");

  private static final int NAMED_MAX = 5;

  private final JsonMapping<Object> mapping;
  private final ValueWalk walk;

  /** The reason and the remedy for each field. */
  private final Map<Field, String> omitted = new LinkedHashMap<>();

  /** The texts of the fields that are omitted whatever the value. */
  private final Set<String> certain = new LinkedHashSet<>();

  private Losses(JsonMapping<Object> mapping, ValueWalk walk) {
    this.mapping = mapping;
    this.walk = walk;
  }

  /** Inspects the classes that a type declares. */
  Losses(
      JsonMapping<Object> mapping, ValueWalk walk, Description.Builder type, Set<Class<?>> inRows) {
    this(mapping, walk);
    type.plainClasses().forEach(each -> inspect(each, inRows.contains(each)));
    certain.addAll(omitted.values());
    type.containers().forEach(this::addSettings);
  }

  /** JSON has only the elements of a container, so it arrives with the default settings. */
  private void addSettings(Class<?> container) {
    for (Field field : Fields.fieldsOf(container).toList()) {
      if (isSetting(field)
          && !Fields.isUnsaved(field)
          && !field.isAnnotationPresent(JsonIgnore.class)) {
        omitted.put(
            field,
            format(
                "%s.%s is not saved, because JSON has only the elements of a container: use one of the JDK, and evict elements in the handler",
                field.getDeclaringClass().getSimpleName(), field.getName()));
      }
    }
  }

  private static boolean isSetting(Field field) {
    return field.getType().isPrimitive() && Modifier.isFinal(field.getModifiers());
  }

  private void inspect(Class<?> type, boolean isInRows) {
    List<Field> saved = mapping.fieldsOf(type);
    // Beside saved content, a transient field is derived, even in a class that serializes itself.
    boolean savesNoContent = saved.stream().allMatch(Losses::isSetting);
    for (Field field : Fields.fieldsOf(type).toList()) {
      String name = field.getDeclaringClass().getSimpleName() + "." + field.getName();
      if (Modifier.isTransient(field.getModifiers())) {
        if (savesNoContent && serializesItself(type, field.getDeclaringClass())) {
          omitted.put(
              field,
              format(
                  "%s is not saved, because JSON does not use the Java serialization of its class: use a type of the JDK, or register a Jackson module for %s",
                  name, type.getName()));
        }
      } else if (!saved.contains(field) && isInRows) {
        omitted.put(
            field,
            format(
                "%s is stored, but a Jackson annotation hides it from the calls of a managed model: send the value beside the record, or switch to a transactional model",
                name));
      } else if (!saved.contains(field)
          && !field.isSynthetic()
          && !field.isAnnotationPresent(JsonIgnore.class)
          && !field.isAnnotationPresent(JsonBackReference.class)) {
        omitted.put(
            field,
            format(
                "%s is not saved, because a Jackson annotation hides it: remove the annotation, or declare the field transient if it is derived",
                name));
      }
    }
  }

  /** Returns whether the owner of a field, or a subclass up to a type, has such a method. */
  private static boolean serializesItself(Class<?> type, Class<?> owner) {
    return Stream.<Class<?>>iterate(
            type, each -> each != null && owner.isAssignableFrom(each), Class::getSuperclass)
        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .anyMatch(method -> SERIALIZATION_METHODS.contains(method.getName()));
  }

  /** Returns whether some field is omitted whatever the value. */
  public boolean isCertain() {
    return !certain.isEmpty();
  }

  /** Names the fields, with the remedies; returns null if there are none. */
  public String text() {
    return certain.isEmpty() ? null : String.join("; ", certain.stream().limit(NAMED_MAX).toList());
  }

  /**
   * Names a field whose content a value loses on its way to the handler, or returns null.
   *
   * @param copy returns a copy of the value, from its JSON
   */
  public String in(Object value, Supplier<Object> copy) {
    if (omitted.isEmpty()) {
      return null;
    }
    Map<Field, Set<String>> sent = contentOf(value);
    Map<Field, Set<String>> received = contentOf(copy.get());
    return omitted.keySet().stream()
        .filter(field -> !sent.get(field).equals(received.get(field)))
        .map(omitted::get)
        .findFirst()
        .orElse(null);
  }

  /** Returns the JSON of the values that each omitted field has within a value. */
  private Map<Field, Set<String>> contentOf(Object root) {
    Map<Field, Set<String>> content = new HashMap<>();
    omitted.keySet().forEach(field -> content.put(field, new HashSet<>()));
    walk.forEachObject(
        root,
        object ->
            content.forEach(
                (field, texts) -> {
                  if (field.getDeclaringClass().isInstance(object)) {
                    texts.add(jsonOf(Fields.valueOf(field, object)));
                  }
                }));
    return content;
  }

  /** Returns an empty text for a value that has no JSON, such as a lock. */
  private String jsonOf(Object value) {
    try {
      return mapping.extendedMapper().writeValueAsString(value);
    } catch (JsonProcessingException | RuntimeException hasNoJson) {
      return "";
    }
  }
}
