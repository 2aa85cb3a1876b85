package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A class with only final fields, and a constructor that takes exactly these. A class file need not
 * name the parameters, so every new instance is checked for having each value in its own field.
 *
 * @param positions the position in {@code fields} of each parameter
 */
record ImmutableClass(List<Field> fields, Constructor<?> constructor, List<Integer> positions) {
  /** Returns null if the class is not of this kind. */
  static ImmutableClass of(Class<?> type) {
    List<Field> fields =
        Arrays.stream(type.getDeclaredFields()).filter(Components::isStored).toList();
    if (!isPlain(type)
        || fields.stream()
            .anyMatch(each -> each.isSynthetic() || !Modifier.isFinal(each.getModifiers()))) {
      return null;
    }
    // Reflection lists constructors in no fixed order.
    return Arrays.stream(type.getDeclaredConstructors())
        .filter(each -> !each.isSynthetic() && each.getParameterCount() == fields.size())
        .filter(each -> !fields.isEmpty() || isMarker(each))
        .map(each -> new ImmutableClass(fields, each, positions(fields, each.getParameters())))
        .filter(each -> !each.positions().contains(-1))
        .min(Comparator.comparing(each -> each.positions().toString()))
        .orElse(null);
  }

  /** The fields of such a class differ between versions of the JDK. */
  static boolean isOfJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  private static boolean isPlain(Class<?> type) {
    if (isOfJdk(type)
        || Modifier.isAbstract(type.getModifiers())
        || Collection.class.isAssignableFrom(type)
        || Map.class.isAssignableFrom(type)) {
      return false;
    }
    return Stream.<Class<?>>iterate(
            type.getSuperclass(), each -> each != Object.class, Class::getSuperclass)
        .noneMatch(each -> isOfJdk(each) || hasInstanceFields(each));
  }

  /** Tells a class without data from a singleton, a base class, and one with transient content. */
  private static boolean isMarker(Constructor<?> constructor) {
    Class<?> type = constructor.getDeclaringClass();
    return Modifier.isFinal(type.getModifiers())
        && !hasInstanceFields(type)
        && !Modifier.isPrivate(constructor.getModifiers());
  }

  private static boolean hasInstanceFields(Class<?> type) {
    return Arrays.stream(type.getDeclaredFields())
        .anyMatch(field -> !Modifier.isStatic(field.getModifiers()));
  }

  /** Matches by name if all names are known, else in order within each type; -1 for no field. */
  private static List<Integer> positions(List<Field> fields, Parameter[] parameters) {
    List<String> names = fields.stream().map(Field::getName).toList();
    boolean isNamed =
        Arrays.stream(parameters)
            .allMatch(each -> each.isNamePresent() && names.contains(each.getName()));
    List<Class<?>> unused = new ArrayList<>();
    fields.forEach(field -> unused.add(field.getType()));
    List<Integer> positions = new ArrayList<>();
    for (Parameter parameter : parameters) {
      int at = isNamed ? names.indexOf(parameter.getName()) : unused.indexOf(parameter.getType());
      positions.add(at >= 0 && unused.set(at, null) == parameter.getType() ? at : -1);
    }
    return positions;
  }

  /** Refuses an instance of a subclass, which would be read without its own fields and methods. */
  void requireExactClass(Object value) {
    if (value.getClass() != constructor.getDeclaringClass()) {
      throw new IllegalArgumentException(
          format(
              "a %s would be read as a %s: declare a sealed interface of final classes",
              value.getClass().getName(), constructor.getDeclaringClass().getName()));
    }
  }

  /**
   * Creates an instance from the values of its fields.
   *
   * @throws IllegalArgumentException if a field gets another value
   */
  Object create(Object[] values) throws ReflectiveOperationException {
    Object[] arguments = new Object[values.length];
    Arrays.setAll(arguments, i -> values[positions.get(i)]);
    Object created = constructor.newInstance(arguments);
    for (int i = 0; i < values.length; i++) {
      // Null may become a default. If it is swapped, the check of the other value fails.
      if (values[i] != null && !isKept(values[i], fields.get(i).get(created))) {
        throw new IllegalArgumentException(
            format(
                "the constructor of %s does not keep the value of the field %s: declare its"
                    + " parameters in the order of the fields, and assign them unchanged",
                created.getClass().getName(), fields.get(i).getName()));
      }
    }
    return created;
  }

  /** Allows a defensive copy, also into a collection without {@code equals}. */
  private static boolean isKept(Object given, Object kept) {
    return Objects.deepEquals(given, kept)
        || (given instanceof Collection<?> from
            && kept instanceof Collection<?> to
            && Arrays.equals(from.toArray(), to.toArray()));
  }
}
