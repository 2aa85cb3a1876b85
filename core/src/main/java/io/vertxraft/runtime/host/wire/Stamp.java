package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonObject;
import io.vertxraft.runtime.host.model.Roster;

/**
 * Names the sender's registry in a request, so that no node stores a replica without knowing of it.
 *
 * @param isRestored whether a sender without a registry has its replicas from a backup
 */
public record Stamp(Roster roster, boolean isRestored) {
  static Stamp readFrom(JsonObject message) {
    return new Stamp(
        Roster.fromJson(message.getJsonObject("roster")), message.getBoolean("restored", false));
  }

  JsonObject addTo(JsonObject message) {
    if (roster.exists()) {
      return message.put("roster", roster.toJson());
    }
    return isRestored ? message.put("restored", true) : message;
  }
}
