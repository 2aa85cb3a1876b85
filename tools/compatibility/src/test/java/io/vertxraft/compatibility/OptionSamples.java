package io.vertxraft.compatibility;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates options and statuses in which every property differs from its default. */
final class OptionSamples {
  private static final Map<String, String> TEXTS =
      Map.of("address", "other:7100", "addressPattern", "{id}.other:7100");

  private OptionSamples() {}

  /** Returns whether a class can be both written to JSON and read from it. */
  static boolean hasJsonForm(Class<?> type) {
    Class<?>[] json = {JsonObject.class};
    return Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals("toJson"))
        && (Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals("fromJson"))
            || Stream.of(type.getConstructors())
                .anyMatch(constructor -> Arrays.equals(constructor.getParameterTypes(), json)));
  }

  static JsonObject of(Class<?> type) throws ReflectiveOperationException {
    return toJson(type == Member.class ? new Member("n2", "other", 7102, 2) : sample(type, "", 0));
  }

  private static JsonObject toJson(Object value) throws ReflectiveOperationException {
    return new JsonObject(value.getClass().getMethod("toJson").invoke(value).toString());
  }

  /** Returns null for a type without a JSON form. */
  private static Object sample(Type generic, String name, Object current)
      throws ReflectiveOperationException {
    if (generic instanceof ParameterizedType container) {
      Type[] arguments = container.getActualTypeArguments();
      Object first = sample(arguments[0], name, null);
      return arguments.length == 1
          ? List.of(first)
          : Map.of(first, sample(arguments[1], name, null));
    }
    Class<?> type = (Class<?>) generic;
    if (type == boolean.class) {
      return !Boolean.TRUE.equals(current);
    } else if (type == int.class || type == Integer.class) {
      return (int) number(name, current);
    } else if (type == long.class || type == Long.class) {
      return number(name, current);
    } else if (type == double.class) {
      return 1.5;
    } else if (type == String.class) {
      return TEXTS.getOrDefault(name, "other");
    } else if (type.isEnum()) {
      Object[] constants = type.getEnumConstants();
      return constants[constants[0] == current ? 1 : 0];
    } else if (type == JsonObject.class) {
      return JsonObject.of(name.equals("console") ? "port" : "watchesMax", 3);
    } else if (type == Member.class) {
      return new Member("other", "other", 7100);
    } else if (type == Consistency.class) {
      return Consistency.bounded(5);
    } else if (type.isRecord() && type.isMemberClass()) {
      // The enclosing class writes its JSON.
      return record(type);
    } else if (!type.getName().startsWith("io.vertxraft.") || !hasJsonForm(type)) {
      return null;
    }
    return type.isRecord() ? record(type) : bean(type);
  }

  /** Zero often means "automatic", and the next valid value is then much larger. */
  private static long number(String name, Object current) {
    if (current instanceof Number number && number.longValue() > 0) {
      return number.longValue() + 1;
    }
    return name.matches("(?i).*bytes.*") ? 2 << 20 : name.endsWith("Ms") ? 2_000 : 2;
  }

  private static Object record(Class<?> type) throws ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      // Distinct numbers reveal swapped fields.
      values[i] = sample(components[i].getGenericType(), components[i].getName(), i + 1);
    }
    return type.getConstructor(types).newInstance(values);
  }

  private static Object bean(Class<?> type) throws ReflectiveOperationException {
    Object bean = type.getConstructor().newInstance();
    Object defaults = type.getConstructor().newInstance();
    for (Method getter : type.getMethods()) {
      String property = getter.getName().replaceFirst("^(get|is)", "");
      for (Method setter : type.getMethods()) {
        if (getter.getParameterCount() == 0
            && setter.getName().equals("set" + property)
            && setter.getParameterTypes()[0] == getter.getReturnType()) {
          String name = Character.toLowerCase(property.charAt(0)) + property.substring(1);
          Object value = sample(getter.getGenericReturnType(), name, getter.invoke(defaults));
          if (value != null) {
            setter.invoke(bean, value);
          }
        }
      }
    }
    return bean;
  }
}
