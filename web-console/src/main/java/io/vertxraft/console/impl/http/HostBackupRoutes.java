package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.Backup;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.console.impl.actions.ActionRuns;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.impl.text.Words;
import io.vertxraft.runtime.host.HostBackups;
import io.vertxraft.runtime.host.backup.GroupBackup;
import io.vertxraft.runtime.host.replica.HostAccess;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Serves the parts of a cluster's backup: the list of its groups, and each group. */
final class HostBackupRoutes {
  private static final String GROUP = "group";
  private static final String IDENTITY = "clusterIdentity";

  private final BiConsumer<String, AuditLog.Entry> auditLog;
  private final RaftHost host;

  HostBackupRoutes(RaftHost host, BiConsumer<String, AuditLog.Entry> auditLog) {
    this.auditLog = auditLog;
    this.host = host;
  }

  /**
   * Returns the description and all group ids.
   *
   * @param mayBePartial whether to name what is missing, instead of failing
   */
  Future<JsonObject> contents(boolean mayBePartial) {
    HostBackups backups = new HostBackups(host);
    return backups
        .contents(mayBePartial)
        .compose(all -> host.status().map(status -> toJson(all, status.attributes(), mayBePartial)))
        .map(json -> json.put(IDENTITY, backups.clusterIdentity()));
  }

  private JsonObject toJson(
      HostBackups.Contents all, Map<String, String> attributes, boolean mayBePartial) {
    int shards = Integer.parseInt(attributes.getOrDefault(ClusterDescription.SHARDS, "0"));
    List<String> absent =
        ShardSet.groupIds(shards).stream().filter(id -> !all.ids().contains(id)).toList();
    if (!absent.isEmpty() && !mayBePartial) {
      throw new IllegalStateException(
          format(
              "only %d of the store's %d shards exist: wait until they are created, or take a partial backup with --skip-unavailable",
              shards - absent.size(), shards));
    }
    JsonObject json =
        describe(attributes, shards, all.ids())
            .toJson()
            .put("groupIds", new JsonArray(List.copyOf(all.ids())));
    return mayBePartial
        ? json.put("missingShards", new JsonArray(absent))
            .put("withoutReplica", without(all.ids(), all.listed()))
            .put("withoutLeader", without(all.ids(), all.led()))
            .put("silentNodes", new JsonArray(List.copyOf(all.silent())))
        : json;
  }

  private static JsonArray without(Set<String> ids, Set<String> others) {
    return new JsonArray(ids.stream().filter(id -> !others.contains(id)).toList());
  }

  private ClusterDescription describe(Map<String, String> attributes, int shards, Set<String> ids) {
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
      HostAccess.requireGroupId(groupId);
      backups = new HostBackups(host);
    } catch (IllegalArgumentException e) {
      Responses.badRequest(request, new WrongParameter(GROUP, Words.plain(e.getMessage())));
      return;
    } catch (UnsupportedOperationException | Rejected e) {
      Responses.error(request, e instanceof Rejected ? 503 : 409, e.getMessage());
      return;
    }
    if (identity != null && !identity.equals(backups.clusterIdentity())) {
      Responses.error(
          request,
          421,
          format(
              "%s has another cluster identity, %s: name only the consoles of one cluster",
              host.nodeId(), backups.clusterIdentity()));
      return;
    }
    AuditedRequest audit =
        new AuditedRequest(
            entry -> auditLog.accept(groupId, entry),
            BackupRoute.ACTION,
            call.parameters(),
            call.who());
    Context own = request.vertx().getOrCreateContext();
    Function<Consistency, Future<Backup>> source =
        consistency ->
            backups
                .open(
                    groupId,
                    consistency.equals(Consistency.LOCAL),
                    task -> own.runOnContext(v -> task.run()))
                .map(opened -> announce(request, opened));
    new BackupRoute(source, request, parameters, audit).respond();
  }

  private static Backup announce(RoutingContext request, GroupBackup opened) {
    request
        .response()
        .putHeader(
            ClusterDescription.OVERRIDES_HEADER,
            Base64.getEncoder().encodeToString(opened.overrides().toBuffer().getBytes()));
    return opened.backup();
  }
}
