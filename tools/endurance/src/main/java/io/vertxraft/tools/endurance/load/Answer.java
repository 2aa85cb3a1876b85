package io.vertxraft.tools.endurance.load;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/**
 * The outcome of a request.
 *
 * @param status the HTTP status; {@link #NOT_SENT} or {@link #SILENCE} if there was none
 * @param index the log index in the response; 0 if none
 * @param body the body
 */
public record Answer(int status, long index, Buffer body) {
  /** The connection could not be established. */
  public static final int NOT_SENT = 0;

  /** The connection broke, or the request timed out. */
  public static final int SILENCE = -1;

  /** No answer. */
  static Answer none(int status) {
    return new Answer(status, 0, Buffer.buffer());
  }

  /** Returns whether the request succeeded. */
  public boolean isDone() {
    return status == 200;
  }

  /** Whether the request has certainly changed nothing, and never will. */
  public boolean isRefused() {
    return status == NOT_SENT || "rejected".equals(json().getString("outcome"));
  }

  /** The body as JSON; empty if it is none. */
  public JsonObject json() {
    try {
      return new JsonObject(body);
    } catch (DecodeException | ClassCastException other) {
      return new JsonObject();
    }
  }

  @Override
  public String toString() {
    return switch (status) {
      case NOT_SENT -> "no connection";
      case SILENCE -> "no answer";
      default -> String.format(Locale.ROOT, "%d %s", status, json().getString("error", ""));
    };
  }
}
