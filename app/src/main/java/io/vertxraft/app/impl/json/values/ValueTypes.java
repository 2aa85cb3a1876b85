package io.vertxraft.app.impl.json.values;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.json.values.Shapes.Form;
import java.io.File;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The table of the JDK's value types that a state may hold; {@link ContainerTypes} lists the maps
 * and collections. It serves the type check, the description, the checksum and the load. The names
 * are part of snapshots, and {@code SupportedTypesTest} requires a sample of each row.
 */
@SuppressWarnings({"JavaUtilDate", "JavaInstantGetSecondsGetNano"}) // applications use these
public final class ValueTypes {
  public static final JavaType UNTYPED = TypeFactory.unknownType();

  /** The name of a {@code new Object()}. */
  public static final String LOCK = "Object";

  private static final Set<Class<?>> JSON_CLASSES =
      Set.of(
          String.class,
          Boolean.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          BigInteger.class,
          JsonObject.class,
          JsonArray.class);
  private static final String RECORD = "record:";
  private static final String ENUM = "enum:";

  /**
   * A supported type.
   *
   * @param kind its kind in a {@code Description}
   * @param detail returns what its form omits, or null
   * @param restore completes what Jackson has read with the detail; null if that is only compared
   */
  public record Row(
      Class<?> type,
      String kind,
      Form form,
      boolean isMutable,
      Function<Object, String> detail,
      BiFunction<Object, String, Object> restore) {}

  /** By their names; a subclass precedes its superclass. */
  private static final Map<String, Row> ROWS = new LinkedHashMap<>();

