package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.KeyForm;
import io.vertxraft.impl.rows.KeyKind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Maps the keys of one type to the parts of {@link KeyBytes}. */
public final class KeyType {
  /** Converts a class that is one part to and from its class in {@link KeyBytes}. */
  private record Part(String kind, UnaryOperator<Object> to, UnaryOperator<Object> from) {}

  private static final Map<Class<?>, Part> PARTS = new HashMap<>();

  static {
    UnaryOperator<Object> toLong = number -> ((Number) number).longValue();
    whole(Long.class, toLong, Long.class::cast);
    whole(Integer.class, toLong, part -> Math.toIntExact((Long) part));
    whole(Short.class, toLong, part -> BigInteger.valueOf((Long) part).shortValueExact());
    whole(Byte.class, toLong, part -> BigInteger.valueOf((Long) part).byteValueExact());
    for (Class<?> type :
        List.of(
            String.class,
            Boolean.class,
            BigDecimal.class,
            Double.class,
            Float.class,
            UUID.class,
            Duration.class,
            YearMonth.class,
            LocalDateTime.class,
            Instant.class,
            LocalDate.class)) {
      PARTS.put(type, new Part(type.getSimpleName(), type::cast, type::cast));
    }
    PARTS.put(
        BigInteger.class,
        new Part(
            "BigInteger as a decimal",
            number -> new BigDecimal((BigInteger) number),
            part -> ((BigDecimal) part).toBigIntegerExact()));
  }

  /** Not for keys, because the offset is lost. */
  private static final Part BY_INSTANT =
      new Part(
          "Instant", time -> ((OffsetDateTime) time).toInstant(), part -> withDate((Instant) part));

  /** Returns a time in UTC. The first and last 18 hours have a date only with another offset. */
  private static OffsetDateTime withDate(Instant time) {
    if (time.isAfter(LocalDateTime.MAX.toInstant(ZoneOffset.UTC))) {
      return time.atOffset(ZoneOffset.MIN);
    }
    return time.atOffset(
        time.isBefore(LocalDateTime.MIN.toInstant(ZoneOffset.UTC))
            ? ZoneOffset.MAX
            : ZoneOffset.UTC);
  }

  private static void whole(Class<?> type, UnaryOperator<Object> to, UnaryOperator<Object> from) {
    PARTS.put(type, new Part(type.getSimpleName(), to, from));
  }

  private final Class<?> type;

  /** Null for a record. */
  private final Part part;

  private final Components components;
  private final List<KeyType> children = new ArrayList<>();

  private KeyType(Class<?> type, Part part, Components components) {
    this.type = type;
    this.part = part;
    this.components = components;
  }

  /** Returns the key type of a class that is one part, or null. */
  private static KeyType simple(Class<?> declared) {
    Class<?> type = declared.isPrimitive() ? ClassUtil.wrapperType(declared) : declared;
    Part part = PARTS.get(type);
    if (type.isEnum()) {
      Scalar names = Scalar.ofEnum(type);
      part = new Part(names.kind(), names.format()::apply, name -> names.parse((String) name));
    }
    return part == null ? null : new KeyType(type, part, null);
  }

  /**
   * Resolves the type of a key.
   *
   * @param path names the place in an error
   * @throws IllegalArgumentException if it cannot be a key
   */
  public static KeyType of(JavaType type, String path) {
    return of(type, path, false, new ArrayList<>());
  }

  /** Like {@link #of}, for the component of an index. */
  public static KeyType ofIndexed(JavaType type, String path) {
    return of(type, path, true, new ArrayList<>());
  }

  private static KeyType of(
      JavaType type, String path, boolean isIndexed, List<JavaType> enclosing) {
    if (isIndexed && type.hasRawClass(OffsetDateTime.class)) {
      return new KeyType(OffsetDateTime.class, BY_INSTANT, null);
    }
    KeyType simple = simple(type.getRawClass());
    if (simple != null) {
      return simple;
    }
    Components components = enclosing.contains(type) ? null : Components.of(type);
    if (components == null) {
      throw new IllegalArgumentException(
          format(
              "%s is a %s, which cannot be a key: use a string, a number, a boolean, a UUID,"
                  + " Instant, Duration, LocalDate, LocalDateTime, YearMonth or enum, or a record"
                  + " of these",
              path, type.toCanonical()));
    }
    KeyType key = new KeyType(type.getRawClass(), null, components);
    enclosing.add(type);
    for (int i = 0; i < components.size(); i++) {
      key.children.add(
          of(components.type(i), path + "." + components.name(i), isIndexed, enclosing));
    }
    enclosing.remove(type);
    return key;
  }

  byte[] encode(Object key) {
    KeyBytes out = new KeyBytes();
    write(key, "the key", out::add);
    return out.toArray();
  }

  /** Returns the bytes with which all keys begin that have a prefix. */
  public byte[] prefix(Object[] leading) {
    KeyBytes out = new KeyBytes();
    if (type == String.class && leading.length == 1 && leading[0] instanceof String text) {
      return out.addTextPrefix(text).toArray();
    }
    if (leading.length > children.size()) {
      throw new IllegalArgumentException(
          format(
              "a key of type %s has no such prefix: pass the first components of a record, or the"
                  + " start of a string",
              type.getSimpleName()));
    }
    for (int i = 0; i < leading.length; i++) {
      children.get(i).writeGiven(leading[i], components.name(i), out::add);
    }
    return out.toArray();
  }

