package io.vertxraft.runtime.host.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.runtime.host.model.Registration.Phase;
import java.util.List;

/**
 * What the registry holds under a group id after an operation.
 *
 * @param groups the groups that occupy the id; more than one only if they were created without this
 *     registry
 * @param phase the phase of the identity that the operation has named, or null if it is unknown
 * @param wasUsed whether any group has had the id
 * @param reservedFor the identity of the creation in progress, or 0
 * @param ticket what that creation must present to be committed
 * @param isComplete whether the registry knows all groups, so that a missing one does not exist
 */
public record IdStatus(
    List<Registration> groups,
    Phase phase,
    boolean wasUsed,
    long reservedFor,
    long ticket,
    boolean isComplete) {
  public static IdStatus fromJson(JsonObject json) {
    String phase = json.getString("phase");
    return new IdStatus(
        JsonLists.objects(json.getJsonArray("groups"), Registration::fromJson),
        phase == null ? null : Phase.valueOf(phase),
        json.getBoolean("used"),
        json.getLong("reservedFor"),
        json.getLong("ticket"),
        json.getBoolean("complete"));
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("groups", new JsonArray(groups.stream().map(Registration::toJson).toList()))
        .put("phase", phase == null ? null : phase.name())
        .put("used", wasUsed)
        .put("reservedFor", reservedFor)
        .put("ticket", ticket)
        .put("complete", isComplete);
  }
}
