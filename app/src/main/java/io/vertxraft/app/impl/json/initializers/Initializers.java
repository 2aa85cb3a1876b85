package io.vertxraft.app.impl.json.initializers;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.vertxraft.app.impl.json.values.ClosedFields;
import io.vertxraft.app.impl.json.values.ContainerKind;
import io.vertxraft.app.impl.json.values.ContainerRules;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.Fields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Finds what the initializers of a class put into its fields. */
public final class Initializers {
  private Initializers() {}

  /** Returns the field through which a load sets a container property, or null. */
  public static Field containerField(BeanPropertyDefinition property) {
    return property.hasField()
            && !property.hasConstructorParameter()
            && !property.hasSetter()
            && ContainerRules.isContainer(property.getPrimaryType())
            && !property.getField().hasAnnotation(JsonDeserialize.class)
        ? property.getField().getAnnotated()
        : null;
  }

  /** Returns a container like the one that a load fills for a field without a mark, or null. */
  public static Object filledFor(Field field, Class<?> owner) {
    Object initial = field == null ? null : Fields.valueOf(field, Fields.instanceOf(owner));
    return initial != null && hasOwn(field, owner) ? initial : emptyLike(initial);
  }

  /**
   * Returns whether each new instance has a mutable container of its own in a field. A load fills
   * that one, which keeps its capacity, what it wraps, and the references of comparators and views
   * to it. Of several fields with the same container, the first final one owns it, or else the
   * first.
   */
  public static boolean hasOwn(Field field, Class<?> owner) {
    Object instance = Fields.instanceOf(owner);
    Object initial = Fields.valueOf(field, instance);
    Object content = ContainerTypes.unwrapped(initial);
    return isFillable(initial)
        && initial != Fields.valueOf(field, Fields.instanceOf(owner))
        && isOwner(
            field,
            instance,
            value -> isFillable(value) && ContainerTypes.unwrapped(value) == content);
  }

  /** Returns whether a field is the first final one, or else the first, with such a value. */
  static boolean isOwner(Field field, Object instance, Predicate<Object> isSame) {
    return Fields.fieldsOf(instance.getClass())
        .filter(each -> !Fields.isUnsaved(each) && isSame.test(Fields.valueOf(each, instance)))
        .min(Comparator.comparing(each -> !Modifier.isFinal(each.getModifiers())))
        .orElse(field)
        .equals(field);
  }

  /** Returns whether an unsaved field is a view of a container, whose content it may destroy. */
  public static boolean hasUnsavedView(Object instance, Object container) {
    List<Object> views =
        container instanceof Map<?, ?> map
            ? List.of(map, map.keySet(), map.values(), map.entrySet())
            : List.of(container);
    List<Object> held =
        Fields.fieldsOf(instance.getClass())
            .filter(Fields::isUnsaved)
            .map(each -> ContainerTypes.unwrapped(Fields.valueOf(each, instance)))
            .toList();
    return held.stream().anyMatch(value -> views.stream().anyMatch(view -> view == value))
        || ClosedViews.anyFollows(held, container);
  }

  /** Returns whether a final field is initialized with a view of a map, which a load must keep. */
  public static boolean hasView(Field field, Class<?> owner) {
    Object instance = Fields.instanceOf(owner);
    Object initial = ContainerTypes.unwrapped(Fields.valueOf(field, instance));
    return Modifier.isFinal(field.getModifiers())
        && initial != null
        && (ContainerTypes.isView(initial)
            || Fields.fieldsOf(owner)
                .filter(each -> !Fields.isUnsaved(each) && Fields.valueOf(each, instance) != null)
                .anyMatch(each -> shows(initial, each, instance)));
  }

  /** Recognizes the views whose classes do not reveal them. */
  private static boolean shows(Object view, Field field, Object instance) {
    Object value = Fields.valueOf(field, instance);
    return view instanceof ConcurrentHashMap.KeySetView<?, ?> keys
        ? keys.getMap() == value
        : value instanceof EnumSet
            && value != Fields.valueOf(field, Fields.instanceOf(instance.getClass()))
            && showsEnumSet(view, value);
  }

  /**
   * Returns whether a wrapper follows an {@code EnumSet}, whose serial form hides it from {@link
   * ClosedFields}. Changes the set, so that must belong to a spare instance.
   */
  static boolean showsEnumSet(Object view, Object value) {
    if (!(value instanceof EnumSet<?> set) || view == set || !(view instanceof Collection<?> all)) {
      return false;
    }
    List<?> before = new ArrayList<>(all);
    invert(set);
    return !before.equals(new ArrayList<>(all));
  }

  private static <E extends Enum<E>> void invert(EnumSet<E> set) {
    EnumSet<E> others = EnumSet.complementOf(set);
    set.clear();
    set.addAll(others);
  }

  /** A view is not, because clearing it would clear another field. */
  public static boolean isFillable(Object container) {
    return container != null
        && (canCreate(container.getClass())
            || container instanceof EnumSet
            || ContainerKind.isWrapper(container.getClass()));
  }

  /** Returns whether a container class is one of the JDK that can be created. */
  public static boolean canCreate(Class<?> type) {
    return Fields.isOfJdk(type)
        && Modifier.isPublic(type.getModifiers())
        && type.getEnclosingClass() == null;
  }

  /** Returns an empty container with the class and the comparator of another, or null. */
  public static Object emptyLike(Object initial) {
    if (initial instanceof EnumSet<?> set) {
      return ContainerRules.cleared(set.clone());
    }
    if (initial instanceof EnumMap<?, ?> map) {
      return ContainerRules.cleared(map.clone());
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
