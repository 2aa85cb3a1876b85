package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.console.impl.actions.ActionRuns;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.impl.text.Words;
import io.vertxraft.runtime.host.HostBackups;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Serves the parts of a cluster's backup: the list of its groups, and each local replica. */
final class HostBackupRoutes {
  private static final String GROUP = "group";
  private static final String IDENTITY = "clusterIdentity";

  private final BiConsumer<String, AuditLog.Entry> auditLog;
  private final RaftHost host;

  HostBackupRoutes(RaftHost host, BiConsumer<String, AuditLog.Entry> auditLog) {
    this.auditLog = auditLog;
    this.host = host;
  }

  /** Returns the description and all group ids, or fails if some may be missing. */
  Future<JsonObject> contents() {
    HostBackups backups = new HostBackups(host);
    return backups
        .groupIds()
        .compose(
            ids ->
                host.status()
                    .map(
                        status ->
                            describe(status.attributes(), ids)
                                .toJson()
                                .put(IDENTITY, backups.clusterIdentity())
                                .put("groupIds", new JsonArray(List.copyOf(ids)))));
  }

  private ClusterDescription describe(Map<String, String> attributes, Set<String> ids) {
    int shards = 0;
    if (attributes.containsKey(ClusterDescription.SHARDS)) {
      shards = Integer.parseInt(attributes.get(ClusterDescription.SHARDS));
      long found = ShardSet.groupIds(shards).stream().filter(ids::contains).count();
      if (found < shards) {
        throw new IllegalStateException(
            format(
                "only %d of the store's %d shards exist: wait until they are created, or back up single groups with --group",
                found, shards));
      }
    }
    return new ClusterDescription(
        host.options().getClusterId(),
        attributes.getOrDefault(ClusterDescription.PROGRAM, "RaftHost"),
        shards,
        System.currentTimeMillis(),
        ids.size(),
        false);
  }

  /** Streams one group, without opening a console for it. */
  void group(RoutingContext request, ActionRuns.Call call) {
    JsonObject parameters = call.parameters().copy();
    Object identity = parameters.remove(IDENTITY);
    if (!(parameters.remove(GROUP) instanceof String groupId)) {
      Responses.badRequest(
          request,
          new WrongParameter(
              GROUP,
              "a host streams one group at a time: name it, or back up the cluster with the raftctl of this release"));
      return;
    }
    HostBackups backups;
    try {
      backups = new HostBackups(host);
    } catch (UnsupportedOperationException | Rejected e) {
      Responses.error(request, e instanceof Rejected ? 503 : 409, e.getMessage());
      return;
    }
    RaftNode node = host.replica(groupId);
    JsonObject overrides = backups.overrides(groupId);
    if (identity != null && !identity.equals(backups.clusterIdentity())) {
      Responses.error(
          request,
          421,
          format(
              "%s has another cluster identity, %s: name only the consoles of one cluster",
              host.nodeId(), backups.clusterIdentity()));
    } else if (backups.isOpening(groupId)) {
      Responses.error(
          request,
          421,
          format(
              "%s is opening its replica of group %s: retry", host.nodeId(), Words.plain(groupId)));
    } else if (node == null || overrides == null) {
      Responses.error(
          request,
          421,
          format("%s runs no replica of group %s", host.nodeId(), Words.plain(groupId)));
    } else {
      request
          .response()
          .putHeader(
              ClusterDescription.OVERRIDES_HEADER,
              Base64.getEncoder().encodeToString(overrides.toBuffer().getBytes()));
      AuditedRequest audit =
          new AuditedRequest(
              entry -> auditLog.accept(groupId, entry),
              BackupRoute.ACTION,
              call.parameters(),
              call.who());
      new BackupRoute(node, request, parameters, audit).respond();
    }
  }
}
