package io.vertxraft.console.impl.actions;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ConsoleAction;

/** An action on one group that a host's console also offers for all groups at once. */
public interface ClusterAction extends ConsoleAction {
  /** Describes the effect; a rejection refuses the action. */
  Future<String> effectOnAll(JsonObject parameters);

  /** Like {@link #run}. */
  Future<String> runOnAll(JsonObject parameters);
}
