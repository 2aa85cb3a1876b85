package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonObject;
import java.util.function.Function;

/**
 * A kind of call between hosts.
 *
 * @param kind the name on the wire
 * @param <Q> the request
 * @param <R> the reply
 */
public record HostCall<Q, R>(String kind, Codec<Q> request, Codec<R> reply) {
  /** Converts a message to and from JSON. An absent body is decoded like an empty one. */
  public record Codec<T>(Function<T, JsonObject> encoder, Function<JsonObject, T> decoder) {
    /** A request without fields, which is passed as null. */
    static final Codec<Void> EMPTY = new Codec<>(none -> new JsonObject(), json -> null);

    /** A reply that only reports success. */
    static final Codec<Void> DONE = new Codec<>(none -> null, json -> null);

    public JsonObject encode(T message) {
      return encoder.apply(message);
    }

    public T decode(JsonObject json) {
      return decoder.apply(json == null ? new JsonObject() : json);
    }
  }
}
