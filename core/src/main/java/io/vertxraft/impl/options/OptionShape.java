package io.vertxraft.impl.options;

import io.vertx.core.json.JsonObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** The names and types of a class's options, derived from its setters or, without any, getters. */
final class OptionShape {
  /**
   * One option.
   *
   * @param name the JSON name
   * @param type the setter's parameter type
   * @param element the element type of a list; otherwise null
   */
  record Option(String name, Class<?> type, Class<?> element) {
    boolean isWhole() {
      return type == long.class || type == int.class;
    }

    /** Returns whether the value is a nested options object. */
    boolean isNested() {
      return constructor(type) != null;
    }
  }

  private static final ClassValue<OptionShape> SHAPES =
      new ClassValue<>() {
        @Override
        protected OptionShape computeValue(Class<?> type) {
          return new OptionShape(type);
        }
      };

  private final Map<String, Option> options = new TreeMap<>();
  private final Map<String, Option> byPlainName = new TreeMap<>();
  private final Map<String, String> aliases = new TreeMap<>();

  static OptionShape of(Class<?> type) {
    return SHAPES.get(type);
  }

  private OptionShape(Class<?> type) {
    for (Method method : type.getMethods()) {
      boolean isSetter =
          method.getName().startsWith("set")
              && method.getParameterCount() == 1
              && !method.isVarArgs();
      // A function has no JSON form.
      if (isSetter
          && !method.getParameterTypes()[0].isAnnotationPresent(FunctionalInterface.class)) {
        add(method.getName().substring(3), method.getGenericParameterTypes()[0]);
      }
    }
    if (type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        add(component.getName(), component.getGenericType());
      }
    } else if (options.isEmpty()) {
      for (Method method : type.getMethods()) {
        String name = method.getName();
        int prefix = name.startsWith("get") ? 3 : name.startsWith("is") ? 2 : 0;
        if (prefix > 0 && method.getDeclaringClass() == type) {
          add(name.substring(prefix), method.getGenericReturnType());
        }
      }
    }
    for (Field field : type.getDeclaredFields()) {
      NumericOption numeric = field.getAnnotation(NumericOption.class);
      if (numeric != null && !numeric.alias().isEmpty()) {
        aliases.put(numeric.alias(), field.getName());
        byPlainName.put(OptionNames.plain(numeric.alias()), options.get(field.getName()));
      }
    }
  }

  private void add(String capitalized, Type type) {
    String name = Character.toLowerCase(capitalized.charAt(0)) + capitalized.substring(1);
    Option option =
        type instanceof ParameterizedType list
            ? new Option(name, (Class<?>) list.getRawType(), element(list))
            : new Option(name, type instanceof Class<?> plain ? plain : Object.class, null);
    options.put(name, option);
    byPlainName.put(OptionNames.plain(name), option);
  }

  private static Class<?> element(ParameterizedType list) {
    Type[] arguments = list.getActualTypeArguments();
    return arguments.length == 1 && arguments[0] instanceof Class<?> element ? element : null;
  }

  /** Returns the option with exactly this name, or null. */
  Option exact(String name) {
    return options.get(name);
  }

  /** Returns the option that matches the key in any spelling, or null. */
  Option similar(String key) {
    return byPlainName.get(OptionNames.plain(key));
  }

  Collection<String> names() {
    return options.keySet();
  }

  /** Returns the name of the option that each alias stands for. */
  Map<String, String> aliases() {
    return aliases;
  }

  private static Constructor<?> constructor(Class<?> type) {
    for (Constructor<?> each : type.getConstructors()) {
      if (each.getParameterCount() == 1 && each.getParameterTypes()[0] == JsonObject.class) {
        return each;
      }
    }
    return null;
  }

  /** Normalizes JSON by passing it through the type's JSON constructor and {@code toJson}. */
  static JsonObject read(Class<?> type, JsonObject json) {
    try {
      return toJson(constructor(type).newInstance(json));
    } catch (InvocationTargetException e) {
      throw refusal(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " cannot be read from JSON", e);
    }
  }

  /** Converts text to JSON through the type's {@code parse} and {@code toJson} methods. */
  static JsonObject parse(Class<?> type, String text) {
    try {
      return toJson(type.getMethod("parse", String.class).invoke(null, text));
    } catch (InvocationTargetException e) {
      throw refusal(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " cannot be read from text", e);
    }
  }

  private static JsonObject toJson(Object value) throws ReflectiveOperationException {
    return (JsonObject) value.getClass().getMethod("toJson").invoke(value);
  }

  private static RuntimeException refusal(InvocationTargetException e) {
    return e.getCause() instanceof RuntimeException refused
        ? refused
        : new IllegalStateException(e.getCause());
  }
}
