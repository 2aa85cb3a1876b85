package io.vertxraft;

import io.vertx.core.json.JsonObject;

/**
 * A node of the cluster, as the reporting host sees it. For a node that is down, the figures are
 * the last known.
 *
 * @param nodeId the node's id
 * @param address its peer address as {@code host:port}
 * @param up whether it answers
 * @param contactAgeMs the milliseconds since its last answer; 0 for the reporting host, -1 if there
 *     was none
 * @param replicas the number of its replicas
 * @param leaders the number of groups that it leads
 * @param draining whether it is drained or being drained
 * @param decommissioning whether it is being decommissioned
 * @param zone its {@linkplain RaftHostOptions#getZone() zone}, or null
 * @param trouble why the connection to it fails or, if it is up, a description of another process
 *     that calls under its id and is ignored; null if neither is known
 */
public record NodeInfo(
    String nodeId,
    String address,
    boolean up,
    long contactAgeMs,
    int replicas,
    int leaders,
    boolean draining,
    boolean decommissioning,
    String zone,
    String trouble) {
  /** Creates a node without a zone. */
  public NodeInfo(
      String nodeId,
      String address,
      boolean up,
      long contactAgeMs,
      int replicas,
      int leaders,
      boolean draining,
      boolean decommissioning) {
    this(
        nodeId,
        address,
        up,
        contactAgeMs,
        replicas,
        leaders,
        draining,
        decommissioning,
        null,
        null);
  }

  /** Reads the JSON form. */
  public static NodeInfo fromJson(JsonObject json) {
    return new NodeInfo(
        json.getString("nodeId"),
        json.getString("address"),
        json.getBoolean("up", false),
        json.getLong("contactAgeMs", 0L),
        json.getInteger("replicas", 0),
        json.getInteger("leaders", 0),
        json.getBoolean("draining", false),
        json.getBoolean("decommissioning", false),
        json.getString("zone"),
        json.getString("trouble"));
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("nodeId", nodeId)
        .put("address", address)
        .put("up", up)
        .put("contactAgeMs", contactAgeMs)
        .put("replicas", replicas)
        .put("leaders", leaders)
        .put("draining", draining)
        .put("decommissioning", decommissioning)
        .put("zone", zone)
        .put("trouble", trouble);
  }
}
