package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.compat.CallMarks;
import io.vertxraft.app.impl.managed.CallerClasses;
import io.vertxraft.app.impl.managed.Components;
import io.vertxraft.app.impl.managed.StoredClass;
import io.vertxraft.impl.json.Redaction;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The JSON of one type of a transactional model; see {@link StoredFormats}. Thread-safe. */
public final class StoredJson {
  private final StoredFormats formats;
  private final JavaType type;
  private final String what;
  private final JsonFormat ordinary;
  private final JsonFormat format;
  private final boolean holdsStored;

  /** Names the components that the ordinary format ignores; empty if there are none. */
  private final String ignored;

  /** Null until it is needed. */
  private volatile Codec<Object> ordinaryCodec;

  StoredJson(
      StoredFormats formats,
      JavaType type,
      String what,
      JsonFormat ordinary,
      JsonFormat format,
      List<JavaType> stored) {
    this.formats = formats;
    this.type = type;
    this.what = what;
    this.ordinary = ordinary;
    this.format = format;
    this.holdsStored = !stored.isEmpty();
    this.ignored =
        stored.stream()
            .map(JavaType::getRawClass)
            .flatMap(
                owner ->
                    formats.ignored(ordinary, owner).stream()
                        .map(name -> owner.getSimpleName() + "." + name))
            .sorted()
            .collect(Collectors.joining(", "));
  }

  /** Returns the format that encodes and decodes the type. */
  public JsonFormat format() {
    return format;
  }

  /** Returns whether the type can hold a record of a stored class. */
  public boolean holdsStored() {
    return holdsStored;
  }

  /** Returns the codec of a write or query, given that of the {@link #format}. */
  public Codec<Object> marking(Codec<Object> codec) {
    return holdsStored
        ? Codec.of(value -> codec.encode(value).appendByte(CallMarks.ALL_WRITTEN), codec::decode)
        : codec;
  }

  /**
   * Names the ignored components of a write or query if the ordinary format would decode it as
   * another value; otherwise returns null.
   *
   * @param codec has encoded it
   */
  public String lostInOrdinaryFormat(Codec<Object> codec, Buffer json) {
    if (ignored.isEmpty()) {
      return null;
    }
    if (ordinaryCodec == null) {
      ordinaryCodec = ordinary.inputCodec(type, what);
    }
    try {
      return codec.encode(ordinaryCodec.decode(json)).equals(json) ? null : ignored;
    } catch (Exception refused) {
      return ignored;
    }
  }

  /** Returns how the classes that have encoded a write differ from those that have decoded it. */
  public CallerClasses callerOf(Buffer json, Object write) {
    Differences found = new Differences(json.getByte(json.length() - 1) == CallMarks.ALL_WRITTEN);
    try {
      formats.readerOf(format).read(type, json.getBytes(), found);
    } catch (IOException e) {
      throw new IllegalArgumentException(Redaction.of(e, type.getRawClass()));
    }
    if (!found.missing.isEmpty()) {
      // A constructor's default may differ between two decodings.
      format.forEachObject(write, found::addMissing);
    }
    return found.caller;
  }

  private final class Differences implements CallerReader.Listener {
    final CallerClasses caller = new CallerClasses();
    final Map<Class<?>, Set<String>> missing = new HashMap<>();
    private final Map<Class<?>, Set<String>> ignoredByCaller = new HashMap<>();
    private final JsonFormat ofCaller;

    Differences(boolean areAllWritten) {
      this.ofCaller = areAllWritten ? format : ordinary;
    }

    /** A property that the caller's mapper would omit for its value is no sign of another class. */
    @Override
    public void absent(Object record, Map<String, String> components) {
      StoredClass stored = formats.stored(record.getClass());
      if (stored == null) {
        return;
      }
      components.values().retainAll(stored.components().names());
      components.values().removeAll(missing.getOrDefault(record.getClass(), Set.of()));
      if (components.isEmpty()) {
        return;
      }
      JsonNode expected = ofCaller.mapper(true).valueToTree(record);
      components.forEach(
          (property, component) -> {
            if (expected.has(property) || neverWritten(record).contains(component)) {
              missing.computeIfAbsent(record.getClass(), key -> new HashSet<>()).add(component);
            }
          });
    }

    @Override
    public void further(Class<?> owner, String property) {
      StoredClass stored = formats.stored(owner);
      if (stored == null || !stored.discards(property)) {
        caller.addFurther(owner, property);
      }
    }

    private Set<String> neverWritten(Object record) {
      return ignoredByCaller.computeIfAbsent(
          record.getClass(), type -> formats.ignored(ofCaller, type));
    }

    void addMissing(Object record) {
      for (String name : missing.getOrDefault(record.getClass(), Set.of())) {
        Components components = formats.stored(record.getClass()).components();
        Object value = components.get(record, components.names().indexOf(name));
        boolean isInClass = !neverWritten(record).contains(name);
        caller.addMissing(record, name, value, isInClass);
      }
    }
  }
}
