package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.format.EarlierJson;
import io.vertxraft.impl.json.JsonMapping;
import java.io.IOException;
import java.lang.reflect.Type;

/** The codec of {@link Codec#json(Class)} and {@link JacksonCodecs}. */
final class JsonCodec<T> implements Codec<T> {
  private final JsonMapping<T> mapping;

  /** The mapping that earlier releases used; null if they could not create this codec. */
  private final Codec<T> earlier;

  JsonCodec(JsonMapping<T> mapping) {
    this(mapping, null);
  }

  private JsonCodec(JsonMapping<T> mapping, Codec<T> earlier) {
    this.mapping = mapping;
    this.earlier = earlier;
  }

  /** Returns a codec that maps the values of a class as Vert.x does. */
  static <T> Codec<T> ofClass(Class<T> type) {
    Codec<T> earlier = Codec.of(EarlierJson::encode, bytes -> EarlierJson.decode(bytes, type));
    return usesVertxMapper(type) ? new JsonCodec<>(JsonMapping.ofVertx(type), earlier) : earlier;
  }

  /** Returns a codec that maps the values of a generic type as Vert.x does. */
  static <T> Codec<T> ofGeneric(Type type) {
    if (!usesVertxMapper(type)) {
      throw new IllegalStateException(
          format(
              "%s needs a mapper, because the application has replaced the JSON codec of"
                  + " Vert.x: use JacksonCodecs.of(mapper, type)",
              type.getTypeName()));
    }
    return new JsonCodec<>(JsonMapping.ofVertx(type));
  }

  /** Compares names, because the class of Vert.x's codec cannot be loaded without Databind. */
  private static boolean usesVertxMapper(Type type) {
    requireObjectMapping(type);
    return Json.CODEC.getClass().getName().equals("io.vertx.core.json.jackson.DatabindCodec");
  }

  private static void requireObjectMapping(Type type) {
    try {
      JsonObject.mapFrom(new JsonObject()).mapTo(Object.class);
    } catch (DecodeException | IllegalArgumentException | LinkageError e) {
      throw new IllegalStateException(
          format(
              "Codec.json(%s) needs Jackson Databind, which is not on the class path (%s): add"
                  + " com.fasterxml.jackson.core:jackson-databind, or use"
                  + " Codec.of(value -> value.toJson().toBuffer(), bytes -> new X(bytes.toJsonObject()))",
              type instanceof Class<?> named ? named.getSimpleName() : type.getTypeName(),
              e.getMessage()),
          e);
    }
  }

  /**
   * Returns the codec to use for commands and queries. JSON can carry null, but a null command
   * would throw in the state machine and so stop every member.
   */
  static <C> Codec<C> forCommands(Codec<C> codec) {
    return codec instanceof JsonCodec
        ? Codec.of(command -> codec.encode(notNull(command)), bytes -> notNull(codec.decode(bytes)))
        : codec;
  }

  /** Returns the codec as earlier releases had it, which decided whether they skipped a command. */
  static <C> Codec<C> ofEarlierReleases(Codec<C> codec) {
    return codec instanceof JsonCodec<C> json && json.earlier != null
        ? json.earlier
        : forCommands(codec);
  }

  /** Returns the codec to use for replies. */
  static <R> Codec<R> forReplies(Codec<R> codec) {
    return codec instanceof JsonCodec<R> json && json.earlier != null
        ? Codec.of(json::encodeReply, json::decode)
        : codec;
  }

  private Buffer encodeReply(T reply) throws Exception {
    try {
      return encode(reply);
    } catch (IllegalArgumentException inexact) {
      return EarlierJson.encodeRefused(reply, inexact);
    }
  }

  private static <C> C notNull(C command) {
    if (command == null) {
      throw new IllegalArgumentException("a JSON command or query must not be null");
    }
    return command;
  }

  @Override
  public Buffer encode(T value) throws IOException {
    return mapping.encode(value);
  }

  @Override
  public T decode(Buffer bytes) throws IOException {
    return mapping.decode(bytes);
  }
}
