package io.vertxraft.runtime.host.model;

import io.vertx.core.json.JsonObject;

/**
 * One of the groups that have had an id.
 *
 * @param identity 0 for a group of plain nodes whose identity no replica has reported yet
 * @param charter null once the group no longer occupies its id
 */
public record Registration(long identity, Phase phase, GroupCharter charter) {
  /** A group's phase only rises. The names are part of the format. */
  public enum Phase {
    LIVE,
    /** Its destruction is decided, but it may still accept commands. */
    ENDING,
    /** A forced recovery has made another group of it. */
    REPLACED,
    /** It has had a quorum since, so the recovery has only copied it. */
    SURVIVING,
    /** Its replicas are to be deleted. */
    ENDED
  }

  /** Returns the record of a group whose replicas are to be deleted. */
  public static Registration ended(long identity) {
    return new Registration(identity, Phase.ENDED, null);
  }

  /** Returns whether the group keeps others from using its id. */
  public boolean occupies() {
    return phase != Phase.REPLACED && phase != Phase.ENDED;
  }

  public static Registration fromJson(JsonObject json) {
    JsonObject charter = json.getJsonObject("charter");
    return new Registration(
        json.getLong("identity"),
        Phase.valueOf(json.getString("phase")),
        charter == null ? null : GroupCharter.fromJson(charter));
  }

  public JsonObject toJson() {
    JsonObject json = JsonObject.of("identity", identity, "phase", phase.name());
    return charter == null ? json : json.put("charter", charter.toJson());
  }
}
