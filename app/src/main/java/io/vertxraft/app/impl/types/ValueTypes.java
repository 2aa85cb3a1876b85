package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.types.CollectionTypes.EnumSetType;
import io.vertxraft.app.impl.types.CollectionTypes.ListType;
import io.vertxraft.app.impl.types.CollectionTypes.MapType;
import io.vertxraft.app.impl.types.CollectionTypes.OptionalNumberType;
import io.vertxraft.app.impl.types.CollectionTypes.OptionalType;
import io.vertxraft.app.impl.types.CollectionTypes.QueueType;
import io.vertxraft.app.impl.types.CollectionTypes.SetType;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the encoding of each type. This is the complete list of what a value may contain. */
public final class ValueTypes {
  private final Map<Class<?>, Codec<Object>> codecs;

  /** Has a record or a sealed type before its parts are resolved, which may refer to it. */
  private final Map<JavaType, ValueType> known = new HashMap<>();

  /** Null unless records may have unknown components; see {@link Schema#evolving}. */
  private final Map<Class<?>, Set<String>> discarded;

  public ValueTypes(Map<Class<?>, Codec<Object>> codecs) {
    this(codecs, null);
  }

  public ValueTypes(Map<Class<?>, Codec<Object>> codecs, Map<Class<?>, Set<String>> discarded) {
    this.codecs = codecs;
    this.discarded = discarded;
  }

  /**
   * Resolves a type.
   *
   * @param path names the place in an error
   * @throws IllegalArgumentException if it cannot be stored
   */
  public ValueType of(JavaType type, String path) {
    Class<?> raw = type.getRawClass();
    JavaType first = type.containedTypeOrUnknown(0);
    if (known.containsKey(type)) {
      return known.get(type);
    } else if (codecs.containsKey(raw)) {
      return Scalar.ofCodec(raw, codecs.get(raw));
    } else if (Scalar.of(raw) != null) {
      return Scalar.of(raw);
    } else if (raw == Optional.class && !isOptional(first.getRawClass())) {
      return new OptionalType(of(first, path));
    } else if (OptionalNumber.of(raw) != null) {
      OptionalNumber form = OptionalNumber.of(raw);
      return new OptionalNumberType(form, Scalar.of(form.content()));
    } else if (raw == JsonObject.class || raw == JsonArray.class) {
      return new JsonTreeType(raw);
    } else if (raw == Deque.class || raw == Queue.class) {
      return new QueueType(new ListType(of(first, path + "[*]")));
    } else if (raw == EnumSet.class && first.getRawClass().isEnum()) {
      return new EnumSetType(first.getRawClass(), new SetType(of(first, path + "[*]")));
    } else if (raw == List.class) {
      return new ListType(of(first, path + "[*]"));
    } else if (raw == Set.class) {
      return new SetType(of(first, path + "[*]"));
    } else if (raw == Map.class) {
      return new MapType(
          of(first, path + "[key]"), of(type.containedTypeOrUnknown(1), path + "[*]"));
    } else if (isSealed(type)) {
      SealedType sealed = new SealedType(raw);
      known.put(type, sealed);
      addSubtypes(sealed, type, path);
      return sealed;
    }
    return ofRecord(type, path);
  }

  /** Returns the records that have been resolved. */
  public Stream<RecordType> records() {
    return known.values().stream().filter(RecordType.class::isInstance).map(RecordType.class::cast);
  }

  /** Returns whether a type has an empty value that is written as null. */
  private boolean isOptional(Class<?> type) {
    return type == Optional.class || (OptionalNumber.of(type) != null && !codecs.containsKey(type));
  }

  private boolean isSealed(JavaType type) {
    // Which classes of the JDK are sealed depends on its version.
    return type.isAbstract()
        && !ImmutableClass.isOfJdk(type.getRawClass())
        && type.getRawClass().isSealed()
        && !type.isEnumType()
        && !codecs.containsKey(type.getRawClass());
  }

  private void addSubtypes(SealedType sealed, JavaType parent, String path) {
    for (Class<?> permitted : parent.getRawClass().getPermittedSubclasses()) {
      JavaType subtype =
          permitted.getTypeParameters().length == 0
              ? TypeFactory.defaultInstance().constructType(permitted)
              : TypeFactory.defaultInstance().constructSpecializedType(parent, permitted);
      if (isSealed(subtype)) {
        addSubtypes(sealed, subtype, path);
      } else {
        sealed.add(permitted, of(subtype, path + "(" + permitted.getSimpleName() + ")"));
      }
    }
  }

  private ValueType ofRecord(JavaType type, String path) {
    Components components = Components.of(type);
    if (components == null) {
      throw new IllegalArgumentException(
          format("%s is a %s, which cannot be stored: %s", path, type.toCanonical(), remedy(type)));
    }
    RecordType record =
        new RecordType(
            components,
            discarded == null ? null : discarded.getOrDefault(type.getRawClass(), Set.of()));
    known.put(type, record);
    record.resolve(i -> of(components.type(i), path + "." + components.name(i)));
    return record;
  }

  private static String remedy(JavaType type) {
    if (type.isArrayType()
        || type.isTypeOrSubTypeOf(Collection.class)
        || type.isTypeOrSubTypeOf(Map.class)) {
      return "declare it as a List, a Set, a Map or a Deque";
    } else if (type.hasRawClass(ZonedDateTime.class)) {
      return "its offset depends on the JDK's time zone data, so store an OffsetDateTime, or an"
          + " Instant and a ZoneId";
    } else if (type.isJavaLangObject() || type.hasRawClass(Optional.class)) {
      return "declare the type of the value";
    }
    return format(
        "use a record, a class whose constructor takes exactly its final fields, or a sealed"
            + " interface of these, or call codec(%s.class, codec) before the model's first write"
            + " or query",
        type.getRawClass().getSimpleName());
  }
}
