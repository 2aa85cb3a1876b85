package io.vertxraft.impl.host;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * Keeps a few kilobytes of a console in its host's directory. The library's host implements it, and
 * fails the calls unless it runs.
 */
public interface HostNotes {
  /** Returns a note, which is empty if it was never written. */
  Future<JsonObject> readNote(String name);

  /** Replaces a note durably. */
  Future<Void> writeNote(String name, JsonObject content);
}
