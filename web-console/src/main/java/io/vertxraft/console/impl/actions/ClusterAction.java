package io.vertxraft.console.impl.actions;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** An action on one group that a host's console also offers for all groups at once. */
public interface ClusterAction extends ReportingAction {
  /** Describes the effect; a rejection refuses the action. */
  Future<String> effectOnAll(JsonObject parameters);

  /** Like {@link #report}. */
  Future<Report> reportOnAll(JsonObject parameters);
}
