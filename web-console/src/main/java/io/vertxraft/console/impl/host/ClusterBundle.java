package io.vertxraft.console.impl.host;

import static io.vertxraft.console.impl.cluster.BundleContent.add;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupPage;
import io.vertxraft.HostStatus;
import io.vertxraft.console.impl.text.Secrets;
import io.vertxraft.console.impl.text.Versions;
import io.vertxraft.impl.json.JsonLists;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.ZipOutputStream;

/**
 * The content of the diagnostic bundle of a cluster of hosts.
 *
 * @param cluster the response of the {@code nodes} endpoint
 * @param groups the worst groups
 * @param options the settings, which are redacted when written
 */
public record ClusterBundle(
    long createdAtMs,
    String reason,
    JsonObject cluster,
    List<HostStatus> statuses,
    GroupPage groups,
    JsonObject events,
    JsonObject outages,
    JsonArray audit,
    JsonObject series,
    JsonObject options) {
  private static final String FORMAT = "vertx-raft-cluster-bundle";
  private static final int FORMAT_VERSION = 1;

  private static final String README =
      """
      The status and recent history of a cluster of hosts, as seen from one node.
      manifest.json describes the files. The page of a group offers a bundle with its details.

      The bundle contains addresses and the ids of nodes and groups, but no log entries or commands.
      """;

  /** Returns the zip file, with further settings beside the host's. */
  public byte[] toBytes(JsonObject settings) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8)) {
      JsonArray files = new JsonArray();
      String hosts =
          JsonObject.of("hosts", JsonLists.array(statuses, HostStatus::toJson)).encodePrettily();
      String all = Secrets.redacted(settings.copy().mergeIn(options)).encodePrettily();
      add(zip, files, "README.txt", "description of the bundle", README);
      add(
          zip,
          files,
          "cluster.json",
          "verdict, nodes, registry and operations",
          cluster.encodePrettily());
      add(zip, files, "hosts.json", "status of each node that answers", hosts);
      add(zip, files, "groups.json", "groups, worst first", groups.toJson().encodePrettily());
      add(zip, files, "events.json", "events", events.encodePrettily());
      add(zip, files, "outages.json", "outage reports", outages.encodePrettily());
      add(zip, files, "audit.json", "audit log", JsonObject.of("entries", audit).encodePrettily());
      add(zip, files, "series.json", "chart data", series.encode());
      add(zip, files, "options.json", "settings, without secrets", all);
      add(zip, new JsonArray(), "manifest.json", "", manifest(files).encodePrettily());
    }
    return out.toByteArray();
  }

  private JsonObject manifest(JsonArray files) {
    return new JsonObject()
        .put("format", FORMAT)
        .put("formatVersion", FORMAT_VERSION)
        .put("createdAtMs", createdAtMs)
        .put("seenFrom", cluster.getString("seenFrom"))
        .put("clusterId", cluster.getString("clusterId"))
        .put("reason", reason)
        .put("versions", Versions.toJson())
        .put("files", files);
  }
}
