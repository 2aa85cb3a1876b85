package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fields of a type that its JSON omits, although they are not declared as derived. Neither the
 * verification nor the checksum covers them. Immutable.
 */
public final class Losses {
  /** For a value that has a codec of the application. */
  public static final Losses NONE = new Losses(null, List.of());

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

  private final String text;

  /** Inspects the classes that are written by their properties. */
  Losses(Shapes shapes, Collection<Class<?>> classes) {
    this.shapes = shapes;
    classes.forEach(this::inspect);
    List<String> texts = omitted.values().stream().distinct().limit(NAMED_MAX).toList();
    this.text = texts.isEmpty() ? null : String.join("; ", texts);
  }

  private void inspect(Class<?> type) {
    List<Field> saved = shapes.fieldsOf(type);
    for (Field field : Initializers.fieldsOf(type).toList()) {
      String name = field.getDeclaringClass().getSimpleName() + "." + field.getName();
      if (Modifier.isTransient(field.getModifiers())) {
        if (serializesItself(field.getDeclaringClass())) {
          omitted.put(
              field,
              format(
                  "%s is not saved, because JSON does not use the Java serialization of its class: use a type of the JDK, or register a Jackson module for %s",
                  name, type.getName()));
        }
      } else if (!saved.contains(field)
          && !field.isSynthetic()
          && !field.isAnnotationPresent(JsonBackReference.class)) {
        omitted.put(
            field,
            format(
                "%s is not saved, because a Jackson annotation hides it: remove the annotation, or declare the field transient if it is derived",
                name));
      }
    }
  }

  private static boolean serializesItself(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .anyMatch(method -> SERIALIZATION_METHODS.contains(method.getName()));
  }

  /** Names the fields, with the remedies; returns null if there are none. */
  public String text() {
    return text;
  }

  /**
   * Names a field whose content a value loses in a load, or returns null. It passes over a field
   * that is itself annotated with {@code JsonIgnore}, which earlier releases have recommended for
   * caches, and one that differs between any two loads, such as a lock.
   */
  public String in(Object value, Loader copies) throws IOException {
    if (omitted.isEmpty()) {
      return null;
    }
    Map<Field, Set<Long>> original = contentOf(value);
    Map<Field, Set<Long>> loaded = contentOf(copies.load());
    Map<Field, Set<Long>> again = original.equals(loaded) ? loaded : contentOf(copies.load());
    return omitted.keySet().stream()
        .filter(field -> !original.get(field).equals(loaded.get(field)))
        .filter(field -> loaded.get(field).equals(again.get(field)))
        .map(omitted::get)
        .findFirst()
        .orElse(null);
  }

  /** Returns the hashes of the values that each omitted field has in a graph. */
  private Map<Field, Set<Long>> contentOf(Object root) throws IOException {
    Map<Field, Set<Long>> content = new HashMap<>();
    omitted.keySet().forEach(field -> content.put(field, new HashSet<>()));
    Fingerprint walk = new Fingerprint(shapes, Fingerprint.Mode.VALUES);
    walk.objects =
        object ->
            content.forEach(
                (field, hashes) -> {
                  if (field.getDeclaringClass().isInstance(object)
                      && !field.isAnnotationPresent(JsonIgnore.class)) {
                    hashes.add(hashOf(Initializers.valueOf(field, object)));
                  }
                });
    DeepStack.call(() -> walk.of(root));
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
