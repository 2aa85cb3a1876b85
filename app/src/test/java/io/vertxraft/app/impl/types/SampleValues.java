package io.vertxraft.app.impl.types;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Random keys and values, which favour the edges of their types. */
final class SampleValues {
  enum Colour {
    RED,
    GREEN {
      @Override
      public String toString() {
        return "green";
      }
    },
    BLUE
  }

  record Inner(String text, long number) {}

  record Key(Colour colour, Inner inner, BigDecimal price, boolean flag) {}

  sealed interface Shape {}

  record Circle(double radius) implements Shape {}

  record Group(List<Shape> members) implements Shape {}

  record Value(
      String text,
      long number,
      Integer boxed,
      float real,
      char letter,
      BigDecimal price,
      Optional<Instant> time,
      Set<String> tags,
      Map<Inner, List<Optional<Colour>>> index,
      Shape shape) {}

  /** As Lombok's {@code Value} generates it. */
  static final class Money {
    private final String currency;
    private final long cents;

    Money(String currency, long cents) {
      this.currency = currency;
      this.cents = cents;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Money money
          && Objects.equals(currency, money.currency)
          && cents == money.cents;
    }

    @Override
    public int hashCode() {
      return Objects.hash(currency, cents);
    }
  }

  record Ordinary(
      OptionalInt count,
      List<OptionalLong> limits,
      OptionalDouble rate,
      EnumSet<Colour> colours,
      Deque<Long> recent,
      JsonObject settings,
      Set<Money> prices) {}

  private static final double[] REALS = {
    0.0, -0.0, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, -1, 1
  };

  /** A type of key, with the order that its bytes must have. */
  record Keys<K>(Class<K> type, Function<Random, K> random, Comparator<K> order) {
    @Override
    public String toString() {
      return type.getSimpleName();
    }
  }

  private static final char[] UNITS = {
    0, 1, 2, '"', '\\', 'a', 'b', 0x7f, 0x80, 0x7ff, 0x800, 0xd7ff, 0xd83d, 0xde00, 0xe000, 0xffff
  };

  static final List<Keys<?>> KEYS =
      List.of(
          natural(String.class, SampleValues::text),
          natural(Long.class, SampleValues::whole),
          natural(Integer.class, random -> (int) whole(random)),
          natural(Short.class, random -> (short) whole(random)),
          natural(Byte.class, random -> (byte) whole(random)),
          natural(Boolean.class, Random::nextBoolean),
          natural(BigDecimal.class, SampleValues::decimal),
          natural(BigInteger.class, random -> decimal(random).toBigInteger()),
          natural(UUID.class, random -> new UUID(whole(random), whole(random))),
          natural(Instant.class, SampleValues::instant),
          natural(LocalDate.class, random -> LocalDate.ofEpochDay(whole(random) % 100_000_000)),
          natural(Double.class, SampleValues::real),
          natural(Float.class, random -> (float) real(random)),
          natural(Duration.class, random -> Duration.ofSeconds(whole(random), random.nextInt(3))),
          natural(
              YearMonth.class,
              random -> YearMonth.of((int) (whole(random) % 1_000_000), 1 + random.nextInt(12))),
          natural(
              LocalDateTime.class,
              random -> LocalDateTime.ofInstant(instant(random), ZoneOffset.UTC)),
          new Keys<>(
              Money.class,
              SampleValues::money,
              Comparator.comparing((Money key) -> key.currency).thenComparing(key -> key.cents)),
          new Keys<>(Colour.class, SampleValues::colour, Comparator.comparing(Colour::name)),
          new Keys<>(
              Key.class,
              random ->
                  new Key(colour(random), inner(random), decimal(random), random.nextBoolean()),
              Comparator.comparing((Key key) -> key.colour().name())
                  .thenComparing(key -> key.inner().text())
                  .thenComparing(key -> key.inner().number())
                  .thenComparing(Key::price)
                  .thenComparing(Key::flag)));

  private SampleValues() {}

  private static <K extends Comparable<? super K>> Keys<K> natural(
      Class<K> type, Function<Random, K> random) {
    return new Keys<>(type, random, Comparator.naturalOrder());
  }

  static KeyType keyType(Type type) {
    return KeyType.of(TypeFactory.defaultInstance().constructType(type), "key");
  }

