package io.vertxraft.runtime.host.link;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import java.util.Arrays;
import java.util.Optional;

/** Carries the failure of a request between hosts, with its type and reason. */
final class HostErrors {
  private HostErrors() {}

  static JsonObject toJson(Throwable cause) {
    JsonObject json = new JsonObject().put("message", String.valueOf(cause.getMessage()));
    if (cause instanceof RaftException failure) {
      json.put("reason", failure.reasonName()).put("leaderId", failure.leaderId());
    }
    if (cause instanceof Rejected) {
      return json.put("type", "rejected");
    }
    if (cause instanceof IllegalArgumentException) {
      return json.put("type", "argument");
    }
    return json.put("type", cause instanceof IllegalStateException ? "state" : "unknown");
  }

  /** Reads a failure; one of an unknown type or reason has an unknown outcome. */
  static RuntimeException fromJson(JsonObject json) {
    String message = json.getString("message");
    String leaderId = json.getString("leaderId");
    String type = json.getString("type", "unknown");
    if (type.equals("argument")) {
      return new IllegalArgumentException(message);
    }
    if (type.equals("state")) {
      return new IllegalStateException(message);
    }
    Optional<Rejected.Reason> rejected = reason(Rejected.Reason.values(), json);
    if (type.equals("rejected") && rejected.isPresent()) {
      return new Rejected(rejected.get(), message, leaderId);
    }
    return new Unknown(
        reason(Unknown.Reason.values(), json).orElse(Unknown.Reason.FORWARD_LOST),
        message,
        leaderId);
  }

  private static <E extends Enum<E>> Optional<E> reason(E[] reasons, JsonObject json) {
    return Arrays.stream(reasons).filter(r -> r.name().equals(json.getString("reason"))).findAny();
  }
}
