package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A class that its constructor's arguments describe completely: a record, an {@link
 * ImmutableClass}, or a Kotlin data class, value class or object.
 */
public final class Components {
  private final JavaType type;
  private final List<Field> fields;

  /** Null for a Kotlin object. */
  private final Constructor<?> constructor;

  private final Object instance;

  /** Null unless the compiler leaves open which parameter belongs to which field. */
  private final ImmutableClass immutable;

  private Components(JavaType type, ImmutableClass immutable) {
    this.type = type;
    this.fields = immutable.fields();
    this.instance = null;
    this.immutable = immutable;
    this.constructor = open(immutable.constructor());
    fields.forEach(this::open);
  }

  private Components(JavaType type, List<Field> fields, Object instance)
      throws NoSuchMethodException {
    this.type = type;
    this.fields = fields;
    this.instance = instance;
    this.immutable = null;
    Class<?>[] parameters = fields.stream().map(Field::getType).toArray(Class<?>[]::new);
    this.constructor =
        instance == null ? open(type.getRawClass().getDeclaredConstructor(parameters)) : null;
    fields.forEach(this::open);
  }

  /**
   * Returns the components of a type; null if it is no such class.
   *
   * @throws IllegalArgumentException if it is, but cannot be stored
   */
  public static Components of(JavaType type) {
    Class<?> raw = type.getRawClass();
    try {
      if (!raw.isRecord()) {
        Components kotlin = isKotlin(raw) ? ofKotlin(type) : null;
        ImmutableClass immutable = kotlin == null ? ImmutableClass.of(raw) : null;
        return immutable == null ? kotlin : new Components(type, immutable);
      }
      List<Field> fields = new ArrayList<>();
      for (RecordComponent component : raw.getRecordComponents()) {
        fields.add(raw.getDeclaredField(component.getName()));
      }
      return new Components(type, fields, null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          format("%s cannot be created from its components (%s): give it a codec", raw, e), e);
    }
  }

  private static boolean isKotlin(Class<?> type) {
    return Arrays.stream(type.getDeclaredAnnotations())
        .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
  }

  /** The parameters of a primary constructor are the first fields, in their order. */
  private static Components ofKotlin(JavaType type) throws ReflectiveOperationException {
    Class<?> raw = type.getRawClass();
    // The compiler appends "-hash" for a value class, and "$module" to an internal method.
    int count =
        (int)
            Arrays.stream(raw.getDeclaredMethods())
                .filter(method -> method.getName().matches("component\\d+([-$].*)?|box-impl"))
                .map(method -> method.getName().split("[-$]", 2)[0])
                .distinct()
                .count();
    Field singleton =
        Arrays.stream(raw.getDeclaredFields())
            .filter(field -> field.getName().equals("INSTANCE") && field.getType() == raw)
            .findAny()
            .orElse(null);
    List<Field> fields =
        Arrays.stream(raw.getDeclaredFields()).filter(Components::isStored).toList();
    boolean isObject = singleton != null && count == 0 && singleton.trySetAccessible();
    if (!isObject && (count == 0 || fields.size() < count)) {
      return null;
    }
    List<Field> unsaved = new ArrayList<>(fields.subList(count, fields.size()));
    // The properties of an object are static, and the constructor sets those of a superclass.
    for (Class<?> each = isObject ? raw : raw.getSuperclass();
        each != null;
        each = each.getSuperclass()) {
      Arrays.stream(each.getDeclaredFields())
          .filter(field -> (field.getModifiers() & (Modifier.FINAL | Modifier.TRANSIENT)) == 0)
          .filter(field -> isStored(field) || field.getDeclaringClass() == raw)
          .forEach(unsaved::add);
    }
    if (!unsaved.isEmpty()) {
      throw new IllegalArgumentException(
          format(
              "the property %s of %s would not be stored: move it into the primary constructor, or"
                  + " compute it in a getter",
              unsaved.get(0).getName(), raw.getName()));
    }
    return new Components(type, fields, isObject ? singleton.get(null) : null);
  }

  /** Returns the content of a Kotlin value class, as a field holds it; otherwise the argument. */
  static Object unbox(Object value) {
    boolean mayBeBox = value != null && isKotlin(value.getClass());
    Components box =
        mayBeBox ? of(TypeFactory.defaultInstance().constructType(value.getClass())) : null;
    return box != null && box.size() == 1 ? box.get(value, 0) : value;
  }

  static boolean isStored(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
  }

  private <T extends AccessibleObject> T open(T member) {
    if (!member.trySetAccessible()) {
      throw new IllegalArgumentException(
          format(
              "%s is not accessible: add 'opens %s' to its module",
              type.getRawClass().getName(), type.getRawClass().getPackageName()));
    }
    return member;
  }

  public Class<?> rawClass() {
    return type.getRawClass();
  }

  /** Returns whether all values are the same instance, as for a Kotlin object. */
  boolean isSingleton() {
    return instance != null;
  }

  /** Returns the number of components. */
  public int size() {
    return fields.size();
  }

  /** Returns the name of a component's field. */
  public String name(int component) {
    return fields.get(component).getName();
  }

  /** Returns the names of all components, by position. */
  public List<String> names() {
    return fields.stream().map(Field::getName).toList();
  }

  /** Returns the declared type of a component. */
  public JavaType type(int component) {
    return TypeFactory.defaultInstance()
        .resolveMemberType(fields.get(component).getGenericType(), type.getBindings());
  }

  /** Returns an annotation of a component's field, or null. */
  public <A extends Annotation> A annotation(int component, Class<A> annotation) {
    return fields.get(component).getAnnotation(annotation);
  }

  /** Reads the field, because an accessor may hide or change the value. */
  public Object get(Object owner, int component) {
    if (immutable != null) {
      immutable.requireExactClass(owner);
    }
    try {
      return fields.get(component).get(owner);
    } catch (IllegalAccessException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  /**
   * Calls the constructor.
   *
   * @throws IllegalArgumentException if it throws an exception, or does not keep the values
   */
  public Object create(Object[] values) {
    try {
      if (immutable != null) {
        return immutable.create(values);
      }
      return constructor == null ? instance : constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      // An error, such as a full heap, may occur on one member only, and must stop it.
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new IllegalArgumentException(
          format("the constructor of %s threw %s", this, e.getCause()), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  @Override
  public String toString() {
    return type.getRawClass().getSimpleName();
  }
}
