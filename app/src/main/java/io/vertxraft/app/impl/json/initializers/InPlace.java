package io.vertxraft.app.impl.json.initializers;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.json.graph.GraphReader;
import io.vertxraft.app.impl.json.graph.Marks;
import io.vertxraft.app.impl.json.graph.Marks.Mark;
import io.vertxraft.app.impl.json.values.ClosedFields;
import io.vertxraft.app.impl.json.values.ContainerKind;
import io.vertxraft.app.impl.json.values.ContainerRules;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.Cycles;
import io.vertxraft.app.impl.json.values.Fields;
import io.vertxraft.app.impl.json.values.Sharing.Role;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Loads a value into the object that the field's initializer has created, because a view, a
 * comparator or an unsaved field refers to that one. {@code StateContainers} does the same for maps
 * and collections.
 */
@SuppressWarnings("serial")
public final class InPlace extends SettableBeanProperty.Delegating {
  /** The type in the mark of a value that has taken the place of the initial one. */
  public static final String REPLACED = "replaced";

  /** Ends the search in an unsaved object that leads to much else, such as a logger. */
  private static final int REACHED_MAX = 1_000;

  private final boolean isView;

  private InPlace(SettableBeanProperty standard, boolean isView) {
    super(standard);
    this.isView = isView;
  }

  /** Returns null unless replacing the initial value of the field would disconnect another. */
  public static InPlace of(SettableBeanProperty standard, Field field, Class<?> owner) {
    boolean isView = sharesArray(field, owner);
    return isView || isCaptured(field, owner) ? new InPlace(standard, isView) : null;
  }

  /** Returns whether a new instance has a value of its own in a field, which {@link #isHeld}. */
  public static boolean isCaptured(Field field, Class<?> owner) {
    Class<?> type = field.getType();
    boolean isContainer =
        Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
    if (type.isPrimitive() || type == String.class || (isContainer && type != EnumSet.class)) {
      return false;
    }
    Object instance = Fields.instanceOf(owner);
    Object initial = Fields.valueOf(field, instance);
    Object twin = initial == null ? null : Fields.instanceOf(owner);
    Object other = Fields.valueOf(field, twin);
    return other != null
        && other != initial
        && other.getClass() == initial.getClass()
        && !sharesContainer(initial, other)
        && Initializers.isOwner(field, instance, value -> value == initial)
        && (Fields.fieldsOf(owner)
                .anyMatch(
                    each -> Initializers.showsEnumSet(Fields.valueOf(each, instance), initial))
            || isHeld(initial, instance, twin));
  }

