package io.vertxraft.app.impl.json.initializers;

import com.fasterxml.jackson.databind.util.ClassUtil;
import io.vertxraft.app.impl.json.values.ClosedFields;
import io.vertxraft.app.impl.json.values.ContainerKind;
import io.vertxraft.app.impl.json.values.ContainerRules;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.Fields;
import io.vertxraft.app.impl.json.values.ValueTypes;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.nio.IntBuffer;
import java.nio.LongBuffer;
import java.nio.ShortBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The steps from an object to one of its parts, which apply to any instance of its class. */
record Route(List<Route.Step> steps) {
  static final Route EMPTY = new Route(List.of());

  private static final String UNIDENTIFIED = "[?]";
  private static final Class<?> COPIES = Collections.nCopies(2, "").getClass();

  /** The number of elements to which routes lead if each step has to iterate over a container. */
  static final int ITERATED_MAX = 256;

  /**
   * Leads from an object to a part.
   *
   * @param name empty if the part is only another form of the object
   * @param isFixed whether no handler can replace the part
   * @param write returns the object with another part, or else such a copy; null if impossible
   */
  record Step(
      String name, boolean isFixed, UnaryOperator<Object> read, BinaryOperator<Object> write) {}

  Route then(Step step) {
    return new Route(Stream.concat(steps.stream(), Stream.of(step)).toList());
  }

  boolean startsWith(Route prefix) {
    return Collections.indexOfSubList(steps, prefix.steps) == 0;
  }

  boolean isFixed() {
    return steps.stream().allMatch(Step::isFixed);
  }

  /** Returns the part, or null if the object has none there. */
  Object read(Object start) {
    Object value = start;
    try {
      for (int i = 0; i < steps.size() && value != null; i++) {
        value = steps.get(i).read().apply(value);
      }
      return value;
    } catch (RuntimeException otherStructure) {
      return null;
    }
  }

  /** Replaces the part, and returns whether that was possible. */
  boolean write(Object start, Object part) {
    try {
      return steps.stream().allMatch(step -> step.write() != null) && with(start, 0, part) == start;
    } catch (RuntimeException otherStructure) {
      return false;
    }
  }

  private Object with(Object object, int at, Object part) {
    if (at == steps.size()) {
      return part;
    }
    Object former = steps.get(at).read().apply(object);
    Object next = with(former, at + 1, part);
    return next == former ? object : steps.get(at).write().apply(object, next);
  }

  @Override
  public String toString() {
    return String.join("", steps.stream().map(Step::name).toList());
  }

  /** Returns the steps to the parts that a snapshot holds, within a container's first elements. */
  static List<Step> savedSteps(Object value, int elementsMax) {
    if (isOfJdk(value)) {
      // The position of an element of a set does not identify it.
      return value instanceof Collection && !(value instanceof List) && !isWrapper(value)
          ? elements(value, elementsMax).stream().map(Route::unidentified).toList()
          : elements(value, elementsMax);
    }
    return fields(value).filter(field -> isLoaded(field, value)).map(Route::field).toList();
  }

  /** Returns whether a load sets a field; it skips a final {@code subList} like any view. */
  static boolean isLoaded(Field field, Object owner) {
    return !Fields.isUnsaved(field)
        && !(Modifier.isFinal(field.getModifiers())
            && ContainerTypes.unwrapped(Fields.valueOf(field, owner)) instanceof List<?> list
            && ContainerTypes.isView(list)
            && Initializers.hasView(field, owner.getClass()));
  }

  private static Step unidentified(Step step) {
    return new Step(UNIDENTIFIED, false, step.read(), null);
  }

  /** Returns whether the route leads to the same part in another instance. */
  boolean identifies() {
    return steps.stream().noneMatch(step -> step.name().equals(UNIDENTIFIED));
  }

  /** Returns the steps to the views that a map returns each time. */
  static List<Step> views(Object value) {
    return value instanceof Map && isOfJdk(value)
        ? List.of(
            new Step(".keySet()", true, map -> ((Map<?, ?>) map).keySet(), null),
            new Step(".values()", true, map -> ((Map<?, ?>) map).values(), null),
            new Step(".entrySet()", true, map -> ((Map<?, ?>) map).entrySet(), null))
        : List.of();
  }

