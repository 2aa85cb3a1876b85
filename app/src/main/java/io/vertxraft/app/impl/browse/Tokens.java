package io.vertxraft.app.impl.browse;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.JsonText;
import io.vertxraft.app.impl.types.Scalar;
import io.vertxraft.impl.rows.KeyKind;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/** The shapes of the scalars, in rows and in calls. */
final class Tokens {
  /** For the texts that cannot be keys; {@link KeyKind} has the others. */
  private static final Map<String, String> EXAMPLES =
      Map.ofEntries(
          Map.entry("char", "A"),
          Map.entry("Character", "A"),
          Map.entry("URI", "https://example.org/"),
          Map.entry("Currency", "EUR"),
          Map.entry("Locale", "de-AT"),
          Map.entry("Period", "P1M"),
          Map.entry("LocalTime", "08:00"),
          Map.entry("OffsetTime", "08:00+01:00"),
          Map.entry("OffsetDateTime", "2030-01-31T08:00+01:00"),
          Map.entry("Year", "2030"),
          Map.entry("MonthDay", "--01-31"),
          Map.entry("ZoneId", "Europe/Vienna"),
          Map.entry("ZoneOffset", "+01:00"));

  private Tokens() {}

  /** Returns the shape that takes only what a scalar's parser reads as it is written. */
  static Shape.Token of(Scalar type) {
    return of(type, text -> isExact(type, text));
  }

  static Shape.Token of(Scalar type, Predicate<String> accepts) {
    Json example = exampleOf(type);
    return new Shape.Token(
        format("a valid %s, such as %s", type.kind(), example.text()),
        example,
        type.absent() == null ? Json.NONE : json(type, type.absent()),
        accepts);
  }

  /** Returns the shape of an enum. */
  static Shape oneOf(Collection<String> constants, Collection<String> aliases) {
    List<String> names = List.copyOf(constants);
    return names.isEmpty()
        ? Shape.Opaque.ANY
        : new Shape.Token(
            "one of " + names,
            Json.string(names.get(0)),
            Json.NONE,
            name -> names.contains(name) || aliases.contains(name));
  }

  private static Json exampleOf(Scalar type) {
    if (!type.isText()) {
      return new Json(type.kind().equalsIgnoreCase("boolean") ? "false" : "0");
    }
    KeyKind key = KeyKind.named(type.kind());
    return Json.string(key == null ? EXAMPLES.getOrDefault(type.kind(), "") : key.example());
  }

  private static Json json(Scalar type, Object value) {
    JsonText out = new JsonText();
    type.write(value, out);
    return new Json(out.toString());
  }

  static boolean isExact(Scalar type, String text) {
    try {
      Object value = type.parse(text);
      if (value instanceof UUID || value instanceof Locale || value instanceof Character) {
        // Their parsers skip or pad what they cannot read.
        return type.format().apply(value).equalsIgnoreCase(text);
      } else if (value instanceof Double || value instanceof Float) {
        return !Double.isInfinite(((Number) value).doubleValue()) || text.endsWith("Infinity");
      }
      return true;
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }
}
