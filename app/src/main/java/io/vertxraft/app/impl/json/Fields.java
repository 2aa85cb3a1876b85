package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

/** Reads the fields of the application's classes. */
final class Fields {
  private Fields() {}

  /** Returns an instance from the constructor without parameters; null if there is none. */
  static Object instanceOf(Class<?> type) {
    try {
      Constructor<?> constructor = type.getDeclaredConstructor();
      return !type.isRecord() && constructor.trySetAccessible() ? constructor.newInstance() : null;
    } catch (ReflectiveOperationException noDefaultInstance) {
      return null;
    }
  }

  /** Returns the value of a field; null if there is no instance, or the field is inaccessible. */
  static Object valueOf(Field field, Object instance) {
    try {
      return instance != null && field.trySetAccessible() ? field.get(instance) : null;
    } catch (IllegalAccessException e) {
      return null;
    }
  }

  /** Returns the instance fields of a class of the application, with the inherited ones first. */
  static Stream<Field> fieldsOf(Class<?> type) {
    return type == null || isOfJdk(type)
        ? Stream.empty()
        : Stream.concat(
            fieldsOf(type.getSuperclass()),
            Stream.of(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers())));
  }

  /** Returns whether a class overrides a method of {@code Object} that has no parameters. */
  static boolean overrides(Class<?> type, String method) {
    try {
      return type.getMethod(method).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException isInterface) {
      return false;
    }
  }

  static boolean isUnsaved(Field field) {
    return Modifier.isTransient(field.getModifiers())
        || field.isAnnotationPresent(JsonIgnore.class);
  }

  static boolean isOfJdk(Class<?> type) {
    return type.getName().startsWith("java.");
  }
}
