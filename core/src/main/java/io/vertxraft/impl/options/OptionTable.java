package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;

import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The {@link NumericOption} fields that one class declares. Validation, command-line flags and the
 * test of the options reference all read them from here.
 */
public final class OptionTable {
  /** A field with its bounds. A host checks them for each replica, and annotations are slow. */
  private record Entry(
      Field field, long min, long max, boolean orZero, String atLeast, String atMostHalfOf) {
    static Entry of(Field field) {
      NumericOption option = field.getAnnotation(NumericOption.class);
      long max =
          Math.min(option.max(), field.getType() == int.class ? Integer.MAX_VALUE : Long.MAX_VALUE);
      return new Entry(
          field, option.min(), max, option.orZero(), option.atLeast(), option.atMostHalfOf());
    }
  }

  private final Map<String, Entry> fields = new LinkedHashMap<>();
  private final String prefix;

  private OptionTable(Class<?> type, String prefix) {
    this.prefix = prefix;
    for (Field field : type.getDeclaredFields()) {
      if (field.isAnnotationPresent(NumericOption.class)) {
        field.setAccessible(true);
        fields.put(field.getName(), Entry.of(field));
      }
    }
  }

  /** Returns the table of a class. */
  public static OptionTable of(Class<?> type) {
    return new OptionTable(type, "");
  }

  /** Returns the table of a class whose options are nested under the key {@code parent}. */
  public static OptionTable of(Class<?> type, String parent) {
    return new OptionTable(type, parent + ".");
  }

  /** Returns whether the class declares the option. */
  public boolean has(String name) {
    return fields.containsKey(name);
  }

  /** Returns an option's descriptor. */
  public NumericOption describe(String name) {
    return entry(name).field().getAnnotation(NumericOption.class);
  }

  /** Returns an option's largest value, which the field's type limits too. */
  public long max(String name) {
    return entry(name).max();
  }

  /** Returns an option's value. */
  public long get(Object options, String name) {
    try {
      return entry(name).field().getLong(options);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Copies all options from one object to another. */
  public void copy(Object from, Object to) {
    try {
      for (Entry entry : fields.values()) {
        entry.field().set(to, entry.field().get(from));
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Checks all options in the order of their declaration.
   *
   * @throws IllegalArgumentException for the first value that is out of range
   */
  public void validate(Object options) {
    validate(options, options);
  }

  /** Checks all options; {@code shared} holds those bounding options that this class lacks. */
  public void validate(Object options, Object shared) {
    for (String name : fields.keySet()) {
      Entry option = entry(name);
      long value = get(options, name);
      // The message names both options, because the user may have set only the other one.
      if (!option.atLeast().isEmpty()) {
        String other = option.atLeast();
        long min = has(other) ? get(options, other) : of(shared.getClass()).get(shared, other);
        if (value < min || value > max(name)) {
          requireRange(prefix + name, value, min, max(name), format(" when %s is %d", other, min));
        }
      } else if (!option.atMostHalfOf().isEmpty()) {
        long whole = get(options, option.atMostHalfOf());
        if (value < option.min() || value > whole / 2) {
          String condition = format(" when %s is %d", option.atMostHalfOf(), whole);
          requireRange(prefix + name, value, option.min(), whole / 2, condition);
        }
      }
      check(name, value);
    }
  }

  /** Checks one value against its fixed bounds, for setters that validate at once. */
  public void check(String name, long value) {
    Entry option = entry(name);
    if (value != 0 || !option.orZero()) {
      requireRange(prefix + name, value, option.min(), max(name), option.orZero() ? ", or 0" : "");
    }
  }

  /**
   * Checks a value that has no descriptor.
   *
   * @param suffix the text that follows the range in the message
   * @throws IllegalArgumentException with the name, the value and the allowed range
   */
  public static void requireRange(String name, long value, long min, long max, String suffix) {
    if (value < min || value > max) {
      boolean unbounded = value < min && (max == Integer.MAX_VALUE || max >= Long.MAX_VALUE / 2);
      String range = unbounded ? "at least " + min : format("%d to %d", min, max);
      throw new IllegalArgumentException(
          format("%s is %d; expected %s%s", name, value, range, suffix));
    }
  }

  private Entry entry(String name) {
    return Objects.requireNonNull(fields.get(name), name);
  }
}
