package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Calendar;
import java.util.Date;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values whose class or precision their JSON does not say. The names are part of snapshots. */
final class ValueTypes {
  static final JavaType UNTYPED = TypeFactory.unknownType();

  private static final String TIMESTAMP = "Timestamp:";
  private static final String PATTERN = "Pattern:";
  private static final String CALENDAR = "Calendar:";

  /** What a {@code JsonObject} may hold, besides the classes that a load chooses by itself. */
  private static final Map<String, Class<?>> IN_TREES =
      Stream.<Class<?>>of(
              Long.class,
              Short.class,
              Byte.class,
              Float.class,
              Double.class,
              Character.class,
              BigInteger.class,
              BigDecimal.class,
              UUID.class,
              Instant.class,
              byte[].class,
              Buffer.class,
              JsonObject.class,
              JsonArray.class)
          .collect(Collectors.toMap(Class::getSimpleName, type -> type));

  private ValueTypes() {}

  /** Returns what a load needs besides the JSON of a value; null if nothing. */
  @SuppressWarnings({"JavaUtilDate", "JavaInstantGetSecondsGetNano"}) // the JSON has the seconds
  static String nameOf(Object value, JavaType declared) {
    if (declared.isJavaLangObject()) {
      Class<?> type = value instanceof Buffer ? Buffer.class : value.getClass();
      boolean isDefault = value instanceof Double number && Double.isFinite(number);
      return !isDefault && IN_TREES.get(type.getSimpleName()) == type ? type.getSimpleName() : null;
    }
    if (value instanceof Date time && isTimestamp(value)) {
      return TIMESTAMP + time.toInstant().getNano();
    }
    if (value instanceof Pattern pattern && pattern.flags() != 0) {
      return PATTERN + pattern.flags();
    }
    return value instanceof Calendar calendar ? CALENDAR + calendar.getTimeZone().getID() : null;
  }

  /** By name, because an application may run without the module {@code java.sql}. */
  private static boolean isTimestamp(Object value) {
    return value.getClass().getName().equals("java.sql.Timestamp");
  }

  /** Returns the class of an untyped value; null if the name is none of a class. */
  static Class<?> classOf(String name) {
    return name == null ? null : IN_TREES.get(name);
  }

  /** Returns a loaded value with what its JSON has lost. */
  static Object complete(Object value, String name) {
    if (name.startsWith(PATTERN) && value instanceof Pattern pattern) {
      return Pattern.compile(pattern.pattern(), Integer.parseInt(name.substring(PATTERN.length())));
    }
    if (name.startsWith(CALENDAR) && value instanceof Calendar calendar) {
      calendar.setTimeZone(TimeZone.getTimeZone(name.substring(CALENDAR.length())));
    } else if (name.startsWith(TIMESTAMP) && value != null && isTimestamp(value)) {
      try {
        int nanos = Integer.parseInt(name.substring(TIMESTAMP.length()));
        value.getClass().getMethod("setNanos", int.class).invoke(value, nanos);
      } catch (ReflectiveOperationException e) {
        throw new LinkageError("Timestamp.setNanos is public", e);
      }
    }
    return value;
  }
}