  /** Returns the steps to everything that a value refers to, as far as the JDK reveals it. */
  static List<Step> allSteps(Object value) {
    if (!isOfJdk(value)) {
      return fields(value).map(Route::field).toList();
    }
    if (ClosedViews.AS_LIST.isInstance(value)) {
      return List.of(
          new Step(
              "", true, ClosedFields::wrappedBy, (old, array) -> Arrays.asList((Object[]) array)));
    }
    if (value instanceof Serializable && (value instanceof Comparator || isAdapter(value))) {
      BinaryOperator<Object> write = value instanceof Comparator ? null : Route::withAdapted;
      return IntStream.range(0, ClosedFields.capturedBy(value).size())
          .mapToObj(at -> new Step("", true, each -> ClosedFields.capturedBy(each).get(at), write))
          .toList();
    }
    return Stream.concat(Stream.of(comparator()), elements(value, Integer.MAX_VALUE).stream())
        .toList();
  }

  /** Returns whether a container of the JDK only gives another form to what it was created with. */
  private static boolean isAdapter(Object value) {
    Class<?> outer = value.getClass().getEnclosingClass();
    return (value instanceof Collection || value instanceof Map)
        && outer != null
        && Fields.isOfJdk(outer)
        && value.getClass() != COPIES
        && !ClosedViews.isOne(value)
        && !isWrapper(value)
        && !ContainerTypes.isImmutable(ContainerTypes.nameOf(value, ValueTypes.UNTYPED, null));
  }

  /** Only the parts within the container of an adapter can be replaced. */
  private static Object withAdapted(Object adapter, Object container) {
    throw new IllegalArgumentException(
        adapter.getClass() + " cannot take another " + container.getClass());
  }

  /** A buffer that reaches the end of its array does so in one that handlers have resized, too. */
  private static Object withArray(Object buffer, Object array) {
    Buffer old = (Buffer) buffer;
    boolean isToEnd = old.arrayOffset() + old.capacity() == Array.getLength(old.array());
    int capacity = isToEnd ? Array.getLength(array) - old.arrayOffset() : old.capacity();
    Buffer next =
        wrap(array)
            .slice(old.arrayOffset(), capacity)
            .limit(old.limit() == old.capacity() ? capacity : old.limit())
            .position(old.position());
    return old instanceof ByteBuffer bytes ? ((ByteBuffer) next).order(bytes.order()) : next;
  }

  private static Buffer wrap(Object array) {
    return switch (array.getClass().getComponentType().getName()) {
      case "char" -> CharBuffer.wrap((char[]) array);
      case "short" -> ShortBuffer.wrap((short[]) array);
      case "int" -> IntBuffer.wrap((int[]) array);
      case "long" -> LongBuffer.wrap((long[]) array);
      case "float" -> FloatBuffer.wrap((float[]) array);
      case "double" -> DoubleBuffer.wrap((double[]) array);
      default -> ByteBuffer.wrap((byte[]) array);
    };
  }

  static Step subList(int from, int to) {
    return new Step(
        ".subList(" + from + ", " + to + ")",
        true,
        all ->
            (all instanceof Object[] array ? Arrays.asList(array) : (List<?>) all)
                .subList(from, to),
        null);
  }

  /** Returns the step to a view that cannot be created again. */
  static Step unknownView() {
    return new Step(UNIDENTIFIED, false, container -> null, null);
  }

  static Step comparator() {
    return new Step(".comparator()", true, ContainerKind::comparatorOf, null);
  }

  static Stream<Field> fields(Object value) {
    try {
      return Fields.fieldsOf(value.getClass());
    } catch (NoClassDefFoundError optionalDependency) {
      return Stream.empty();
    }
  }

  static Step field(Field field) {
    return new Step(
        field.getDeclaringClass().isHidden() ? "" : "." + field.getName(),
        Modifier.isFinal(field.getModifiers()),
        owner -> Fields.valueOf(field, owner),
        (owner, part) -> withField(owner, field, part));
  }

