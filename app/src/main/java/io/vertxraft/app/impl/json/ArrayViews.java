package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Loads an array, or a view such as {@code Arrays.asList} or {@code ByteBuffer.wrap}, into the
 * object that the field's initializer has created, so that both stay connected.
 */
@SuppressWarnings("serial")
final class ArrayViews extends SettableBeanProperty.Delegating {
  private static final Class<?> AS_LIST = Arrays.asList().getClass();

  ArrayViews(SettableBeanProperty standard) {
    super(standard);
  }

  /** Returns whether a final field shows the same array as another, which is its instance's own. */
  static boolean includes(Field field, Class<?> owner) {
    Class<?> type = field.getType();
    if (!Modifier.isFinal(field.getModifiers())
        || !(type.isArray() || type == ByteBuffer.class || type.isAssignableFrom(AS_LIST))) {
      return false;
    }
    Object instance = Initializers.instanceOf(owner);
    Object initial = Initializers.valueOf(field, instance);
    Object array = arrayOf(initial);
    return array != null
        && array != arrayOf(Initializers.valueOf(field, Initializers.instanceOf(owner)))
        && Initializers.fieldsOf(owner)
            .map(each -> Initializers.valueOf(each, instance))
            .anyMatch(other -> other != initial && arrayOf(other) == array);
  }

  @SuppressWarnings("ByteBufferBackingArray") // only its identity is used
  private static Object arrayOf(Object value) {
    if (value instanceof ByteBuffer buffer) {
      return buffer.hasArray() ? buffer.array() : null;
    }
    Object content = ContainerTypes.unwrapped(value);
    if (AS_LIST.isInstance(content)) {
      return ClosedFields.wrappedBy(content);
    }
    return value != null && value.getClass().isArray() ? value : null;
  }

  @Override
  protected SettableBeanProperty withDelegate(SettableBeanProperty other) {
    return new ArrayViews(other);
  }

  @Override
  public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object instance)
      throws IOException {
    Object read = delegate.deserialize(parser, context);
    if (read == null || !copy(read, getMember().getValue(instance))) {
      delegate.set(instance, read);
    }
  }

  /** Returns false if a later release has changed the length. */
  private static boolean copy(Object read, Object initial) {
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
