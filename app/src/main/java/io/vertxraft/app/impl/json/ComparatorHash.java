package io.vertxraft.app.impl.json;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Comparator;

/**
 * Tells comparators apart within one process. All results of a factory such as {@code
 * Comparator.comparing} have one class and closed fields, but serialization visits their parts.
 * Nothing is written.
 */
final class ComparatorHash extends ObjectOutputStream {
  private long hash;

  private ComparatorHash() throws IOException {
    super(OutputStream.nullOutputStream());
    enableReplaceObject(true);
  }

  static ComparatorHash create() {
    try {
      return new ComparatorHash();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  long of(Comparator<?> comparator) {
    hash = 0;
    try {
      reset();
      writeObject(comparator);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return hash;
  }

  /**
   * Continues into the comparators of the JDK, but not into the state that a lambda has captured.
   */
  @Override
  protected Object replaceObject(Object part) {
    if (part instanceof SerializedLambda lambda) {
      add(lambda.getImplClass().hashCode() + lambda.getImplMethodName().hashCode());
      return part;
    }
    Class<?> type = part.getClass();
    boolean isOfJdk = Containers.isOfJdk(type);
    if (part instanceof Object[]
        || (isOfJdk && part instanceof Comparator && part instanceof Serializable)) {
      add(type.getName().hashCode());
      return part;
    }
    if (!isOfJdk && !Containers.isDefault(type)) {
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
        add(String.valueOf(Initializers.valueOf(field, part)).hashCode());
      }
    }
  }

  private void add(long value) {
    hash = Fingerprint.mix(hash, value);
  }
}
