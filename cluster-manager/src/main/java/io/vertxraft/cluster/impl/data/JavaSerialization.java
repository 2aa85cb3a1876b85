package io.vertxraft.cluster.impl.data;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.eventbus.EventBus;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Protocol;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.net.URI;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Java serialization for the classes that the options allow. This is the only class that the build
 * exempts from its ban on {@link ObjectInputStream}.
 */
final class JavaSerialization {
  private static final int DEPTH_MAX = 100;

  /** Value types of the JDK, and the element types of the collections' arrays. */
  private static final Set<Class<?>> HARMLESS =
      Set.of(
          String.class,
          Boolean.class,
          Byte.class,
          Short.class,
          Character.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          UUID.class,
          Date.class,
          Locale.class,
          Currency.class,
          URI.class,
          Enum.class,
          Object.class,
          Map.Entry.class);

  /** Null if the options allow nothing. */
  private final ObjectInputFilter configured;

  JavaSerialization(List<String> classes) {
    for (String name : classes) {
      if (name == null || !name.matches("[^\\s;=!/*]+(\\*|\\.\\*\\*)?")) {
        throw new IllegalArgumentException(
            format(
                "serializableClasses contains '%s': expected a class such as com.acme.Price, or com.acme.* or com.acme.**",
                name));
      }
    }
    this.configured = ObjectInputFilter.Config.createFilter(String.join(";", classes));
  }

  /** Loads a class of the application without initializing it. */
  static Class<?> load(String name) throws ClassNotFoundException {
    try {
      return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
    } catch (ClassNotFoundException e) {
      return Class.forName(name, false, JavaSerialization.class.getClassLoader());
    }
  }

  byte[] write(Object object) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(object);
    }
    return bytes.toByteArray();
  }

  Object read(byte[] bytes) throws IOException, ClassNotFoundException {
    try (ObjectInputStream in = new Input(bytes)) {
      ObjectInputFilter ofJvm = in.getObjectInputFilter();
      in.setObjectInputFilter(
          ofJvm == null ? this::check : ObjectInputFilter.merge(this::check, ofJvm));
      return in.readObject();
    } catch (IOException e) {
      // The stream wraps what its filter throws.
      if (e.getCause() instanceof CoordinationException refusal) {
        throw refusal;
      }
      throw e;
    }
  }

  private ObjectInputFilter.Status check(ObjectInputFilter.FilterInfo info) {
    if (info.depth() > DEPTH_MAX || info.arrayLength() > Protocol.VALUE_BYTES_MAX) {
      throw new CoordinationException(
          Reason.INVALID,
          format(
              "a serialized value exceeds %d levels or %d array elements: store it as JSON",
              DEPTH_MAX, Protocol.VALUE_BYTES_MAX));
    }
    Class<?> type = info.serialClass();
    while (type != null && type.isArray()) {
      type = type.getComponentType();
    }
    if (type == null
        || type.isPrimitive()
        || HARMLESS.contains(type)
        || type.getPackageName().equals("java.time")
        || EventBus.DEFAULT_SERIALIZABLE_CHECKER.apply(type.getName())
        || (configured != null
            && configured.checkInput(info) == ObjectInputFilter.Status.ALLOWED)) {
      return ObjectInputFilter.Status.ALLOWED;
    }
    throw new CoordinationException(
        Reason.INVALID,
        format("class %s may not be read: add it to serializableClasses", type.getName()));
  }

  /** Finds classes through the caller's context class loader. */
  private static final class Input extends ObjectInputStream {
    Input(byte[] bytes) throws IOException {
      super(new ByteArrayInputStream(bytes));
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass description)
        throws IOException, ClassNotFoundException {
      try {
        return load(description.getName());
      } catch (ClassNotFoundException e) {
        return super.resolveClass(description);
      }
    }
  }
}
