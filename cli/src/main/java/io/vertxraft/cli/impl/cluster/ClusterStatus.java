package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.output.ClusterText;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the status of a cluster from the console of a host. It wakes no group. */
final class ClusterStatus {
  private static final int GROUPS_SHOWN_MAX = 5;

  private ClusterStatus() {}

  /**
   * Returns the current status.
   *
   * @param isDetailed whether the whole text will be printed, which may take further requests
   */
  static ClusterText read(ConsoleClient console, boolean isDetailed) {
    JsonObject nodes = console.get("nodes", Map.of());
    if (!isDetailed) {
      return new ClusterText(nodes, new JsonObject(), new JsonObject());
    }
    JsonObject counts = nodes.getJsonObject("counts", new JsonObject());
    boolean hasUnhealthy = counts.getLong("NO_LEADER", 0L) + counts.getLong("DEGRADED", 0L) > 0;
    return new ClusterText(
        nodes,
        nodes.getJsonObject("access", new JsonObject()),
        hasUnhealthy ? worst(console) : new JsonObject());
  }

  private static JsonObject worst(ConsoleClient console) {
    Map<String, String> query = new LinkedHashMap<>();
    query.put("sort", "trouble");
    query.put("limit", Integer.toString(GROUPS_SHOWN_MAX));
    query.put("state", ClusterText.UNHEALTHY_STATES);
    try {
      return console.get("groups", query);
    } catch (ConsoleException e) {
      // The verdict is known, and matters most when the console is in trouble.
      return JsonObject.of("error", e.getMessage());
    }
  }
}
