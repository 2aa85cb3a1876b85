package io.vertxraft.app.scenarios.json;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import javax.tools.ToolProvider;

/** Generates and compiles classes with random fields, and creates random values of them. */
public final class RandomTypes {
  /** A key that is an enum. */
  public enum Color {
    RED,
    GREEN,
    BLUE
  }

  /** A key of one component. */
  public record Id(String value) {}

  /** A key of several. */
  public record Point(int x, Double y) {}

  /** A sealed key. */
  public sealed interface Account {}

  /** One kind of account. */
  public record Person(String name) implements Account {}

  /** The other. */
  public record Company(long number) implements Account {}

  /** The classes of the first recorded checksum. Only later ones may use further types. */
  static final int PINNED = 30;

  private static final List<String> COMPARABLE =
      List.of("String", "Long", "Double", "Float", "BigDecimal", "UUID", "Instant", "Color");
  private static final List<String> OTHER_KEYS = List.of("Id", "Point", "Account");

  private final Random random;

  RandomTypes(long seed) {
    this.random = new Random(seed);
  }

  /** Compiles the classes {@code C0} and so on, each of which may contain the earlier ones. */
  static List<Class<?>> compile(int count, Path directory, long seed) throws Exception {
    RandomTypes types = new RandomTypes(seed);
    StringBuilder source =
        new StringBuilder(
            "import java.util.*; import java.math.*; import java.time.*; import "
                + RandomTypes.class.getName()
                + ".*;\n");
    for (int i = 0; i < count; i++) {
      source.append(types.declaration(i));
    }
    Path file = Files.writeString(directory.resolve("Generated.java"), source);
    String classPath =
        Path.of(RandomTypes.class.getProtectionDomain().getCodeSource().getLocation().toURI())
            .toString();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", classPath, file.toString()))
        .as("%s", source)
        .isZero();
    List<Class<?>> classes = new ArrayList<>();
    try (URLClassLoader loader =
        new URLClassLoader(
            new URL[] {directory.toUri().toURL()}, RandomTypes.class.getClassLoader())) {
      for (int i = 0; i < count; i++) {
        classes.add(loader.loadClass("C" + i));
      }
    }
    return classes;
  }

