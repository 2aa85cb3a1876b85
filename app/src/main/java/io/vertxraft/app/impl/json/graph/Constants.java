package io.vertxraft.app.impl.json.graph;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.vertxraft.app.impl.json.values.Fields;
import io.vertxraft.app.impl.json.values.Fingerprint;
import io.vertxraft.app.impl.json.values.Shapes;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Loads a constant, such as {@code Owner.NOBODY}, as itself, because handlers compare it with
 * {@code ==}. It is a static final field in or around its own class, its supertypes, or the class
 * of the property. An instance serves one load.
 */
public final class Constants {
  private static final ClassValue<List<Field>> VISIBLE =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.concat(
                  Stream.<Class<?>>iterate(type, outer -> outer != null, Class::getEnclosingClass),
                  ClassUtil.findRawSuperTypes(type, null, false).stream())
              .filter(scope -> !Fields.isOfJdk(scope))
              .flatMap(scope -> Stream.of(scope.getDeclaredFields()))
              .filter(
                  field ->
                      Modifier.isStatic(field.getModifiers())
                          && Modifier.isFinal(field.getModifiers()))
              .filter(
                  field ->
                      !field.isSynthetic()
                          && !Shapes.isScalar(
                              TypeFactory.defaultInstance().constructType(field.getType())))
              .toList();
        }
      };

  private final Shapes shapes;

  /** The hash of each constant so far. */
  private final IdentityHashMap<Object, Long> hashes = new IdentityHashMap<>(2);

  private final Consumer<String> lost;

  /** Takes the receiver of the text that names a constant which no longer exists. */
  public Constants(Shapes shapes, Consumer<String> lost) {
    this.lost = lost;
    this.shapes = shapes;
  }

  /** Returns the name of a constant's field, or null for any other value. */
  static String nameOf(Object value, BeanProperty property) {
    Field field = find(value, property, each -> Fields.valueOf(each, value) == value);
    return field == null ? null : field.getName();
  }

  private static Field find(Object value, BeanProperty property, Predicate<Field> test) {
    Field own = find(value, value.getClass(), test);
    return own != null || property == null || property.getMember() == null
        ? own
        : find(value, property.getMember().getDeclaringClass(), test);
  }

  private static Field find(Object value, Class<?> scope, Predicate<Field> test) {
    for (Field field : VISIBLE.get(scope)) {
      if (field.getType().isInstance(value) && test.test(field)) {
        return field;
      }
    }
    return null;
  }

  /**
   * Returns the named constant, or the loaded copy if a release or a migration has made them
   * differ.
   */
  Object restore(Object copy, String name, BeanProperty property) {
    Field field = find(copy, property, each -> name.equals(each.getName()));
    if (field == null) {
      lost.accept(
          format(
              "the snapshot refers to the constant %s of type %s, which no longer exists, so it is loaded as a copy that == does not find: keep a static final field of that name, or compare with equals",
              name, copy.getClass().getName()));
    }
    Object constant = field == null ? null : Fields.valueOf(field, copy);
    if (constant == null || constant.getClass() != copy.getClass()) {
      return copy;
    }
    return hashes.computeIfAbsent(constant, this::hashOf) == hashOf(copy) ? constant : copy;
  }

  private long hashOf(Object value) {
    return new Fingerprint(shapes, Fingerprint.Mode.LOADED).of(value);
  }
}
