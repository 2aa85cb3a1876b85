package io.vertxraft.examples.guide;

import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.StateUpdate;

class SettingsCache {
  private JsonObject settings = new JsonObject();

  String get(String key) {
    return settings.getString(key);
  }

  /** Consumes the feed of a node or client. */
  void follow(ReadStream<StateUpdate> updates) {
    updates.handler(this::changed);
  }

  private void changed(StateUpdate update) {
    if (update.isState()) { // initially, and after missed changes
      settings = update.state().toJsonObject().getJsonObject("settings");
    } else {
      JsonObject change = update.command().payload().toJsonObject();
      settings.put(String.valueOf(change.getString("key")), change.getString("value"));
    }
  }
}
