package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses option values from text: numbers with units, booleans, enum constants and lists. */
public final class OptionText {
  /** Follows the address of a member that is a witness. */
  public static final String WITNESS = "/witness";

  private static final Pattern NUMBER =
      Pattern.compile("([+-]?\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)\\s*([a-zA-Z%]*)");
  private static final Pattern GROUPED = Pattern.compile("(?<=\\d)_(?=\\d)");
  private static final Pattern THOUSANDS_POINT =
      Pattern.compile("[+-]?[1-9]\\d{0,2}\\.\\d{3}\\s*(?i:ms|millis|milliseconds|b|%|)");
  private static final int LENGTH_MAX = 64;
  private static final int EXPONENT_MAX = 30;

  private static final Map<String, Long> TIMES =
      Map.ofEntries(
          Map.entry("", 1L),
          Map.entry("ms", 1L),
          Map.entry("millis", 1L),
          Map.entry("milliseconds", 1L),
          Map.entry("s", 1_000L),
          Map.entry("sec", 1_000L),
          Map.entry("second", 1_000L),
          Map.entry("seconds", 1_000L),
          Map.entry("m", 60_000L),
          Map.entry("min", 60_000L),
          Map.entry("minute", 60_000L),
          Map.entry("minutes", 60_000L),
          Map.entry("h", 3_600_000L),
          Map.entry("hour", 3_600_000L),
          Map.entry("hours", 3_600_000L),
          Map.entry("d", 86_400_000L),
          Map.entry("day", 86_400_000L),
          Map.entry("days", 86_400_000L));

  private static final Map<String, Long> SIZES =
      Map.of("", 1L, "b", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30);

  private OptionText() {}

