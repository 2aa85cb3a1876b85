package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.types.StoredClass;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses the JSON of a transactional model's writes, queries, replies and events, in which every
 * component of a stored class is written and read. Thread-safe.
 *
 * <p>Most types have such JSON anyway. They keep the <em>ordinary</em> format, which obeys the
 * application's annotations and mapper, and which a managed model uses for all types.
 */
public final class StoredFormats {
  private final JsonFormat plain;
  private final Map<Class<?>, Codec<Object>> codecs;
  private final Map<Class<?>, StoredClass> classes;
  private final Map<JsonFormat, CallerReader> readers = new ConcurrentHashMap<>();
  private ManagedFormats complete;

  /** Creates the formats of a model with the codecs that it has so far. */
  public StoredFormats(
      JsonFormat plain, Map<Class<?>, Codec<Object>> codecs, Map<Class<?>, StoredClass> classes) {
    this.plain = plain;
    this.codecs = Map.copyOf(codecs);
    this.classes = classes;
  }

  /**
   * Returns the JSON of a type.
   *
   * @param what names the type's use in an error
   * @throws IllegalArgumentException if the type cannot be read back
   */
  public StoredJson of(JsonFormat ordinary, JavaType type, boolean isInput, String what) {
    List<JavaType> stored = within(ordinary, type);
    if (stored.stream().allMatch(each -> isIn(ordinary, each))) {
      return new StoredJson(this, type, what, ordinary, ordinary, stored);
    }
    JsonFormat format = complete().of(type, isInput, what);
    return new StoredJson(this, type, what, ordinary, format, within(format, type));
  }

  private synchronized ManagedFormats complete() {
    if (complete == null) {
      complete = new ManagedFormats(plain.withStored(classes), codecs);
    }
    return complete;
  }

  /** Returns the stored classes that the JSON of a type can hold. */
  private List<JavaType> within(JsonFormat format, JavaType type) {
    TypeCheck check = new TypeCheck(format.mapper(true));
    check.problem(type, "");
    return check.seen().stream().filter(each -> classes.containsKey(each.getRawClass())).toList();
  }

  /** Returns whether a format always writes and reads exactly the components of a class. */
  private boolean isIn(JsonFormat format, JavaType type) {
    StoredClass stored = classes.get(type.getRawClass());
    if (!stored.discarded().isEmpty() || !ignored(format, type.getRawClass()).isEmpty()) {
      return false;
    }
    List<Object> written = new ArrayList<>();
    try {
      if (!(format.mapper(true).getSerializerProviderInstance().findValueSerializer(type)
          instanceof BeanSerializerBase bean)) {
        return true;
      }
      bean.properties().forEachRemaining(written::add);
    } catch (JsonMappingException reportedWhenWritten) {
      return true;
    }
    return written.size() >= stored.components().size()
        && written.stream()
            .noneMatch(each -> each instanceof BeanPropertyWriter one && one.willSuppressNulls());
  }

  /** Returns the components of a stored class that a format ignores. */
  Set<String> ignored(JsonFormat format, Class<?> type) {
    Set<String> names = new TreeSet<>(classes.get(type).components().names());
    format.fieldsOf(type).stream().map(Field::getName).forEach(names::remove);
    return names;
  }

  /** Returns a stored class, or null for any other. */
  StoredClass stored(Class<?> type) {
    return classes.get(type);
  }

  CallerReader readerOf(JsonFormat format) {
    return readers.computeIfAbsent(format, key -> new CallerReader(format.mapper(true), classes));
  }
}
