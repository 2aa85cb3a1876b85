package io.vertxraft.console.impl.actions;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ActionCall;

/**
 * An action on one group that a host's console also offers for all groups at once. Its effect may
 * count rows, which time and writes keep changing, so a confirmation covers only its description.
 */
public interface ClusterAction extends ReportingAction {
  @Override
  default Future<Plan> plan(ActionCall call) {
    return effect(call).map(effect -> new Plan(effect, description(), call));
  }

  /** Describes the effect; a rejection refuses the action. */
  Future<String> effectOnAll(JsonObject parameters);

  /** Like {@link #report}. */
  Future<Report> reportOnAll(JsonObject parameters);
}
