package io.vertxraft.app.impl.types;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.types.SampleValues.Circle;
import io.vertxraft.app.impl.types.SampleValues.Colour;
import io.vertxraft.app.impl.types.SampleValues.Group;
import io.vertxraft.app.impl.types.SampleValues.Inner;
import io.vertxraft.app.impl.types.SampleValues.Money;
import io.vertxraft.app.impl.types.SampleValues.Ordinary;
import io.vertxraft.app.impl.types.SampleValues.Value;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Currency;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The bytes of {@code docs/managed-format.md}, which stored rows and checksums depend on. */
class GoldenEncodingTest {
  private static final ZonedDateTime TIME =
      ZonedDateTime.parse("2020-03-01T08:00:00.000000120+01:00[Europe/Paris]");

  record Numbers(Set<Long> sorted, byte[] bytes) {}

  record Ordered(Set<Inner> records, Set<Duration> times) {}

  @Test
  void keys() throws IOException {
    Stream<Object> keys =
        Stream.of(
            "",
            "ada",
            "\0\1\u00e9\ud83d\ude00",
            0L,
            1,
            256L,
            -1L,
            -257L,
            Long.MIN_VALUE,
            Long.MAX_VALUE,
            false,
            true,
            BigDecimal.ZERO,
            new BigDecimal("99.50"),
            new BigDecimal("-0.001"),
            BigInteger.valueOf(1_000),
            new UUID(1, -1),
            Instant.ofEpochSecond(1_000, 5),
            LocalDate.of(1969, 12, 31),
            Colour.RED,
            new Inner("ada", 7),
            1.5,
            -1.5,
            0.0,
            -0.0,
            Double.NEGATIVE_INFINITY,
            Double.longBitsToDouble(-1),
            1.5f,
            -1.5f,
            Duration.ofNanos(-1),
            YearMonth.of(2020, 3),
            LocalDateTime.of(1970, 1, 2, 0, 0, 0, 5),
            new Money("EUR", 7));
    assertGolden(
        "keys.txt",
        keys.map(
            key -> HexFormat.of().formatHex(SampleValues.keyType(key.getClass()).encode(key))));
  }

  @Test
  void values() throws IOException {
    Stream<Object> values =
        Stream.of(
            "\"\\\n\u00e9\ud83d\ude00\ud83d",
            'x',
            0L,
            false,
            new BigInteger("123456789012345678901234567890"),
            new BigDecimal("99.50"),
            new BigDecimal("1E+3"),
            2.0E-3,
            Double.valueOf("2.0E23"),
            0.1f,
            Double.NaN,
            Float.NEGATIVE_INFINITY,
            new UUID(1, -1),
            URI.create("urn:a"),
            Currency.getInstance("EUR"),
            Locale.UK,
            TIME.toInstant(),
            TIME.toOffsetDateTime(),
            TIME.toOffsetDateTime().toOffsetTime(),
            TIME.toLocalDateTime(),
            TIME.toLocalDate(),
            TIME.toLocalTime(),
            Year.of(12_345),
            YearMonth.from(TIME),
            MonthDay.from(TIME),
            ZoneOffset.UTC,
            Duration.ofMillis(1_500),
            Period.ofDays(3),
            Colour.RED,
            new Inner(null, 0),
            new Circle(-0.0),
            new Numbers(Set.of(10L, 9L, -1L), new byte[] {1, 2, 3}),
            new Ordered(
                Set.of(new Inner("a", 10), new Inner("a", 2), new Inner(null, 30)),
                Set.of(Duration.ofHours(1), Duration.ofSeconds(5))),
            new Value(
                "",
                1,
                0,
                0,
                '\0',
                null,
                Optional.empty(),
                Set.of("b", "a"),
                Map.of(new Inner("b", 0), List.of(Optional.empty()), new Inner("a", 1), List.of()),
                new Group(List.of(new Circle(1)))));
    assertValues("values.txt", values);
  }

  @Test
  void ordinaryValues() throws IOException {
    JsonObject tree =
        new JsonObject()
            .put("real", new JsonArray().add(Double.valueOf("1.0E23")).add(0.1f).add(-0.0).add(2.0))
            .put("whole", List.of((byte) 1, 2L, BigInteger.TEN.pow(20)))
            .put("binary", List.of(new byte[] {-1, -2}, Buffer.buffer("a")))
            .put("map", Map.of("b", TIME.toInstant(), "a", Colour.GREEN))
            .putNull("Null");
    assertValues(
        "ordinary-values.txt",
        Stream.of(
            OptionalInt.of(0),
            OptionalLong.empty(),
            OptionalDouble.of(Double.NaN),
            tree,
            new JsonArray(),
            new Money("EUR", 7),
            new Ordinary(
                OptionalInt.empty(),
                null,
                null,
                EnumSet.noneOf(Colour.class),
                new ArrayDeque<>(),
                new JsonObject(),
                null),
            new Ordinary(
                OptionalInt.of(0),
                List.of(OptionalLong.empty(), OptionalLong.of(1)),
                OptionalDouble.of(0.5),
                EnumSet.allOf(Colour.class),
                new ArrayDeque<>(List.of(2L, 1L)),
                null,
                Set.of(new Money("A", 10), new Money("B", 9)))));
  }

  private static void assertValues(String name, Stream<Object> values) throws IOException {
    assertGolden(
        name,
        values.map(
            value -> {
              ValueType type = SampleValues.valueType(value.getClass());
              byte[] bytes = type.encode(value);
              assertThat(type.encode(type.decode(bytes))).isEqualTo(bytes);
              return new String(bytes, UTF_8);
            }));
  }

  private static void assertGolden(String name, Stream<String> lines) throws IOException {
    Path file = Path.of("src/test/resources/managed", name);
    assertThat(lines).containsExactlyElementsOf(Files.readAllLines(file));
  }
}
