package io.vertxraft.app.impl.evolution;

import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.Scalar;
import io.vertxraft.app.impl.types.SealedType;
import io.vertxraft.app.impl.types.ValueType;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Varies a stored value in one place: to each constant or subtype, or to a low or high number or
 * time. For a record with a flag and a name, one sample sets the flag and one clears it.
 */
final class Samples {
  /** Ends the samples of types that contain themselves. */
  private static final int DEPTH_MAX = 3;

  private Samples() {}

  static Stream<UnaryOperator<Json>> of(ValueType type) {
    return of(type, DEPTH_MAX);
  }

  private static Stream<UnaryOperator<Json>> of(ValueType declared, int depth) {
    ValueType type = declared.writtenAs();
    if (depth == 0) {
      return Stream.empty();
    } else if (type instanceof RecordType record) {
      return record.names().stream()
          .sorted()
          .flatMap(
              name -> of(record.typeOf(name), depth - 1).map(inner -> inComponent(name, inner)));
    } else if (type instanceof SealedType sealed) {
      return sealed.subtypes().entrySet().stream()
          .flatMap(
              subtype ->
                  Stream.concat(
                          Stream.of(UnaryOperator.<Json>identity()),
                          of(subtype.getValue(), depth - 1))
                      .map(inner -> asSubtype(subtype.getKey(), inner)));
    } else if (type.kind().equals("list") || type.kind().equals("set")) {
      return of(type.parts().get("[*]"), depth - 1)
          .map(inner -> own -> new Json("[" + inner.apply(own.element(0)).text() + "]"));
    }
    return tokensOf(type).map(token -> own -> new Json(token));
  }

  private static UnaryOperator<Json> inComponent(String name, UnaryOperator<Json> sample) {
    return own -> {
      Map<String, Json> components = own.properties();
      components.put(name, sample.apply(components.getOrDefault(name, Json.NONE)));
      return Json.object(components);
    };
  }

  private static UnaryOperator<Json> asSubtype(String name, UnaryOperator<Json> sample) {
    return own ->
        Json.object(
            Map.of(name, sample.apply(own.properties().getOrDefault(name, new Json("{}")))));
  }

  private static Stream<String> tokensOf(ValueType scalar) {
    return switch (scalar.kind()) {
      case "enum" -> ((Scalar) scalar).constants().stream().map(Samples::quoted);
      case "boolean", "Boolean" -> Stream.of("true", "false");
      case "byte", "Byte", "short", "Short" -> Stream.of("1", "100", "-1");
      case "int", "Integer" -> Stream.of("1", "1000000000", "-1");
      case "long", "Long", "BigInteger", "BigDecimal", "float", "Float", "double", "Double" ->
          Stream.of("1", "1000000000000000", "-1");
      case "Duration" -> Stream.of(quoted("PT0.001S"), quoted("PT1000000H"));
      case "LocalTime" -> Stream.of(quoted("00:00"), quoted("23:59"));
      case "Instant", "OffsetDateTime" -> pastAndFuture("-01-01T00:00:00Z");
      case "LocalDateTime" -> pastAndFuture("-01-01T00:00");
      case "LocalDate" -> pastAndFuture("-01-01");
      case "YearMonth" -> pastAndFuture("-01");
      case "Year" -> pastAndFuture("");
      default -> Stream.empty();
    };
  }

  private static Stream<String> pastAndFuture(String afterYear) {
    return Stream.of(quoted("1900" + afterYear), quoted("2900" + afterYear));
  }

  private static String quoted(String text) {
    return Json.string(text).text();
  }
}