  /** Like {@link #prefix}, but one value may be the whole key, and is never the start of a text. */
  public byte[] wholeOrPrefix(Object[] leading) {
    if (leading.length != 1 || (part == null && !type.isInstance(leading[0]))) {
      return prefix(leading);
    }
    KeyBytes out = new KeyBytes();
    writeGiven(leading[0], "the key", out::add);
    return out.toArray();
  }

  /** Passes on the parts of an argument, in which a Kotlin value class is boxed. */
  public void writeGiven(Object value, String name, Consumer<Object> out) {
    write(type.isInstance(value) ? value : Components.unbox(value), name, out);
  }

  private void write(Object key, String name, Consumer<Object> out) {
    // An int in a prefix stands for a long.
    if (!type.isInstance(key) && !(key != null && isWhole(type) && isWhole(key.getClass()))) {
      throw new IllegalArgumentException(
          format(
              "%s is %s; expected a %s",
              name, key == null ? null : "a " + key.getClass().getName(), type.getSimpleName()));
    }
    if (part != null) {
      out.accept(part.to().apply(key));
    }
    for (int i = 0; i < children.size(); i++) {
      children.get(i).write(components.get(key, i), components.name(i), out);
    }
  }

  private static boolean isWhole(Class<?> type) {
    return type == Long.class || type == Integer.class || type == Short.class || type == Byte.class;
  }

  public Object decode(byte[] key) {
    return read(KeyBytes.parts(key).iterator());
  }

  /** Creates a value from its next parts. */
  public Object read(Iterator<Object> parts) {
    if (part != null) {
      return part.from().apply(parts.next());
    }
    Object[] values = new Object[children.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = children.get(i).read(parts);
    }
    return components.create(values);
  }

  /**
   * Adds the parts of a value in a {@linkplain TableIndexes#parse parsed} row, without creating it.
   *
   * @return false if one is null, or no value of this type could equal it
   */
  public boolean readStored(Object json, ValueType stored, List<Object> parts) {
    if (part != null) {
      Object value = storedPart(json, (Scalar) stored);
      return value != null && parts.add(value);
    }
    if (!(json instanceof Map<?, ?> properties)) {
      return false;
    }
    for (int i = 0; i < children.size(); i++) {
      String name = components.name(i);
      if (!children
          .get(i)
          .readStored(properties.get(name), ((RecordType) stored).typeOf(name), parts)) {
        return false;
      }
    }
    return true;
  }

  /** Another release may have further constants, or wider numbers. */
  private Object storedPart(Object json, Scalar stored) {
    if (!(json instanceof String token)) {
      return stored.absent() == null ? null : part.to().apply(stored.absent());
    } else if (type.isEnum()) {
      return token;
    }
    try {
      return isWhole(type) ? Long.valueOf(token) : part.to().apply(stored.parse(token));
    } catch (IllegalArgumentException ofAnotherType) {
      return null;
    }
  }

  public Class<?> rawClass() {
    return type;
  }

  public boolean hasText() {
    return type == String.class || children.stream().anyMatch(KeyType::hasText);
  }

  /** Returns the names of the components of a record; otherwise none. */
  public List<String> names() {
    return components == null ? List.of() : components.names();
  }

  public KeyType component(String name) {
    return children.get(names().indexOf(name));
  }

  public int partCount() {
    return part != null ? 1 : partNames().size();
  }

  public int partsBefore(String component) {
    return children.stream().limit(names().indexOf(component)).mapToInt(KeyType::partCount).sum();
  }

  /** Returns the name of each part of a record, such as {@code bin.sku}; otherwise none. */
  public List<String> partNames() {
    List<String> names = new ArrayList<>();
    for (int i = 0; i < children.size(); i++) {
      String name = components.name(i);
      if (children.get(i).part != null) {
        names.add(name);
      }
      children.get(i).partNames().forEach(inner -> names.add(name + "." + inner));
    }
    return names;
  }

  /** Returns the parts that an operator types for a value with this name, which may be empty. */
  public List<KeyForm.Part> formParts(String name) {
    if (part != null) {
      KeyKind kind = KeyKind.named(part.kind());
      List<String> constants = type.isEnum() ? Scalar.ofEnum(type).constants() : List.of();
      return List.of(new KeyForm.Part(name, kind, constants, false));
    }
    List<KeyForm.Part> parts = new ArrayList<>();
    for (int i = 0; i < children.size(); i++) {
      parts.addAll(
          children.get(i).formParts((name.isEmpty() ? "" : name + ".") + components.name(i)));
    }
    return parts;
  }

  /** Returns the {@link #partNames} that a kind lists. */
  public static List<String> partNamesIn(String kind) {
    return kind.startsWith("(") && kind.length() > 2
        ? List.of(kind.substring(1, kind.length() - 1).split(", ", -1))
        : List.of();
  }

  /** Returns the records within the key. */
  public Stream<Components> records() {
    return Stream.concat(
        Stream.ofNullable(components), children.stream().flatMap(KeyType::records));
  }

  /** Adds the kinds. That of a record lists its parts, because their order is part of the bytes. */
  public void describe(String path, Map<String, String> kinds) {
    kinds.put(path, part != null ? part.kind() : "(" + String.join(", ", partNames()) + ")");
    if (type.isEnum()) {
      Scalar.ofEnum(type).parts().forEach((name, each) -> kinds.put(path + name, each.kind()));
    }
    for (int i = 0; i < children.size(); i++) {
      children.get(i).describe(path + "." + components.name(i), kinds);
    }
  }
}