  private static final ClassValue<String> NAMES =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
          ClassLoader loader = type.getClassLoader();
          boolean isOwn =
              loader != null
                  && loader != ClassLoader.getPlatformClassLoader()
                  && !type.getName().startsWith("io.vertx.");
          return ROWS.keySet().stream()
              .filter(name -> !isOwn && ROWS.get(name).type().isAssignableFrom(type))
              .findFirst()
              .orElse(null);
        }
      };

  static {
    for (Class<?> box :
        List.of(
            Boolean.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class)) {
      plain(ClassUtil.primitiveType(box).getName(), Form.TEXT, false, box);
    }
    plain("text", Form.TEXT, false, String.class, Character.class, UUID.class);
    plain("decimal", Form.TEXT, false, BigDecimal.class);
    plain("integer", Form.TEXT, false, BigInteger.class);
    plain("integer", Form.TEXT, true, AtomicInteger.class, AtomicLong.class);
    plain("custom", Form.TEXT, true, AtomicBoolean.class, BitSet.class);
    plain("custom", Form.TEXT, true, StringBuilder.class, StringBuffer.class);
    plain("custom", Form.TEXT, false, Instant.class, Duration.class, Period.class, ZoneId.class);
    plain("custom", Form.TEXT, false, LocalDate.class, LocalTime.class, LocalDateTime.class);
    plain("custom", Form.TEXT, false, OffsetTime.class, OffsetDateTime.class, ZonedDateTime.class);
    plain("custom", Form.TEXT, false, Year.class, YearMonth.class, MonthDay.class);
    plain("custom", Form.TEXT, false, URI.class, URL.class, Locale.class, Currency.class);

    plain("custom", Form.JSON, false, Charset.class, TimeZone.class);
    plain("custom", Form.JSON, true, byte[].class, Buffer.class, JsonObject.class, JsonArray.class);
    registerDetailed();
  }

  private ValueTypes() {}

  private static void registerDetailed() {
    detailed(
        "Pattern",
        Pattern.class,
        Form.TEXT,
        pattern -> pattern.flags() == 0 ? null : Integer.toString(pattern.flags()),
        (pattern, flags) -> Pattern.compile(pattern.pattern(), Integer.parseInt(flags)));
    detailed(
        "Path",
        Path.class,
        Form.JSON,
        path -> path.isAbsolute() ? null : path.toString(),
        (absolute, relative) -> Path.of(relative));
    detailed(
        "File",
        File.class,
        Form.TEXT,
        file -> file.isAbsolute() ? null : file.getPath(),
        (absolute, relative) -> new File(relative));
    detailed(
        "InetAddress",
        InetAddress.class,
        Form.TEXT,
        ValueTypes::addressOf,
        (read, text) -> address(text));
    detailed(
        "InetSocketAddress",
        InetSocketAddress.class,
        Form.TEXT,
        socket -> addressOf(socket.getAddress()),
        (read, text) -> new InetSocketAddress(address(text), read.getPort()));
    // By name, because an application may run without the module java.sql.
    for (String name : List.of("Timestamp", "Time", "Date")) {
      ModuleLayer.boot()
          .findModule("java.sql")
          .map(sql -> Class.forName(sql, "java.sql." + name).asSubclass(Date.class))
          .ifPresent(
              type ->
                  detailed(
                      "sql." + name, type, Form.JSON, ValueTypes::timeOf, ValueTypes::withTime));
    }
    detailed("Date", Date.class, Form.JSON, ValueTypes::timeOf, null);
    detailed("Calendar", Calendar.class, Form.JSON, ValueTypes::rulesOf, ValueTypes::withRules);
    detailed(
        "ByteBuffer", ByteBuffer.class, Form.JSON, ValueTypes::layoutOf, ValueTypes::withLayout);
    entry("SimpleEntry", AbstractMap.SimpleEntry::new);
    entry("SimpleImmutableEntry", AbstractMap.SimpleImmutableEntry::new);
    entry("Map.entry", Map::entry);
  }

  private static void plain(String kind, Form form, boolean isMutable, Class<?>... types) {
    for (Class<?> type : types) {
      ROWS.put(type.getSimpleName(), new Row(type, kind, form, isMutable, value -> null, null));
    }
  }

  private static <T> void detailed(
      String name,
      Class<T> type,
      Form form,
      Function<T, String> detail,
      BiFunction<T, String, Object> restore) {
    ROWS.put(
        name,
        new Row(
            type,
            "custom",
            form,
            form == Form.JSON && type != Path.class,
            detail.compose(type::cast),
            restore == null
                ? null
                : (value, text) ->
                    type.isInstance(value) ? restore.apply(type.cast(value), text) : value));
  }

  private static void entry(String name, BiFunction<Object, Object, Object> create) {
    Class<?> type = create.apply(1, 1).getClass();
    ROWS.put(
        name,
        new Row(
            type,
            "custom",
            Form.ENTRY,
            type == AbstractMap.SimpleEntry.class,
            value -> "",
            (value, none) ->
                value instanceof Map.Entry<?, ?> read
                    ? create.apply(read.getKey(), read.getValue())
                    : value));
  }

  /** Returns the supported classes. */
  public static List<Class<?>> all() {
    return ROWS.values().stream().<Class<?>>map(Row::type).toList();
  }

  /** Returns the row of a class, or null. */
  public static Row of(Class<?> type) {
    return ROWS.get(NAMES.get(type));
  }

  /** Returns what a load needs besides the JSON of a value; null if nothing. */
  public static String nameOf(Object value, JavaType declared) {
    if (value instanceof Enum<?> constant && declared.isJavaLangObject()) {
      return ENUM + constant.getDeclaringClass().getName() + ":" + constant.name();
    }
    if (value instanceof JsonNode node && (node.isNumber() || node.isBinary())) {
      return nameOf(JsonNodes.contentOf(node), UNTYPED);
    }
    if (value instanceof Record && declared.isJavaLangObject()) {
      return RECORD + value.getClass().getName();
    }
    if (value.getClass() == Object.class) {
      return LOCK;
    }
    String name = NAMES.get(value.getClass());
    if (name == null
        || value instanceof Integer
        || value instanceof Boolean
        || (value instanceof Double number && Double.isFinite(number))) {
      return null;
    }
    Row row = ROWS.get(name);
    String detail = row.restore() == null ? null : row.detail().apply(value);
    return detail != null
        ? name + ":" + detail
        : declared.isTypeOrSubTypeOf(row.type()) ? null : name;
  }

  /** Returns the class to read for a name; null if it is the declared one. */
  public static Class<?> classOf(String name, JavaType declared) {
    Row row = name == null ? null : ROWS.get(name.split(":", 2)[0]);
    return row != null
            && row.form() != Form.ENTRY
            && !declared.hasRawClass(row.type())
            && declared.isTypeOrSuperTypeOf(row.type())
        ? row.type()
        : null;
  }

  /** Returns a loaded value with what its JSON has lost. */
  public static Object complete(Object value, String name) {
    int colon = name == null ? -1 : name.indexOf(':');
    Row row = colon < 0 ? null : ROWS.get(name.substring(0, colon));
    return row == null ? value : row.restore().apply(value, name.substring(colon + 1));
  }

  /** Returns the record class or the enum constant that a name is about; otherwise null. */
  public static String subjectOf(String name) {
    return name.startsWith(ENUM) || name.startsWith(RECORD) ? name.split(":", 2)[1] : null;
  }

  /** Returns the enum constant of a name; {@code read} if there is none, or no longer. */
  public static Object constantOf(String name, ClassLoader loader, Object read) {
    if (!name.startsWith(ENUM)) {
      return read;
    }
    String[] parts = name.split(":", 3);
    try {
      return Stream.ofNullable(Class.forName(parts[1], false, loader).getEnumConstants())
          .<Object>flatMap(Arrays::stream)
          .filter(each -> ((Enum<?>) each).name().equals(parts[2]))
          .findFirst()
          .orElse(read);
    } catch (ClassNotFoundException renamed) {
      return read;
    }
  }

  /** Returns the record class of a name; null if it names none, or a release has removed it. */
  public static Class<?> recordOf(String name, ClassLoader loader) {
    if (!name.startsWith(RECORD)) {
      return null;
    }
    try {
      Class<?> type = Class.forName(name.substring(RECORD.length()), false, loader);
      return type.isRecord() ? type : null;
    } catch (ClassNotFoundException removed) {
      return null;
    }
  }

  /** Returns the number that a load without marks gives, if it is the same. */
  static Object normalized(Object value) {
    if (value instanceof Float number) {
      return Double.valueOf(NumberOutput.toString(number.floatValue(), true));
    }
    if (value instanceof BigInteger number && number.bitLength() < Long.SIZE) {
      return number.longValue();
    }
    if (value instanceof BigDecimal number) {
      double near = number.doubleValue();
      if (number.scale() == 0) {
        return normalized(number.toBigInteger());
      }
      String text = Double.isFinite(near) ? NumberOutput.toString(near, true) : "0";
      return new BigDecimal(text).toString().equals(number.toString()) ? (Object) near : number;
    }
    return value;
  }

  /** Returns whether a value of a tree loads with the same checksum without its mark. */
  static boolean isPlainJson(Object value) {
    Object loaded = normalized(value);
    return loaded instanceof Double number
        ? Double.isFinite(number)
        : loaded == null || JSON_CLASSES.contains(loaded.getClass());
  }

  /** The JSON has only the name, which another member may resolve differently. */
  private static String addressOf(InetAddress address) {
    return address == null || address.getHostAddress().contains("%") ? null : address.toString();
  }

  private static InetAddress address(String text) {
    String[] parts = text.split("/", 2);
    try {
      return InetAddress.getByAddress(
          parts[0].isEmpty() ? null : parts[0], InetAddress.getAllByName(parts[1])[0].getAddress());
    } catch (UnknownHostException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String timeOf(Date date) {
    return date.getClass().getName().equals("java.sql.Timestamp")
        ? date.toInstant().toString()
        : Long.toString(date.getTime());
  }

  private static Object withTime(Date date, String time) {
    if (!time.endsWith("Z")) {
      date.setTime(Long.parseLong(time));
      return date;
    }
    try {
      return date.getClass().getMethod("from", Instant.class).invoke(null, Instant.parse(time));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Timestamp.from is public", e);
    }
  }

  private static String rulesOf(Calendar calendar) {
    boolean isProleptic =
        calendar instanceof GregorianCalendar gregorian
            && gregorian.getGregorianChange().getTime() == Long.MIN_VALUE;
    return format(
        "%s %d %d %b %d %s",
        isProleptic ? "iso8601" : calendar.getCalendarType(),
        calendar.getFirstDayOfWeek(),
        calendar.getMinimalDaysInFirstWeek(),
        calendar.isLenient(),
        calendar.getTimeInMillis(),
        calendar.getTimeZone().getID());
  }

  private static Object withRules(Calendar unused, String rules) {
    String[] parts = rules.split(" ", 6);
    Calendar calendar =
        new Calendar.Builder()
            .setCalendarType(parts[0])
            .setLenient(Boolean.parseBoolean(parts[3]))
            .setInstant(Long.parseLong(parts[4]))
            .setTimeZone(TimeZone.getTimeZone(parts[5]))
            .build();
    calendar.setFirstDayOfWeek(Integer.parseInt(parts[1]));
    calendar.setMinimalDaysInFirstWeek(Integer.parseInt(parts[2]));
    return calendar;
  }

  /** The JSON has only the remaining bytes. */
  private static String layoutOf(ByteBuffer buffer) {
    boolean isBigEndian = buffer.order().equals(ByteOrder.BIG_ENDIAN);
    if (buffer.remaining() == buffer.capacity() && isBigEndian) {
      return null;
    }
    byte[] all = new byte[buffer.capacity()];
    buffer.duplicate().clear().get(all);
    return format(
        "%d %d %b %s",
        buffer.position(), buffer.limit(), isBigEndian, HexFormat.of().formatHex(all));
  }

  private static Object withLayout(ByteBuffer unused, String layout) {
    String[] parts = layout.split(" ", 4);
    return ByteBuffer.wrap(HexFormat.of().parseHex(parts[3]))
        .position(Integer.parseInt(parts[0]))
        .limit(Integer.parseInt(parts[1]))
        .order(Boolean.parseBoolean(parts[2]) ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
  }
}
