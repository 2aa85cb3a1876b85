package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.types.OptionalNumber;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the JSON of a managed model's writes, queries, replies and events, which may hold
 * whatever its rows hold. Thread-safe.
 *
 * <p>A type that the model's plain format reads keeps that format, because logs and timers hold its
 * JSON. The extended format differs only in the classes that the plain one refuses, so a write that
 * gains such a component keeps the JSON of its others.
 */
public final class ManagedFormats {
  private final JsonFormat plain;
  private final Map<Class<?>, Codec<Object>> codecs;
  private final StringKeys keys;
  private JsonFormat extended;

  /** Creates the formats of a model with the codecs that it has so far. */
  public ManagedFormats(JsonFormat plain, Map<Class<?>, Codec<Object>> codecs) {
    this.plain = plain;
    this.codecs = Map.copyOf(codecs);
    this.keys = new StringKeys(plain.mapper(true));
  }

  /**
   * Returns the format of a type.
   *
   * @param what names the type's use in an error
   * @throws IllegalArgumentException if the type cannot be read back
   */
  public JsonFormat of(JavaType type, boolean isInput, String what) {
    String name = type.getRawClass().getSimpleName();
    TypeCheck check = new TypeCheck(plain.mapper(isInput));
    if (check.problem(type, name) == null && check.seen().stream().noneMatch(keys::areIn)) {
      return plain;
    }
    String problem = new TypeCheck(extended().mapper(isInput)).problem(type, name);
    if (problem != null) {
      throw new IllegalArgumentException(
          format(
              "%s cannot be read back from JSON: %s; or first call codec(type, codec) for a class"
                  + " on that path",
              what, problem));
    }
    return extended();
  }

  private synchronized JsonFormat extended() {
    if (extended == null) {
      Map<Class<?>, Codec<Object>> nested = new HashMap<>(codecs);
      nested.keySet().removeIf(type -> !isRefused(type) || plain.typeOf(type).isContainerType());
      List<SimpleModule> modules = new ArrayList<>();
      for (OptionalNumber each : OptionalNumber.values()) {
        if (isRefused(each.type())) {
          modules.add(Converted.optional(each));
        }
      }
      modules.add(new SimpleModule("vertx-raft-string-keys").setSerializerModifier(keys));
      modules.add(
          new SimpleModule("vertx-raft-constructors").setDeserializerModifier(new Constructors()));
      // The last module takes precedence. Among the supertypes of a class, the first name does.
      nested.entrySet().stream()
          .sorted((one, other) -> other.getKey().getName().compareTo(one.getKey().getName()))
          .forEach(each -> modules.add(Converted.codec(each.getKey(), each.getValue())));
      extended = plain.with(modules);
    }
    return extended;
  }

  private boolean isRefused(Class<?> type) {
    return new TypeCheck(plain.mapper(true)).problem(plain.typeOf(type), "") != null;
  }
}