  static ValueType valueType(Type type) {
    return new ValueTypes(Map.of()).of(TypeFactory.defaultInstance().constructType(type), "value");
  }

  static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(4); i > 0; i--) {
      text.append(UNITS[random.nextInt(UNITS.length)]);
    }
    return text.toString();
  }

  static long whole(Random random) {
    long power = 1L << random.nextInt(Long.SIZE);
    return switch (random.nextInt(4)) {
      case 0 -> random.nextInt(3) - 1;
      case 1 -> random.nextLong() >> random.nextInt(Long.SIZE);
      default -> (random.nextBoolean() ? power : -power) + random.nextInt(3) - 1;
    };
  }

  static BigDecimal decimal(Random random) {
    long digits = random.nextBoolean() ? whole(random) : 10L * (random.nextInt(25) - 12);
    return BigDecimal.valueOf(digits, random.nextInt(random.nextBoolean() ? 5 : 200) - 2)
        .scaleByPowerOfTen(random.nextInt(8) == 0 ? 100 : 0);
  }

  static Instant instant(Random random) {
    return Instant.ofEpochSecond(whole(random) >> 10, Math.floorMod(whole(random), 1_000_000_000));
  }

  static Colour colour(Random random) {
    return Colour.values()[random.nextInt(3)];
  }

  static Inner inner(Random random) {
    return new Inner(text(random), whole(random));
  }

  static double real(Random random) {
    return switch (random.nextInt(3)) {
      case 0 -> REALS[random.nextInt(REALS.length)];
      case 1 -> random.nextGaussian();
      default -> Double.longBitsToDouble(whole(random));
    };
  }

  static Money money(Random random) {
    return new Money(text(random), whole(random));
  }

  static JsonObject tree(Random random) {
    JsonObject tree = new JsonObject();
    for (int i = random.nextInt(4); i > 0; i--) {
      double real = real(random);
      Object content =
          switch (random.nextInt(7)) {
            case 0 -> tree(random);
            case 1 -> new JsonArray().add(text(random)).addNull().add(tree(random));
            case 2 -> whole(random);
            case 3 -> Double.isFinite(real) ? real : null;
            case 4 -> random.nextFloat();
            case 5 -> instant(random);
            default -> random.nextBoolean();
          };
      tree.put(text(random).replaceAll("\\p{Cs}", ""), content);
    }
    return tree;
  }

  @SuppressWarnings("JdkObsolete") // an ArrayDeque has no equals
  static Ordinary ordinary(Random random) {
    EnumSet<Colour> colours = EnumSet.noneOf(Colour.class);
    Deque<Long> recent = new LinkedList<>();
    Set<Money> prices = new HashSet<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      colours.add(colour(random));
      recent.push(whole(random));
      prices.add(money(random));
    }
    return new Ordinary(
        random.ints(random.nextInt(2), -1, 2).findFirst(),
        List.of(OptionalLong.of(whole(random)), OptionalLong.empty()),
        random.nextBoolean() ? OptionalDouble.of(real(random)) : OptionalDouble.empty(),
        colours,
        recent,
        tree(random),
        prices);
  }

  static Shape shape(Random random) {
    return random.nextInt(3) == 0
        ? new Group(List.of(shape(random), shape(random)))
        : new Circle(Double.longBitsToDouble(whole(random)));
  }

  static Value value(Random random) {
    Set<String> tags = new HashSet<>();
    Map<Inner, List<Optional<Colour>>> index = new HashMap<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      tags.add(random.nextInt(9) == 0 ? null : text(random));
      List<Optional<Colour>> colours = new ArrayList<>(List.of(Optional.of(colour(random))));
      colours.add(random.nextInt(2), Optional.empty());
      index.put(inner(random), random.nextBoolean() ? colours : null);
    }
    return new Value(
        random.nextBoolean() ? text(random) : null,
        whole(random),
        random.nextBoolean() ? Integer.valueOf((int) whole(random)) : null,
        Float.intBitsToFloat((int) whole(random)),
        UNITS[random.nextInt(UNITS.length)],
        decimal(random),
        random.nextBoolean() ? Optional.of(instant(random)) : Optional.empty(),
        random.nextBoolean() ? tags : null,
        index,
        shape(random));
  }
}
