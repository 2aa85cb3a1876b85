package io.vertxraft.app.impl.types;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.io.NumberInput;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.impl.rows.InvalidData;
import io.vertxraft.impl.text.Text;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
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
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * A type whose JSON is one token.
 *
 * @param isText whether the token is a string
 * @param order null if the type has no natural order
 * @param absent the default of a primitive type, otherwise null
 * @param parts the constants of an enum
 */
public record Scalar(
    String kind,
    boolean isText,
    Function<Object, String> format,
    Function<String, ?> parser,
    Comparator<Object> order,
    Object absent,
    Map<String, ValueType> parts)
    implements ValueType {
  public static final String CODEC = "codec";

  private static final Map<Class<?>, Scalar> KNOWN = new HashMap<>();
  private static final Map<String, Boolean> BOOLEANS = Map.of("true", true, "false", false);
  private static final Scalar CONSTANT =
      new Scalar("constant", true, null, null, null, null, Map.of());

  static {
    bare(Boolean.class, text -> requireNonNull(BOOLEANS.get(text)));
    bare(Byte.class, Byte::valueOf);
    bare(Short.class, Short::valueOf);
    bare(Integer.class, Integer::valueOf);
    bare(Long.class, Long::valueOf);
    bare(BigInteger.class, text -> NumberInput.parseBigInteger(text, true));
    bare(BigDecimal.class, text -> NumberInput.parseBigDecimal(text, true));
    // The shortest form, which Double.toString gives only since JDK 19.
    add(Float.class, false, number -> NumberOutput.toString(number, true), Float::valueOf);
    add(Double.class, false, real -> NumberOutput.toString(real, true), Double::valueOf);
    text(String.class, text -> text);
    text(Character.class, text -> text.charAt(0));
    text(UUID.class, UUID::fromString);
    text(URI.class, URI::create);
    text(Currency.class, Currency::getInstance);
    text(Instant.class, Instant::parse);
    text(Duration.class, Duration::parse);
    text(Period.class, Period::parse);
    text(LocalDate.class, LocalDate::parse);
    text(LocalTime.class, LocalTime::parse);
    text(LocalDateTime.class, LocalDateTime::parse);
    text(OffsetTime.class, OffsetTime::parse);
    text(OffsetDateTime.class, OffsetDateTime::parse);
    text(Year.class, text -> Year.of(Integer.parseInt(text)));
    text(YearMonth.class, YearMonth::parse);
    text(MonthDay.class, MonthDay::parse);
    text(ZoneId.class, ZoneId::of);
    text(ZoneOffset.class, ZoneOffset::of);
    add(Locale.class, true, Scalar::languageTag, Locale::forLanguageTag);
    add(byte[].class, true, Scalar::base64, Base64.getDecoder()::decode);
  }

  private static <T> void bare(Class<T> type, Function<String, T> parser) {
    add(type, false, Object::toString, parser);
  }

  private static <T> void text(Class<T> type, Function<String, T> parser) {
    add(type, true, Object::toString, parser);
  }

  private static <T> void add(
      Class<T> type, boolean isText, Function<T, String> format, Function<String, T> quoting) {
    Function<String, T> parser =
        text -> {
          try {
            return quoting.apply(text);
          } catch (RuntimeException e) {
            // No cause, because it quotes the text.
            throw new IllegalArgumentException("it has no valid " + type.getSimpleName());
          }
        };
    Function<Object, String> untyped = value -> format.apply(type.cast(value));
    Comparator<Object> order = Comparable.class.isAssignableFrom(type) ? Scalar::naturally : null;
    KNOWN.put(
        type, new Scalar(type.getSimpleName(), isText, untyped, parser, order, null, Map.of()));
    Class<?> primitive = ClassUtil.primitiveType(type);
    if (primitive != null) {
      // Another kind, because an omitted component is 0 and not null.
      Object zero = ClassUtil.defaultValue(primitive);
      KNOWN.put(
          primitive,
          new Scalar(primitive.getName(), isText, untyped, parser, order, zero, Map.of()));
    }
  }

  /** Returns whether a kind is that of a primitive type, which is never null. */
  public static boolean isPrimitive(String kind) {
    return KNOWN.values().stream().anyMatch(each -> each.absent != null && each.kind.equals(kind));
  }

  @SuppressWarnings("unchecked") // both have the same comparable class
  private static int naturally(Object one, Object other) {
    return ((Comparable<Object>) one).compareTo(other);
  }

  private static String languageTag(Locale locale) {
    if (!Locale.forLanguageTag(locale.toLanguageTag()).equals(locale)) {
      throw new InvalidData("a locale is ill-formed: use Locale.forLanguageTag");
    }
    return locale.toLanguageTag();
  }

  private static String base64(byte[] bytes) {
    JsonText.requireFits(bytes.length);
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** Returns the type of an enum or a value of the JDK; otherwise null. */
  public static Scalar of(Class<?> type) {
    return type.isEnum() ? ofEnum(type) : KNOWN.get(type);
  }

  static Scalar ofEnum(Class<?> type) {
    Map<String, Object> byName = new HashMap<>();
    Map<String, ValueType> parts = new HashMap<>();
    for (Object constant : type.getEnumConstants()) {
      byName.put(((Enum<?>) constant).name(), constant);
      parts.put("=" + ((Enum<?>) constant).name(), CONSTANT);
    }
    Function<String, Object> parser =
        name -> {
          if (!byName.containsKey(name)) {
            throw new IllegalArgumentException(
                Text.format("%s has no constant %s", type.getSimpleName(), name));
          }
          return byName.get(name);
        };
    Function<Object, String> nameOf = value -> ((Enum<?>) value).name();
    return new Scalar("enum", true, nameOf, parser, Comparator.comparing(nameOf), null, parts);
  }

  static Scalar ofCodec(Class<?> type, Codec<Object> codec) {
    return new Scalar(
        CODEC,
        true,
        value -> base64(call(type, () -> codec.encode(value)).getBytes()),
        text -> call(type, () -> codec.decode(Buffer.buffer(Base64.getDecoder().decode(text)))),
        null,
        null,
        Map.of());
  }

  private static <T> T call(Class<?> type, Callable<T> step) {
    try {
      return step.call();
    } catch (Exception e) {
      throw new IllegalArgumentException(
          Text.format("the codec of %s threw %s", type.getName(), e), e);
    }
  }

  /** Returns the sorted names of an enum's constants; otherwise none. */
  public List<String> constants() {
    return parts.keySet().stream().map(step -> step.substring(1)).sorted().toList();
  }

  public Object parse(String token) {
    return parser.apply(token);
  }

  @Override
  public int compare(Object one, Object other) {
    return order == null ? 0 : order.compare(one, other);
  }

  @Override
  public void write(Object value, JsonText out) {
    String token = format.apply(value);
    if (isText || token.equals("NaN") || token.endsWith("Infinity")) {
      out.quote(token);
    } else {
      out.append(token);
    }
  }

  @Override
  public Object read(JsonReader in) throws IOException {
    if (in.currentToken() == null || !in.currentToken().isScalarValue()) {
      throw new WrongKind(in.currentToken(), "a " + kind);
    }
    return parse(in.text());
  }
}
