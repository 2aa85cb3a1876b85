package io.vertxraft.app.impl.index;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertxraft.app.impl.types.CollectionTypes.OptionalNumberType;
import io.vertxraft.app.impl.types.CollectionTypes.OptionalType;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.KeyType;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.Scalar;
import io.vertxraft.app.impl.types.SealedType;
import io.vertxraft.app.impl.types.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One component by which an index orders rows. It reads the stored JSON, so it runs no code of the
 * application, and accepts the constants and subtypes of other releases. Immutable once created.
 */
public final class IndexColumn {
  private static final String KEY = "key";
  private static final String VALUE = "value";

  private final String subject;
  private final ColumnReader reader;
  private final boolean isOfKey;

  /** The steps from a row's value to the component, or the name of a part of the key. */
  private final List<String> steps;

  /** The only property of a row that it reads; null if that is the key or the whole value. */
  private String property;

  private KeyType type;
  private boolean isMultiValued;

  /**
   * Resolves a name of {@code Index.by}.
   *
   * @param index names the index in an error
   * @throws IllegalArgumentException if it does not exist, or its type cannot be a key
   */
  IndexColumn(String index, String name, Container map, JavaType valueType) {
    this.subject = format("the component '%s' of the index %s", name, index);
    List<String> path = List.of(name.split("\\.", -1));
    List<String> rest = path.subList(1, path.size());
    Set<String> names = namesIn(map.valueType());
    boolean isComponent = names.contains(path.get(0));
    this.isOfKey = !isComponent && path.get(0).equals(KEY);
    this.steps = isComponent || isOfKey ? path : rest;
    if (isComponent) {
      this.property = map.valueType().writtenAs() instanceof RecordType ? path.get(0) : null;
      this.reader = reader(valueType, map.valueType(), path);
    } else if (isOfKey) {
      this.reader = keyReader(map.keyType(), rest);
    } else if (path.get(0).equals(VALUE)) {
      this.reader = reader(valueType, map.valueType(), rest);
    } else {
      List<String> valid = new ArrayList<>(names.isEmpty() ? Set.of(VALUE) : names);
      valid.add(KEY);
      map.keyParts().forEach(part -> valid.add(KEY + "." + part));
      throw missing(valid);
    }
  }

  private IllegalArgumentException missing(Iterable<String> valid) {
    String names = String.join(", ", valid);
    return new IllegalArgumentException(
        format(
            "%s does not exist: %s",
            subject, names.isEmpty() ? "name a component of a record" : "use one of " + names));
  }

  /** Returns the components of a record, or of the records that another type stands for. */
  private static Set<String> namesIn(ValueType stored) {
    Set<String> names = new TreeSet<>();
    if (stored.writtenAs() instanceof RecordType record) {
      names.addAll(record.names());
    } else if (stored.writtenAs() instanceof SealedType sealed) {
      sealed.subtypes().values().stream()
          .filter(RecordType.class::isInstance)
          .forEach(subtype -> names.addAll(namesIn(subtype)));
    } else if (isCollection(stored)) {
      names.addAll(namesIn(stored.parts().get("[*]")));
    }
    return names;
  }

  private static boolean isCollection(ValueType stored) {
    return stored.parts().keySet().equals(Set.of("[*]"));
  }

  private ColumnReader keyReader(KeyType key, List<String> path) {
    type = key;
    int offset = 0;
    for (String name : path) {
      if (!type.names().contains(name)) {
        throw missing(key.partNames().stream().map(part -> KEY + "." + part).toList());
      }
      offset += type.partsBefore(name);
      type = type.component(name);
    }
    return new ColumnReader.KeyParts(offset, offset + type.partCount());
  }

  private ColumnReader reader(JavaType declared, ValueType stored, List<String> path) {
    if (stored instanceof OptionalType optional) {
      return reader(declared.containedTypeOrUnknown(0), optional.content(), path);
    } else if (stored instanceof OptionalNumberType number) {
      JavaType content = TypeFactory.defaultInstance().constructType(number.form().content());
      return reader(content, number.content(), path);
    } else if (isCollection(stored)) {
      isMultiValued = true;
      return new ColumnReader.Elements(
          reader(declared.containedTypeOrUnknown(0), stored.parts().get("[*]"), path));
    } else if (path.isEmpty()) {
      return valueReader(declared, stored);
    } else if (!namesIn(stored).contains(path.get(0))) {
      throw missing(namesIn(stored));
    } else if (stored instanceof RecordType record) {
      String name = path.get(0);
      List<String> rest = path.subList(1, path.size());
      return new ColumnReader.Property(
          name, reader(record.declaredType(name), record.typeOf(name), rest));
    }
    return subtypeReader(declared, ((SealedType) stored).subtypes(), path);
  }

  private ColumnReader subtypeReader(
      JavaType declared, Map<String, ValueType> subtypes, List<String> path) {
    Map<String, ColumnReader> readers = new HashMap<>();
    ColumnReader any = null;
    for (Map.Entry<String, ValueType> subtype : subtypes.entrySet()) {
      if (subtype.getValue() instanceof RecordType record && record.names().contains(path.get(0))) {
        any = reader(declared, record, path);
        readers.put(subtype.getKey(), any);
      } else {
        readers.put(subtype.getKey(), null);
      }
    }
    return new ColumnReader.Subtypes(readers, any);
  }

  private ColumnReader valueReader(JavaType declared, ValueType stored) {
    KeyType key = KeyType.ofIndexed(declared, subject);
    if (hasCodec(stored)) {
      throw new IllegalArgumentException(
          format("%s is stored by a codec: index a component without one", subject));
    } else if (type != null && type.rawClass() != key.rawClass()) {
      throw new IllegalArgumentException(
          format("%s has different types in the subtypes: give it the same type in all", subject));
    }
    type = key;
    return new ColumnReader.Leaf(key, stored);
  }

  private static boolean hasCodec(ValueType stored) {
    return stored.kind().equals(Scalar.CODEC)
        || stored.parts().values().stream().anyMatch(IndexColumn::hasCodec);
  }

  /** Returns a row's values: none for null, and several only if {@link #isMultiValued}. */
  public List<IndexValues.Value> valuesOf(byte[] key, Object json) {
    List<IndexValues.Value> values = new ArrayList<>(1);
    reader.read(isOfKey ? key : json, values);
    return values;
  }

  /** Returns its name in full, such as {@code value.seat.hall}, however it was declared. */
  String fullName() {
    return Stream.concat(Stream.of(isOfKey ? KEY : VALUE), steps.stream()).collect(joining("."));
  }

  /** Names each component that it reads, such as {@code seat.hall} and {@code seat.number}. */
  public Stream<String> components() {
    String own = String.join(".", steps);
    return type.names().isEmpty()
        ? Stream.of(own)
        : type.partNames().stream().map(part -> own.isEmpty() ? part : own + "." + part);
  }

  public KeyType type() {
    return type;
  }

  ColumnReader reader() {
    return reader;
  }

  boolean isMultiValued() {
    return isMultiValued;
  }

  boolean isOfKey() {
    return isOfKey;
  }

  String property() {
    return property;
  }
}