  private String declaration(int number) {
    boolean isRecord = random.nextInt(3) == 0;
    List<String> fields = new ArrayList<>();
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      String key = pick(COMPARABLE);
      fields.add(
          switch (isRecord ? 0 : random.nextInt(6)) {
            case 1 ->
                format(
                    "Map<%s, %s> f%d = new TreeMap<>(Comparator.reverseOrder())",
                    key, type(number, 1), i);
            case 2 -> format("Set<%s> f%d = new LinkedHashSet<>()", key, i);
            case 3 ->
                format("Queue<%s> f%d = new PriorityQueue<>(Comparator.reverseOrder())", key, i);
            default -> type(number, 2) + " f" + i;
          });
    }
    return isRecord
        ? format("record C%d(%s) {}%n", number, String.join(", ", fields))
        : format("class C%d { %s; }%n", number, String.join("; ", fields));
  }

  private String type(int owner, int depth) {
    String key = pick(random.nextBoolean() ? COMPARABLE : OTHER_KEYS);
    return switch (depth == 0 ? random.nextInt(2) : random.nextInt(owner < PINNED ? 9 : 12)) {
      case 0 -> key;
      case 1 -> owner == 0 || random.nextBoolean() ? key : "C" + random.nextInt(Math.min(owner, 8));
      case 2 -> format("Set<%s>", key);
      case 3 -> format("List<%s>", type(owner, depth - 1));
      case 4 -> format("TreeMap<%s, %s>", pick(COMPARABLE), type(owner, depth - 1));
      case 9, 10, 11 -> format("Optional<%s>", depth == 1 ? type(owner, 0) : "List<" + key + ">");
      default -> format("Map<%s, %s>", key, type(owner, depth - 1));
    };
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns the fields of a generated class; reflection promises no order. */
  private static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields =
        Arrays.stream(type.getDeclaredFields())
            .sorted(Comparator.comparing(Field::getName).reversed())
            .toList();
    fields.forEach(field -> field.setAccessible(true));
    return fields;
  }

  Object value(Type type) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
      return Optional.ofNullable(
          random.nextInt(4) == 0 ? null : value(generic.getActualTypeArguments()[0]));
    }
    if (type instanceof ParameterizedType generic) {
      return fill(container(generic), generic);
    }
    Class<?> raw = (Class<?>) type;
    if (!raw.getPackageName().isEmpty()) {
      return leaf(raw.getSimpleName());
    }
    Constructor<?> constructor = raw.getDeclaredConstructors()[0];
    constructor.setAccessible(true);
    List<Object> arguments = new ArrayList<>();
    Object instance = raw.isRecord() ? null : constructor.newInstance();
    for (Field field : fieldsOf(raw)) {
      if (instance == null) {
        arguments.add(value(field.getGenericType()));
      } else if (field.get(instance) == null) {
        field.set(instance, random.nextInt(10) == 0 ? null : value(field.getGenericType()));
      } else {
        fill(field.get(instance), (ParameterizedType) field.getGenericType());
      }
    }
    return instance == null ? constructor.newInstance(arguments.toArray()) : instance;
  }

  private Object container(ParameterizedType type) {
    Class<?> raw = (Class<?>) type.getRawType();
    if (raw == List.class) {
      return random.nextBoolean() ? new ArrayList<>() : new LinkedList<>();
    }
    boolean isComparable =
        COMPARABLE.contains(((Class<?>) type.getActualTypeArguments()[0]).getSimpleName());
    if (isComparable && raw != Set.class) {
      // The recorded checksums depend on this draw.
      random.nextDouble();
    }
    return switch (raw == TreeMap.class ? 2 : random.nextInt(isComparable ? 3 : 2)) {
      case 0 -> raw == Set.class ? new HashSet<>() : new HashMap<>();
      case 1 -> raw == Set.class ? new LinkedHashSet<>() : new LinkedHashMap<>();
      default -> raw == Set.class ? new TreeSet<>() : new TreeMap<>();
    };
  }

  /** Adds up to three elements. */
  @SuppressWarnings("unchecked") // the values have the type's arguments
  private Object fill(Object container, ParameterizedType type)
      throws ReflectiveOperationException {
    Type[] arguments = type.getActualTypeArguments();
    for (int i = random.nextInt(4); i > 0; i--) {
      if (container instanceof Map) {
        ((Map<Object, Object>) container).putIfAbsent(value(arguments[0]), value(arguments[1]));
      } else {
        ((Collection<Object>) container).add(value(arguments[0]));
      }
    }
    return container;
  }

  private Object leaf(String type) {
    return switch (type) {
      case "String" ->
          pick(List.of("", "a", "\"", "{", "\u0000", "\ud83d", "é", "null"))
              + random.nextInt(1_000);
      case "Long" -> random.nextLong();
      // Before JDK 19, most of these print with another number of digits.
      case "Double" ->
          random.nextInt(20) == 0
              ? pick(List.of(Double.NaN, -0.0, Double.MIN_VALUE))
              : 1.7e18 + random.nextInt() * 1e4;
      case "Float" -> (float) random.nextInt();
      case "BigDecimal" -> BigDecimal.valueOf(random.nextLong(), random.nextInt(40) - 20);
      case "UUID" -> new UUID(random.nextLong(), random.nextLong());
      case "Instant" -> Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
      case "Color" -> pick(List.of(Color.values()));
      case "Id" -> new Id((String) leaf("String"));
      case "Point" -> new Point(random.nextInt(), (Double) leaf("Double"));
      default ->
          random.nextBoolean()
              ? new Person((String) leaf("String"))
              : new Company(random.nextLong());
    };
  }
}
