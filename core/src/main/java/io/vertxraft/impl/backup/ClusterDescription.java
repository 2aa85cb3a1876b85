package io.vertxraft.impl.backup;

import io.vertx.core.json.JsonObject;

/**
 * What the backup of a cluster of hosts states about that cluster.
 *
 * @param program the program that runs the hosts
 * @param shards the number of groups over which the program spreads one store, or 0
 * @param startedAtMs the wall-clock time at which the backup began
 * @param groups the number of groups at that time
 * @param isLocal whether the groups were read without their quorums
 */
public record ClusterDescription(
    String clusterId, String program, int shards, long startedAtMs, int groups, boolean isLocal) {
  /** The host attribute that names the program. */
  public static final String PROGRAM = "program";

  /** The host attribute with the number of shards. */
  public static final String SHARDS = "shards";

  /** The header of a group's download that holds its overrides, as JSON in Base64. */
  public static final String OVERRIDES_HEADER = "X-Raft-Overrides";

  public static ClusterDescription fromJson(JsonObject json) {
    return new ClusterDescription(
        json.getString("clusterId", ""),
        json.getString("program", ""),
        json.getInteger("shards", 0),
        json.getLong("startedAtMs", 0L),
        json.getInteger("groups", 0),
        json.getBoolean("local", false));
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("clusterId", clusterId)
        .put("program", program)
        .put("shards", shards)
        .put("startedAtMs", startedAtMs)
        .put("groups", groups)
        .put("local", isLocal);
  }
}
