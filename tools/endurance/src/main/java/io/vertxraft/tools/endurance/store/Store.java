package io.vertxraft.tools.endurance.store;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** A replicated map with compare-and-set. */
interface Store {
  /**
   * A value.
   *
   * @param index counts the writes of its key, from 1
   * @param value Base64 text
   */
  record Item(long index, String value) {}

  /** Yields null if the key is absent. */
  Future<Item> get(String key);

  /** Stores an item if it is the successor of the key's current one, and returns whether it did. */
  Future<Boolean> put(String key, Item item);

  /** Counts the timers and events so far, and the wrong ones. Needs a {@link ManagedModel}. */
  default Future<JsonObject> audit() {
    return Future.failedFuture("this store has no timers or events");
  }

  /** Stops the member gracefully. */
  Future<Void> close();
}