  /** Returns whether a load fills a container that is at most some fields from its owner. */
  static boolean isRefilled(Object container, Object owner, int fields) {
    Class<?> type = owner.getClass();
    for (Field field : Fields.fieldsOf(type).toList()) {
      Object value = Fields.isUnsaved(field) ? null : Fields.valueOf(field, owner);
      if (ContainerTypes.unwrapped(value) == container
          ? Initializers.hasOwn(field, type)
          : value != null
              && fields > 1
              && isCaptured(field, type)
              && isRefilled(container, value, fields - 1)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a view, a comparator or an unsaved field refers to a value or a container in
   * it.
   *
   * @param twin another instance, whose holders are not the owner's own; or null
   */
  public static boolean isHeld(Object value, Object owner, Object twin) {
    List<Object> holders = new ArrayList<>();
    for (Field each : Fields.fieldsOf(owner.getClass()).toList()) {
      Object holder = Fields.valueOf(each, owner);
      if (holder != null && holder != Fields.valueOf(each, twin)) {
        boolean isView = ContainerTypes.isView(ContainerTypes.unwrapped(holder));
        holders.add(isView || Fields.isUnsaved(each) ? holder : ContainerKind.comparatorOf(holder));
      }
    }
    Set<Object> reached = reachedFrom(holders, owner);
    return reached.contains(value)
        || Fields.fieldsOf(value.getClass())
            .map(each -> ContainerTypes.unwrapped(Fields.valueOf(each, value)))
            .filter(
                part ->
                    (part instanceof Map || part instanceof Collection)
                        && Initializers.isFillable(part))
            .flatMap(InPlace::withViews)
            .anyMatch(reached::contains);
  }

  /** A map returns the same views each time. */
  private static Stream<Object> withViews(Object container) {
    return container instanceof Map<?, ?> map
        ? Stream.of(map, map.keySet(), map.values())
        : Stream.of(container);
  }

  /** A load would clear a container that belongs to all instances. */
  private static boolean sharesContainer(Object one, Object other) {
    for (Field each : Fields.fieldsOf(one.getClass()).toList()) {
      Object value = Fields.valueOf(each, one);
      if ((value instanceof Map || value instanceof Collection)
          && Initializers.isFillable(value)
          && value == Fields.valueOf(each, other)) {
        return true;
      }
    }
    return false;
  }

  /** Does not enter the owner, through which a holder sees the loaded values. */
  private static Set<Object> reachedFrom(List<Object> roots, Object owner) {
    Set<Object> reached = Cycles.identitySet();
    List<Object> found = new ArrayList<>(roots);
    for (int i = 0; i < found.size() && i < REACHED_MAX; i++) {
      Object next = ContainerTypes.unwrapped(found.get(i));
      if (next == null || next == owner || !reached.add(next)) {
        continue;
      }
      partsOf(next).limit(REACHED_MAX).forEach(found::add);
    }
    return reached;
  }

  private static Stream<?> partsOf(Object value) {
    if (value instanceof Collection<?> || value instanceof Map<?, ?>) {
      Object elements = value instanceof Map<?, ?> map ? map.values() : value;
      return Fields.isOfJdk(value.getClass())
          ? ((Collection<?>) elements).stream()
          : Stream.empty();
    }
    if (value instanceof Comparator<?> comparator && Fields.isOfJdk(value.getClass())) {
      return ClosedFields.capturedBy(comparator).stream();
    }
    return Route.fields(value).map(each -> Fields.valueOf(each, value));
  }

  /** Returns whether a final field shows the same array as another, which is its instance's own. */
  private static boolean sharesArray(Field field, Class<?> owner) {
    Class<?> type = field.getType();
    if (!Modifier.isFinal(field.getModifiers())
        || !(type.isArray()
            || type == ByteBuffer.class
            || type.isAssignableFrom(ClosedViews.AS_LIST))) {
      return false;
    }
    Object instance = Fields.instanceOf(owner);
    Object initial = Fields.valueOf(field, instance);
    Object array = arrayOf(initial);
    return array != null
        && array != arrayOf(Fields.valueOf(field, Fields.instanceOf(owner)))
        && Fields.fieldsOf(owner)
            .map(each -> Fields.valueOf(each, instance))
            .anyMatch(other -> other != initial && arrayOf(other) == array);
  }

  @SuppressWarnings("ByteBufferBackingArray") // only its identity is used
  private static Object arrayOf(Object value) {
    if (value instanceof ByteBuffer buffer) {
      return buffer.hasArray() ? buffer.array() : null;
    }
    Object content = ContainerTypes.unwrapped(value);
    if (ClosedViews.AS_LIST.isInstance(content)) {
      return ClosedFields.wrappedBy(content);
    }
    return value != null && value.getClass().isArray() ? value : null;
  }

  @Override
  protected SettableBeanProperty withDelegate(SettableBeanProperty other) {
    return new InPlace(other, isView);
  }

  @Override
  public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object instance)
      throws IOException {
    Object initial = getMember().getValue(instance);
    Mark mark = GraphReader.markAt(parser);
    GraphReader graph = GraphReader.of(context);
    boolean isWithinCycle = graph.links != null && !(parser instanceof Marks.Input);
    boolean isFinal = Modifier.isFinal(getMember().getMember().getModifiers());
    // A value in a cycle may be incomplete until that is closed.
    if (initial == null
        || (!isView
            && (isWithinCycle
                || mark.role() != Role.COPY
                || mark.constant() != null
                || REPLACED.equals(mark.type())))) {
      delegate.deserializeAndSet(parser, context, instance);
    } else if (parser.isExpectedStartObjectToken() && fillsFields(initial)) {
      GraphReader.Step fill =
          at -> delegate.getValueDeserializer().deserialize(at, context, initial);
      Object read = GraphReader.once(getType(), false, parser, context, fill);
      if (read != initial && isFinal && graph.isVerification()) {
        throw JsonMappingException.from(
            context,
            "a transient field or a comparator would lose this object, which an earlier property shares: declare this field first");
      }
      delegate.set(instance, read);
    } else {
      boolean isFirst = !graph.hasRead(mark.id());
      Object read = delegate.deserialize(parser, context);
      if (read == null || !(isFirst || isFinal) || (read != initial && !copy(read, initial))) {
        delegate.set(instance, read);
      } else if (isFirst && mark.id() != 0) {
        graph.share(mark.id(), initial);
      }
    }
  }

  /** Returns whether Jackson would create an object of that class empty, and set its fields. */
  private boolean fillsFields(Object initial) {
    JsonDeserializer<?> own = delegate.getValueDeserializer();
    while (own != null && own.getDelegatee() != null) {
      own = own.getDelegatee();
    }
    return own instanceof BeanDeserializer bean
        && getType().hasRawClass(initial.getClass())
        && !delegate.hasValueTypeDeserializer()
        && bean.getObjectIdReader() == null
        && !bean.getValueInstantiator().canCreateFromObjectWith()
        && !bean.getValueInstantiator().canCreateUsingDelegate();
  }

  /** Returns false if the initial value cannot take the content. */
  @SuppressWarnings("unchecked") // both have the type of the field
  private static boolean copy(Object read, Object initial) {
    if (read.getClass() != initial.getClass()) {
      return copyElements(read, initial);
    }
    Object content = ContainerTypes.contentOf(initial);
    if (initial instanceof AtomicLong to) {
      to.set(((AtomicLong) read).get());
    } else if (initial instanceof AtomicInteger to) {
      to.set(((AtomicInteger) read).get());
    } else if (initial instanceof AtomicBoolean to) {
      to.set(((AtomicBoolean) read).get());
    } else if (initial instanceof AtomicReference<?> to) {
      ((AtomicReference<Object>) to).set(((AtomicReference<?>) read).get());
    } else if (initial instanceof StringBuilder to) {
      to.replace(0, to.length(), read.toString());
    } else if (initial instanceof BitSet to) {
      to.clear();
      to.or((BitSet) read);
    } else if (initial instanceof JsonObject to && Initializers.isFillable(content)) {
      to.clear().getMap().putAll(((JsonObject) read).getMap());
    } else if (initial instanceof EnumSet
        || (initial instanceof JsonArray && Initializers.isFillable(content))) {
      ((Collection<Object>) ContainerRules.cleared(content))
          .addAll((Collection<?>) ContainerTypes.contentOf(read));
    } else {
      return copyElements(read, initial);
    }
    return true;
  }

  /** Returns false if a later release has changed the length. */
  private static boolean copyElements(Object read, Object initial) {
    if (read instanceof ByteBuffer from && initial instanceof ByteBuffer to) {
      if (from.capacity() != to.capacity()) {
        return false;
      }
      to.clear()
          .put(from.duplicate().clear())
          .position(from.position())
          .limit(from.limit())
          .order(from.order());
      return true;
    }
    Object from = read instanceof List<?> list ? list.toArray() : read;
    Object to = arrayOf(initial);
    if (to == null || !from.getClass().isArray() || Array.getLength(from) != Array.getLength(to)) {
      return false;
    }
    System.arraycopy(from, 0, to, 0, Array.getLength(to));
    return true;
  }
}
