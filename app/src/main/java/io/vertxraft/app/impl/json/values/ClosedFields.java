package io.vertxraft.app.impl.json.values;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

/**
 * Reads the closed fields of the JDK's comparators and wrappers, which serialization visits.
 * Nothing is written.
 */
public final class ClosedFields extends ObjectOutputStream {
  private static final ThreadLocal<ClosedFields> OF_TASK = new ThreadLocal<>();

  /** A stream describes each class once, but also remembers each object. */
  private static final int VISITS_PER_RESET = 256;

  private UnaryOperator<Object> visitor;
  private int visits;
  private Object last;
  private final List<Object> parts = new ArrayList<>();
  private long hash;

  private ClosedFields() throws IOException {
    super(OutputStream.nullOutputStream());
    enableReplaceObject(true);
  }

  /** Runs a task with one stream for all its calls. */
  static <T> T during(Callable<T> task) throws Exception {
    OF_TASK.set(new ClosedFields());
    try {
      return task.call();
    } finally {
      OF_TASK.remove();
    }
  }

  private static ClosedFields get() {
    try {
      return OF_TASK.get() == null ? new ClosedFields() : OF_TASK.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the container in a wrapper, its serial form, or null. */
  public static Object wrappedBy(Object wrapper) {
    ClosedFields stream = get();
    if (stream.last != wrapper) {
      // The stream skips a container that it remembers, and would then visit a mutex.
      stream.visit(wrapper, wrapper.getClass().getName().contains("Synchronized"), stream::collect);
      if (stream.parts.size() < 2) {
        stream.visit(wrapper, true, stream::collect);
      }
    }
    return stream.parts.size() < 2 ? null : stream.parts.get(1);
  }

  /** Tells comparators apart within one process. All results of a factory have one class. */
  static long hashOf(Comparator<?> comparator) {
    ClosedFields stream = get();
    stream.visit(comparator, true, stream::addPart);
    return stream.hash;
  }

  /** Returns the objects outside the JDK's comparators to which one of them, or a view, refers. */
  public static List<Object> capturedBy(Object holder) {
    List<Object> captured = new ArrayList<>();
    get()
        .visit(
            holder,
            true,
            part -> {
              if (isWithin(holder, part)) {
                return part;
              }
              captured.add(part);
              return null;
            });
    return captured;
  }

  private static boolean isWithin(Object holder, Object part) {
    return part == holder
        || (holder instanceof Comparator
            && (part instanceof SerializedLambda || isComposite(part)));
  }

  private static boolean isComposite(Object part) {
    return part instanceof Object[]
        || (Fields.isOfJdk(part.getClass())
            && part instanceof Comparator
            && part instanceof Serializable);
  }

  private void visit(Object object, boolean forgets, UnaryOperator<Object> next) {
    visitor = next;
    last = object;
    parts.clear();
    hash = 0;
    try {
      if (forgets || ++visits % VISITS_PER_RESET == 0) {
        reset();
      }
      writeObject(object);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected Object replaceObject(Object part) {
    return visitor.apply(part);
  }

  private Object collect(Object part) {
    parts.add(part);
    return parts.size() == 1 ? part : null;
  }

  /**
   * Continues into the comparators of the JDK, but not into the state that a lambda has captured.
   */
  private Object addPart(Object part) {
    if (part instanceof SerializedLambda lambda) {
      add(lambda.getImplClass().hashCode() + lambda.getImplMethodName().hashCode());
      return part;
    }
    Class<?> type = part.getClass();
    if (isComposite(part)) {
      add(type.getName().hashCode());
      return part;
    }
    if (!Fields.isOfJdk(type) && !ContainerRules.isDefault(type)) {
      add(System.identityHashCode(type));
      addSettings(part);
    }
    return null;
  }

  /** Adds the constants with which a comparator or a lambda was created, such as a direction. */
  private void addSettings(Object part) {
    if (!(part instanceof Comparator || part.getClass().isSynthetic())) {
      return;
    }
    for (Field field : part.getClass().getDeclaredFields()) {
      Class<?> type = field.getType();
      if (Modifier.isFinal(field.getModifiers())
          && (type.isPrimitive() || type.isEnum() || type == String.class)) {
        add(String.valueOf(Fields.valueOf(field, part)).hashCode());
      }
    }
  }

  private void add(long value) {
    hash = Fingerprint.mix(hash, value);
  }
}
