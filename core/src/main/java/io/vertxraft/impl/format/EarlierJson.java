package io.vertxraft.impl.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.Redaction;

/** The JSON mapping of earlier releases, which knew only objects. */
public final class EarlierJson {
  private EarlierJson() {}

  public static Buffer encode(Object value) {
    try {
      return JsonObject.mapFrom(value).toBuffer();
    } catch (RuntimeException e) {
      throw Redaction.of(e, value == null ? Object.class : value.getClass());
    }
  }

  public static <T> T decode(Buffer bytes, Class<T> type) {
    try {
      return bytes.toJsonObject().mapTo(type);
    } catch (RuntimeException e) {
      throw Redaction.of(e, type);
    }
  }

  /**
   * Encodes a reply that today's mapping refuses, provided that its JSON text arrives unchanged.
   * Earlier releases have sent it, and refusing a reply cannot undo its command.
   */
  public static Buffer encodeRefused(Object reply, IllegalArgumentException refusal) {
    try {
      Buffer bytes = encode(reply);
      if (bytes.toJsonObject().toBuffer().equals(bytes)) {
        return bytes;
      }
    } catch (RuntimeException e) {
      refusal.addSuppressed(Redaction.of(e, JsonObject.class));
    }
    throw refusal;
  }
}
