package io.vertxraft.app.scenarios.releases;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.joining;

import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The classes of a call in one release: {@code Call(id, note, kept, parts)} and {@code Part(text)},
 * each with the components that the release adds.
 */
record CallDesign(int number, List<Added> inCall, List<Added> inPart) {
  static final CallDesign FIRST = new CallDesign(0, List.of(), List.of());

  record Nothing() {}

  /** A type with its unset value, and with values of which the first is false, 0 or empty. */
  record Added(String type, Object unset, List<Object> values) {
    Added(String type, Object unset, Object... values) {
      this(type, unset, List.of(values));
    }

    Object any(Random random) {
      return random.nextInt(3) > 0 ? unset : values.get(random.nextInt(values.size()));
    }
  }

  private static final List<Added> TYPES =
      List.of(
          new Added("boolean", false, true),
          new Added("int", 0, 7),
          new Added("long", 0L, -7L),
          new Added("double", 0.0, 0.05),
          new Added("char", '\0', 'x'),
          new Added("Boolean", null, false, true),
          new Added("Integer", null, 0, 10),
          new Added("Long", null, 0L),
          new Added("Double", null, 0.0, -0.0),
          new Added("Character", null, '\0'),
          new Added("java.math.BigDecimal", null, BigDecimal.ZERO, new BigDecimal("0.00")),
          new Added("String", null, "", "x"),
          new Added("byte[]", null, List.of(new byte[0])),
          new Added("List<String>", null, List.of(List.of(), List.of(""))),
          new Added("Set<String>", null, Set.of(), new TreeSet<>()),
          new Added("Map<String, Integer>", null, Map.of(), Map.of("key", 0)),
          new Added("Optional<Boolean>", Optional.empty(), Optional.of(false)),
          new Added("Optional<String>", Optional.empty(), Optional.of("")),
          new Added("OptionalInt", OptionalInt.empty(), OptionalInt.of(0)),
          new Added("CallDesign.Nothing", null, new Nothing()));

  /** Returns a release that adds one to four components; the number chooses the first one. */
  static CallDesign random(int number, Random random) {
    List<Added> inCall = new ArrayList<>();
    List<Added> inPart = new ArrayList<>();
    (random.nextBoolean() ? inCall : inPart).add(TYPES.get(number % TYPES.size()));
    for (int more = random.nextInt(4); more > 0; more--) {
      (random.nextBoolean() ? inCall : inPart).add(TYPES.get(random.nextInt(TYPES.size())));
    }
    return new CallDesign(number, inCall, inPart);
  }

  String source() {
    return format(
        "record Part%d(String text%s) {}\n"
            + "record Call%1$d(long id, String note, Integer kept, List<Part%1$d> parts%s)"
            + " implements Write<String>, Query<String> {}\n",
        number, components(inPart, "inner"), components(inCall, "outer"));
  }

  private static String components(List<Added> added, String prefix) {
    return IntStream.range(0, added.size())
        .mapToObj(i -> format(", %s %s%d", added.get(i).type(), prefix, i))
        .collect(joining());
  }

  /** Returns the paths of the added components. */
  List<String> paths() {
    List<String> paths = new ArrayList<>();
    IntStream.range(0, inCall.size()).forEach(i -> paths.add(".outer" + i));
    IntStream.range(0, inPart.size()).forEach(i -> paths.add(".parts[*].inner" + i));
    return paths;
  }

  Class<?> type(String name) {
    try {
      return Class.forName(getClass().getPackageName() + "." + name + number);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns a call in which the components of the first release are often 0 or empty too. */
  Object anyCall(Random random) {
    List<Object> parts = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      parts.add(create("Part", inPart, random, anyText(random)));
    }
    return create(
        "Call", inCall, random, random.nextLong(3), anyText(random), random.nextInt(2), parts);
  }

  private static String anyText(Random random) {
    return List.of("", "\\", "\"outer0\":\rfalse", "\u00e9").get(random.nextInt(4));
  }

  private Object create(String name, List<Added> added, Random random, Object... leading) {
    List<Object> values = new ArrayList<>(List.of(leading));
    added.forEach(each -> values.add(each.any(random)));
    try {
      return type(name).getDeclaredConstructors()[0].newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Describes what is set in a call of any release. */
  static String meaningOf(Object value) {
    if (value instanceof List<?> elements) {
      return elements.stream().map(CallDesign::meaningOf).toList().toString();
    } else if (value instanceof byte[] bytes) {
      return Arrays.toString(bytes);
    } else if (!value.getClass().isRecord()) {
      return value.toString();
    }
    List<String> set = new ArrayList<>();
    for (RecordComponent each : value.getClass().getRecordComponents()) {
      Object part = get(value, each.getName());
      Object unset = Array.get(Array.newInstance(each.getType(), 1), 0);
      if (!Arrays.asList(unset, Optional.empty(), OptionalInt.empty()).contains(part)) {
        set.add(each.getName() + " is " + meaningOf(part));
      }
    }
    return set.toString();
  }

  static boolean setsAnAddedComponent(Object call) {
    return meaningOf(call).matches("(?s).*(inner|outer)\\d is .*");
  }

  static Object get(Object record, String component) {
    try {
      return record.getClass().getMethod(component).invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
