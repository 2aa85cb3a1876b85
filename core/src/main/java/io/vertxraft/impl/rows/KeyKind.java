package io.vertxraft.impl.rows;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.function.Function;

/** The kinds of the parts of a key, each with the strict parser of what an operator types. */
public enum KeyKind {
  STRING("String", "", text -> text),
  ENUM("enum", "", text -> text),
  BOOLEAN("Boolean", "false", KeyKind::flag),
  // Another release may have wider numbers.
  BYTE("Byte", "0", Long::valueOf),
  SHORT("Short", "0", Long::valueOf),
  INTEGER("Integer", "0", Long::valueOf),
  LONG("Long", "0", Long::valueOf),
  BIG_INTEGER("BigInteger as a decimal", "0", KeyKind::decimal),
  BIG_DECIMAL("BigDecimal", "0", KeyKind::decimal),
  FLOAT("Float", "0", Float::valueOf),
  DOUBLE("Double", "0", Double::valueOf),
  UUID("UUID", "00000000-0000-0000-0000-000000000000", KeyKind::uuid),
  INSTANT("Instant", "2030-01-31T08:00:00Z", Instant::parse),
  DATE_TIME("LocalDateTime", "2030-01-31T08:00", LocalDateTime::parse),
  DATE("LocalDate", "2030-01-31", LocalDate::parse),
  MONTH("YearMonth", "2030-01", YearMonth::parse),
  DURATION("Duration", "PT1M30S", Duration::parse);

  private static final int EXPONENT_MAX = 8 * KeyBytes.BYTES_MAX;

  private final String stored;
  private final String example;

  @SuppressWarnings("ImmutableEnumChecker") // the parsers have no state
  private final Function<String, Object> parser;

  KeyKind(String stored, String example, Function<String, Object> parser) {
    this.stored = stored;
    this.example = example;
    this.parser = parser;
  }

  /** Returns the kind that {@link RowIndex#types} names; null for a record, or for no name. */
  public static KeyKind named(String name) {
    for (KeyKind kind : values()) {
      if (kind.stored.equals(name) || ("inherited " + kind.stored).equals(name)) {
        return kind;
      }
    }
    return null;
  }

  /** Returns a valid text, without the quotes of JSON. */
  public String example() {
    return example;
  }

  /** Returns the part for {@link KeyBytes#add}, or throws an exception that may quote the text. */
  Object parse(String text) {
    return parser.apply(this == STRING ? text : text.strip());
  }

  /** Returns the name of the kind, with an example unless its form is obvious. */
  String describe() {
    return switch (this) {
      case UUID, INSTANT, DATE_TIME, DATE, MONTH, DURATION -> stored + " like \"" + example + '"';
      case BIG_INTEGER -> "BigInteger";
      default -> stored;
    };
  }

  private static Object flag(String text) {
    require(text.equals("true") || text.equals("false"));
    return Boolean.valueOf(text);
  }

  /** Expanding a huge exponent would block the leader. */
  private static Object decimal(String text) {
    BigDecimal number = new BigDecimal(text);
    require(Math.abs((long) number.scale()) <= EXPONENT_MAX);
    return number;
  }

  /** The JDK reads a UUID that lacks a digit as another one. */
  private static Object uuid(String text) {
    Object id = java.util.UUID.fromString(text);
    require(id.toString().equalsIgnoreCase(text));
    return id;
  }

  private static void require(boolean isValid) {
    if (!isValid) {
      throw new IllegalArgumentException();
    }
  }
}
