package io.vertxraft.app.impl.types;

import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Converts the optionals of primitives to and from a number that is null if they are empty. */
public enum OptionalNumber {
  INT(OptionalInt.class, Integer.class),
  LONG(OptionalLong.class, Long.class),
  DOUBLE(OptionalDouble.class, Double.class);

  private final Class<?> type;
  private final Class<?> content;

  OptionalNumber(Class<?> type, Class<?> content) {
    this.type = type;
    this.content = content;
  }

  /** Returns null for any other class. */
  public static OptionalNumber of(Class<?> type) {
    return Arrays.stream(values()).filter(each -> each.type == type).findAny().orElse(null);
  }

  /** Returns the class of the optional. */
  public Class<?> type() {
    return type;
  }

  /** Returns the class of the number. */
  public Class<?> content() {
    return content;
  }

  /** Returns the optional of a number or of null. */
  public Object wrap(Object number) {
    return switch (this) {
      case INT -> number == null ? OptionalInt.empty() : OptionalInt.of((Integer) number);
      case LONG -> number == null ? OptionalLong.empty() : OptionalLong.of((Long) number);
      case DOUBLE -> number == null ? OptionalDouble.empty() : OptionalDouble.of((Double) number);
    };
  }

  /** Returns the number of an optional, or null. */
  public Object unwrap(Object optional) {
    if (optional instanceof OptionalInt number && number.isPresent()) {
      return number.getAsInt();
    } else if (optional instanceof OptionalLong number && number.isPresent()) {
      return number.getAsLong();
    } else if (optional instanceof OptionalDouble number && number.isPresent()) {
      return number.getAsDouble();
    }
    return null;
  }
}
