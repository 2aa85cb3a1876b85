package io.vertxraft.impl.rows;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads the keys that an operator types, without the application's classes.
 *
 * <p>A key of one part is its text, with or without the quotes of JSON. A record is an object as
 * {@link RowJson} prints it, or an array of its parts.
 *
 * @param owner the name of the container or index
 * @param names the dotted name of each part of a record; otherwise none
 * @param kinds the kind of each part; none for a single value, which has no key
 */
public record KeyForm(String owner, List<String> names, List<String> kinds) {
  private static final JsonFactory PARSERS = new JsonFactory();
  private static final int CHARS_MAX = 8 * KeyBytes.BYTES_MAX;
  private static final String TEXT = "String";

  /** Returns the form of a container's keys, given the {@link RowIndex#types}. */
  public static KeyForm of(String container, List<String> keyParts, Map<String, String> types) {
    String path = "." + container + "[key]";
    List<String> kinds =
        (keyParts.isEmpty() ? List.of("") : keyParts)
            .stream()
                .map(part -> types.get(part.isEmpty() ? path : path + "." + part))
                .filter(kind -> kind != null && !kind.endsWith(")"))
                .map(kind -> kind.replaceFirst("^inherited ", ""))
                .toList();
    return new KeyForm(
        container, keyParts, container.equals(RowIndex.TIMERS) ? List.of("Long") : kinds);
  }

  /**
   * Returns the bytes of a whole key, or those with which all keys of a prefix begin. A prefix is
   * the first parts of a record, or the start of a key that is one string.
   *
   * @param text null for the key of a single value
   * @param texts maps the parts that are strings
   * @throws IllegalArgumentException naming the valid form, and not the text
   */
  public byte[] encode(String text, boolean isPrefix, UnaryOperator<String> texts) {
    KeyBytes out = KeyBytes.unlimited();
    try {
      List<String> tokens = text == null ? List.of() : tokens(text);
      if (isPrefix ? tokens.size() > kinds.size() : tokens.size() != kinds.size()) {
        throw new IllegalArgumentException();
      }
      if (isPrefix && names.isEmpty() && kinds.equals(List.of(TEXT))) {
        return out.addTextPrefix(texts.apply(tokens.get(0))).toArray();
      }
      for (int i = 0; i < tokens.size(); i++) {
        Object part = part(kinds.get(i), tokens.get(i));
        out.add(part instanceof String string ? texts.apply(string) : part);
      }
      return out.toArray();
    } catch (IOException | RuntimeException quotesTheKey) {
      throw new IllegalArgumentException(
          kinds.isEmpty()
              ? format("%s is a single value: omit the key", owner)
              : format(
                  "the %s does not fit %s: use %s%s",
                  isPrefix ? "prefix" : "key",
                  owner,
                  describe(),
                  isPrefix && !names.isEmpty() ? ", or its first parts" : ""));
    }
  }

  /** Returns the valid form, such as {@code {"id": Long}}; null for a single value. */
  public String describe() {
    if (names.isEmpty()) {
      return kinds.isEmpty() ? null : describe(kinds.get(0));
    }
    return IntStream.range(0, kinds.size())
        .mapToObj(i -> format("\"%s\": %s", names.get(i), describe(kinds.get(i))))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String describe(String kind) {
    return switch (kind) {
      case "Instant" -> "Instant like \"2030-01-31T08:00:00Z\"";
      case "LocalDateTime" -> "LocalDateTime like \"2030-01-31T08:00\"";
      case "LocalDate" -> "LocalDate like \"2030-01-31\"";
      case "YearMonth" -> "YearMonth like \"2030-01\"";
      case "Duration" -> "Duration like \"PT1M30S\"";
      default -> kind.split(" ", 2)[0];
    };
  }

  private List<String> tokens(String text) throws IOException {
    if (text.length() > CHARS_MAX) {
      throw new IllegalArgumentException();
    } else if (!text.startsWith("\"") && (names.isEmpty() || !text.matches("(?s)\\s*[\\[{].*"))) {
      return List.of(text);
    }
    Map<String, String> byName = new LinkedHashMap<>();
    try (JsonParser in = PARSERS.createParser(text)) {
      if (in.nextToken() == JsonToken.START_ARRAY) {
        while (in.nextToken() != JsonToken.END_ARRAY) {
          flatten(in, names.get(byName.size()), byName);
        }
      } else {
        flatten(in, in.currentToken().isScalarValue() ? null : "", byName);
      }
      if (in.nextToken() != null) {
        throw new IllegalArgumentException();
      }
    }
    // List.copyOf throws for a missing part.
    return List.copyOf(
        byName.containsKey(null)
            ? byName.values()
            : names.subList(0, byName.size()).stream().map(byName::get).toList());
  }

  private static void flatten(JsonParser in, String name, Map<String, String> byName)
      throws IOException {
    if (in.currentToken() == JsonToken.START_OBJECT) {
      for (String inner; (inner = in.nextFieldName()) != null; ) {
        in.nextToken();
        flatten(in, name.isEmpty() ? inner : name + "." + inner, byName);
      }
    } else if (in.currentToken().isStructStart()
        || in.currentToken() == JsonToken.VALUE_NULL
        || byName.put(name, in.getText()) != null) {
      throw new IllegalArgumentException();
    }
  }

  /** Expanding a huge exponent would block the leader. */
  private static BigDecimal decimal(String token) {
    BigDecimal number = new BigDecimal(token);
    if (Math.abs((long) number.scale()) > CHARS_MAX) {
      throw new IllegalArgumentException();
    }
    return number;
  }

  private static Object part(String kind, String token) {
    return switch (kind) {
      case TEXT, "enum" -> token;
      case "Boolean" -> Objects.requireNonNull(Map.of("true", true, "false", false).get(token));
      case "BigDecimal", "BigInteger as a decimal" -> decimal(token);
      case "Double" -> Double.valueOf(token);
      case "Float" -> Float.valueOf(token);
      case "UUID" -> UUID.fromString(token);
      case "Instant" -> Instant.parse(token);
      case "LocalDateTime" -> LocalDateTime.parse(token);
      case "LocalDate" -> LocalDate.parse(token);
      case "YearMonth" -> YearMonth.parse(token);
      case "Duration" -> Duration.parse(token);
      default -> Long.valueOf(token);
    };
  }
}
