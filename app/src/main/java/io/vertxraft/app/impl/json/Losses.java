package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import io.vertxraft.app.impl.json.values.DeepStack;
import io.vertxraft.app.impl.json.values.Fields;
import io.vertxraft.app.impl.json.values.Fingerprint;
import io.vertxraft.app.impl.json.values.Shapes;
import java.io.IOException;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The fields of a type that its JSON omits, although they are not declared as derived: by {@code
 * transient}, or by {@code JsonIgnore} on the field, as earlier releases have recommended. Neither
 * the verification nor the checksum covers them. Thread-safe once it is built.
 */
public final class Losses {
  /** For a value that has a codec of the application. */
  public static final Losses NONE = new Losses(null);

  private static final Set<String> SERIALIZATION_METHODS =
      Set.of("writeObject", "writeReplace", "writeExternal");

  private static final int NAMED_MAX = 5;

  /** Creates copies of a value through its JSON. */
  public interface Loader {
    /** Returns a new copy. */
    Object load() throws IOException;
  }

  private final Shapes shapes;

  /** The reason and the remedy for each field. */
  private final Map<Field, String> omitted = new LinkedHashMap<>();

  /** The texts of the fields that the classes or a {@link #sample} show to be omitted. */
  private final Set<String> certain = new LinkedHashSet<>();

  private Losses(Shapes shapes) {
    this.shapes = shapes;
  }

  /** Inspects the classes that a type declares. */
  Losses(Shapes shapes, Description.Builder type, Set<Class<?>> inRows) {
    this(shapes);
    type.plainClasses().forEach(each -> inspect(each, inRows.contains(each)));
    certain.addAll(omitted.values());
    type.containers().forEach(this::addSettings);
  }

  /** JSON has only the elements of a container, so a load gives it the default settings. */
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

  /**
   * Finds the settings that a new instance loses. Runs on the calling thread, before this object is
   * shared.
   *
   * @param instances returns null if there is none
   * @param reload returns null if it fails
   */
  void sample(Supplier<Object> instances, UnaryOperator<Object> reload) {
    Object instance = certain.containsAll(omitted.values()) ? null : instances.get();
    Object loaded = instance == null ? null : reload.apply(instance);
    if (loaded != null) {
      differing(contentOf(instance), contentOf(loaded)).map(omitted::get).forEach(certain::add);
    }
  }

  private void inspect(Class<?> type, boolean isInRows) {
    List<Field> saved = shapes.fieldsOf(type);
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

  /** Names the fields, with the remedies; returns null if there are none. */
  public String text() {
    return certain.isEmpty() ? null : String.join("; ", certain.stream().limit(NAMED_MAX).toList());
  }

  /**
   * Names a field whose content a value loses in a load, or returns null. It passes over a field
   * that differs between any two loads, such as a lock.
   */
  public String in(Object value, Loader copies) throws IOException {
    if (omitted.isEmpty()) {
      return null;
    }
    Map<Field, Set<Long>> original = DeepStack.call(() -> contentOf(value));
    Map<Field, Set<Long>> loaded = contentOfCopy(copies);
    Map<Field, Set<Long>> again = original.equals(loaded) ? loaded : contentOfCopy(copies);
    return differing(original, loaded)
        .filter(field -> loaded.get(field).equals(again.get(field)))
        .map(omitted::get)
        .findFirst()
        .orElse(null);
  }

  private Stream<Field> differing(Map<Field, Set<Long>> one, Map<Field, Set<Long>> other) {
    return omitted.keySet().stream().filter(field -> !one.get(field).equals(other.get(field)));
  }

  private Map<Field, Set<Long>> contentOfCopy(Loader copies) throws IOException {
    Object copy = copies.load();
    return DeepStack.call(() -> contentOf(copy));
  }

  /** Returns the hashes of the values that each omitted field has in a graph. */
  private Map<Field, Set<Long>> contentOf(Object root) {
    Map<Field, Set<Long>> content = new HashMap<>();
    omitted.keySet().forEach(field -> content.put(field, new HashSet<>()));
    Fingerprint walk = new Fingerprint(shapes, Fingerprint.Mode.VALUES);
    walk.objects =
        object ->
            content.forEach(
                (field, hashes) -> {
                  if (field.getDeclaringClass().isInstance(object)) {
                    hashes.add(hashOf(Fields.valueOf(field, object)));
                  }
                });
    walk.of(root);
    return content;
  }

  private long hashOf(Object value) {
    try {
      return new Fingerprint(shapes, Fingerprint.Mode.VALUES).of(value);
    } catch (RuntimeException hasNoJson) {
      return 0;
    }
  }
}
