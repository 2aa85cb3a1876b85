package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;

/** Finds what the initializers of a class put into its fields. */
final class Initializers {
  private Initializers() {}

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

  /** Returns the field through which a load sets a container property, or null. */
  static Field containerField(BeanPropertyDefinition property) {
    return property.hasField()
            && !property.hasConstructorParameter()
            && !property.hasSetter()
            && Containers.isContainer(property.getPrimaryType())
            && !property.getField().hasAnnotation(JsonDeserialize.class)
        ? property.getField().getAnnotated()
        : null;
  }

  /** Returns the kind of container that a load creates for a property by itself. */
  static ContainerKind kindOf(BeanPropertyDefinition property, Object instance) {
    Field field = containerField(property);
    Object initial = field == null ? null : valueOf(field, instance);
    Object empty =
        field != null && instance != null && hasOwn(field, instance.getClass())
            ? initial
            : emptyLike(initial);
    return empty == null
        ? ContainerKind.ofClass(property.getRawPrimaryType())
        : ContainerKind.of(empty);
  }

  /**
   * Returns whether each new instance has a mutable container of its own in a field. A load fills
   * that one, which keeps its capacity, what it wraps, and the references of comparators to it.
   */
  static boolean hasOwn(Field field, Class<?> owner) {
    Object first = valueOf(field, instanceOf(owner));
    return isFillable(first) && first != valueOf(field, instanceOf(owner));
  }

  /** Returns whether a final field is initialized with a view of a map, which a load must keep. */
  static boolean hasView(Field field, Class<?> owner) {
    Object initial = ContainerTypes.unwrapped(valueOf(field, instanceOf(owner)));
    return Modifier.isFinal(field.getModifiers())
        && initial != null
        && ContainerTypes.isView(initial);
  }

  /** A view is not, because clearing it would clear another field. */
  static boolean isFillable(Object container) {
    return container != null
        && (canCreate(container.getClass()) || ContainerKind.isWrapper(container.getClass()));
  }

  /** Returns whether a container class is one of the JDK that can be created. */
  static boolean canCreate(Class<?> type) {
    return Containers.isOfJdk(type)
        && Modifier.isPublic(type.getModifiers())
        && type.getEnclosingClass() == null;
  }

  /** Returns an empty container with the class and the comparator of another, or null. */
  static Object emptyLike(Object initial) {
    if (initial instanceof EnumSet<?> set) {
      EnumSet<?> empty = set.clone();
      empty.clear();
      return empty;
    }
    if (initial instanceof EnumMap<?, ?> map) {
      EnumMap<?, ?> empty = map.clone();
      empty.clear();
      return empty;
    }
    if (initial == null || !canCreate(initial.getClass())) {
      return null;
    }
    Comparator<?> comparator = ContainerKind.comparatorOf(initial);
    try {
      return comparator == null
          ? initial.getClass().getConstructor().newInstance()
          : initial.getClass().getConstructor(Comparator.class).newInstance(comparator);
    } catch (ReflectiveOperationException needsArguments) {
      return null;
    }
  }
}