  /**
   * Decodes the content of a file, without a byte-order mark.
   *
   * @param name the subject of the error message, such as a quoted path
   * @throws IllegalArgumentException if it is not UTF-8
   */
  public static String ofFile(String name, byte[] content) {
    try {
      return UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(content))
          .toString()
          .replaceFirst("^\uFEFF", "");
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(name + " is not UTF-8 text: save it as UTF-8", e);
    }
  }

  /**
   * Parses a number in the unit that the option's name indicates: {@code Ms}, {@code -s}, {@code
   * Bytes}, {@code Percent}, or none. Rejects commas, and a point that may separate thousands.
   *
   * @param key the key as written
   * @param option the option's name
   * @throws IllegalArgumentException with the key, the value and the allowed values
   */
  public static BigDecimal number(String key, String option, String text) {
    if (hasThousandsPoint(text)) {
      throw new IllegalArgumentException(
          format(
              "%s is '%s', which is ambiguous: write it without a thousands separator, such as %s",
              key, text, text.strip().replace(".", "")));
    }
    return decimal(key, option, text);
  }

  /**
   * Returns whether the point in a number such as {@code 50.000} may separate thousands. Before a
   * larger unit, as in {@code 1.250s}, it is a decimal point.
   */
  public static boolean hasThousandsPoint(String text) {
    return THOUSANDS_POINT.matcher(text.strip()).matches();
  }

  /** Reads a number like {@link #number}, but takes any point for a decimal point. */
  static BigDecimal decimal(String key, String option, String text) {
    String typed = GROUPED.matcher(text.strip()).replaceAll("");
    boolean isSeconds = option.endsWith("-s");
    boolean isTime = isSeconds || isMillis(option);
    boolean isSize = isSize(option);
    if (isTime && typed.regionMatches(true, 0, "P", 0, 1)) {
      BigDecimal ms = duration(key, option, text, typed);
      return isSeconds ? ms.movePointLeft(3) : ms;
    }
    Matcher number = NUMBER.matcher(typed);
    if (typed.length() > LENGTH_MAX || !number.matches()) {
      throw noNumber(key, option, text);
    }
    String unit = number.group(2).toLowerCase(Locale.ROOT);
    Long factor;
    if (isTime) {
      factor = TIMES.get(isSeconds && unit.isEmpty() ? "s" : unit);
    } else if (isSize) {
      factor = SIZES.get(unit.replaceFirst("(?<=[kmg])i?b?$", ""));
    } else {
      boolean fits =
          unit.isEmpty()
              || (unit.equals("%") && option.toLowerCase(Locale.ROOT).endsWith("percent"));
      factor = fits ? 1L : null;
    }
    BigDecimal value = new BigDecimal(number.group(1));
    if (factor == null || Math.abs((long) value.scale()) > EXPONENT_MAX) {
      throw noNumber(key, option, text);
    }
    BigDecimal scaled = value.multiply(BigDecimal.valueOf(factor));
    return isSeconds ? scaled.movePointLeft(3) : scaled;
  }

  private static boolean isMillis(String option) {
    return option.endsWith("Ms") || option.endsWith("-ms");
  }

  private static boolean isSize(String option) {
    return option.contains("Bytes") || option.contains("-bytes");
  }

  private static BigDecimal duration(String key, String option, String text, String typed) {
    try {
      return BigDecimal.valueOf(Duration.parse(typed).toMillis());
    } catch (DateTimeParseException | ArithmeticException e) {
      throw noNumber(key, option, text);
    }
  }

  private static IllegalArgumentException noNumber(String key, String option, String text) {
    String allowed = "a whole number";
    if (isMillis(option)) {
      allowed = "milliseconds, or a number with a unit: 500ms, 5s, 10m, 2h, 1d";
    } else if (isSize(option)) {
      allowed = "bytes, or a number with a unit: 64K, 16M, 1G";
    }
    return new IllegalArgumentException(format("%s is '%s': use %s", key, text, allowed));
  }

  /**
   * Parses a boolean.
   *
   * @throws IllegalArgumentException with the option, the value and the allowed values
   */
  public static boolean bool(String option, String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "1" -> true;
      case "false", "no", "off", "0" -> false;
      default ->
          throw new IllegalArgumentException(format("%s is '%s': use true or false", option, text));
    };
  }

  /**
   * Parses an enum constant.
   *
   * @throws IllegalArgumentException with the option, the value and the allowed values
   */
  static String word(String option, String text, Class<?> type) {
    List<String> words =
        Arrays.stream(type.getEnumConstants()).map(word -> ((Enum<?>) word).name()).toList();
    String typed = OptionNames.plain(text.strip());
    return words.stream()
        .filter(word -> OptionNames.plain(word).equals(typed))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    format(
                        "%s is '%s': use one of %s",
                        option, text, words.stream().collect(Collectors.joining(", ")))));
  }

  /** Returns whether the text is a bare host, without port, scheme or path. */
  public static boolean isHost(String text) {
    boolean hasPort = text.indexOf(':') >= 0 && text.indexOf(':') == text.lastIndexOf(':');
    return !hasPort && !text.contains("/");
  }

  /** Splits a list at commas, semicolons and whitespace, and drops empty elements. */
  public static List<String> list(String text) {
    return Arrays.stream(text.split("[,;\\s]+")).filter(part -> !part.isEmpty()).toList();
  }

  /** Returns whether a value is text that ends in a unit, such as {@code 2s}. */
  static boolean hasUnit(Object value) {
    return value instanceof String text && text.strip().matches(".*[a-zA-Z]");
  }

  /** Flattens JSON to the text of a flag: <code>{"n1": 2}</code> becomes {@code n1=2}. */
  static List<String> parts(String key, Object value) {
    List<String> parts = new ArrayList<>();
    if (value instanceof JsonArray list) {
      list.forEach(element -> parts.addAll(parts(key, element)));
    } else if (value instanceof JsonObject object && object.containsKey("nodeId")) {
      parts.add(member(key, object));
    } else if (value instanceof JsonObject object) {
      for (String name : object.fieldNames()) {
        Object inner = object.getValue(name);
        if (inner == null || inner instanceof JsonObject || inner instanceof JsonArray) {
          throw new IllegalArgumentException(
              format("'%s' in '%s' must be a string or a number", name, key));
        }
        parts.add(name + "=" + inner);
      }
    } else if (value != null && !value.toString().isBlank()) {
      parts.add(value.toString());
    }
    return parts;
  }

  private static String member(String key, JsonObject member) {
    for (String name : member.fieldNames()) {
      if (!List.of("nodeId", "host", "port", "witness").contains(name)) {
        throw new IllegalArgumentException(
            format(
                "a member in '%s' has '%s'; expected only nodeId, host, port and witness",
                key, name));
      }
    }
    String address = address(String.valueOf(member.getValue("host")), member.getValue("port"));
    String witness = String.valueOf(member.getValue("witness", false));
    if (!List.of("true", "false").contains(witness)) {
      throw new IllegalArgumentException(
          format("a member in '%s' has the witness '%s'; expected true or false", key, witness));
    }
    return member.getValue("nodeId") + "=" + address + (witness.equals("true") ? WITNESS : "");
  }

  /** Returns {@code host:port}, with an IPv6 address in brackets. */
  public static String address(String host, Object port) {
    return (host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
  }
}