  /** The fields of records and lambdas are set only by a constructor that takes all of them. */
  private static Object withField(Object owner, Field field, Object part) {
    Class<?> type = owner.getClass();
    try {
      if (!type.isRecord() && !type.isHidden()) {
        field.setAccessible(true);
        field.set(owner, part);
        return owner;
      }
      List<Field> all = Fields.fieldsOf(type).toList();
      Constructor<?> constructor =
          type.getDeclaredConstructor(all.stream().map(Field::getType).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return constructor.newInstance(
          all.stream()
              .map(each -> each.equals(field) ? part : Fields.valueOf(each, owner))
              .toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static boolean isOfJdk(Object value) {
    return value instanceof Object[]
        || Fields.isOfJdk(value.getClass())
        || ContainerRules.isDefault(value.getClass());
  }

  private static boolean isWrapper(Object value) {
    return ContainerTypes.unwrapped(value) != value;
  }

  @SuppressWarnings("unchecked") // a part is replaced by one from the same place
  private static List<Step> elements(Object value, int max) {
    if (isWrapper(value)) {
      String name = ContainerTypes.nameOf(value, ValueTypes.UNTYPED, null);
      return List.of(
          new Step(
              "", true, ContainerTypes::unwrapped, (old, part) -> ContainerTypes.wrap(name, part)));
    }
    if (value instanceof Buffer) {
      return List.of(new Step("", true, each -> ((Buffer) each).array(), Route::withArray));
    }
    if (value instanceof Optional) {
      return List.of(
          new Step(
              "",
              true,
              each -> ((Optional<?>) each).orElse(null),
              (old, part) -> Optional.of(part)));
    }
    if (value instanceof AtomicReference) {
      return List.of(
          new Step(
              "",
              false,
              each -> ((AtomicReference<?>) each).get(),
              (reference, part) -> {
                ((AtomicReference<Object>) reference).set(part);
                return reference;
              }));
    }
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .limit(max)
          .filter(each -> !isScalar(each.getValue()))
          .map(each -> entry(each.getKey()))
          .toList();
    }
    Collection<?> all =
        value instanceof Object[] array
            ? Arrays.asList(array)
            : value instanceof Collection<?> collection ? collection : List.of();
    Object[] first = all.stream().limit(all instanceof RandomAccess ? max : ITERATED_MAX).toArray();
    return IntStream.range(0, first.length)
        .filter(at -> !isScalar(first[at]))
        .mapToObj(at -> element(at, all instanceof List))
        .toList();
  }

  static boolean isScalar(Object value) {
    return value == null
        || value instanceof String
        || ClassUtil.primitiveType(value.getClass()) != null;
  }

  @SuppressWarnings("unchecked") // as above
  private static Step entry(Object key) {
    return new Step(
        "[" + key + "]",
        false,
        map -> ((Map<?, ?>) map).get(key),
        (map, part) -> {
          try {
            // A wrapper here holds the copy that an earlier write has made.
            ((Map<Object, Object>) ContainerTypes.unwrapped(map)).put(key, part);
            return map;
          } catch (UnsupportedOperationException immutable) {
            Map<Object, Object> copy = new LinkedHashMap<>((Map<?, ?>) map);
            copy.put(key, part);
            return Collections.unmodifiableMap(copy);
          }
        });
  }

  private static Step element(int at, boolean isWritable) {
    return new Step(
        "[" + at + "]",
        false,
        all ->
            all instanceof Object[] array
                ? array[at]
                : all instanceof List<?> list
                    ? list.get(at)
                    : ((Collection<?>) all).stream().skip(at).findFirst().orElse(null),
        isWritable ? (all, part) -> withElement(all, at, part) : null);
  }

  @SuppressWarnings("unchecked") // as above
  private static Object withElement(Object all, int at, Object part) {
    try {
      Object own = ContainerTypes.unwrapped(all);
      (own instanceof Object[] array ? Arrays.asList(array) : (List<Object>) own).set(at, part);
      return all;
    } catch (UnsupportedOperationException immutable) {
      List<Object> copy = new ArrayList<>((List<?>) all);
      copy.set(at, part);
      return Collections.unmodifiableList(copy);
    }
  }
}
