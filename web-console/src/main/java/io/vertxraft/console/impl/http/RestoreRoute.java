package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.console.impl.actions.ActionRuns;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.backup.ChunkReader;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.text.Words;
import io.vertxraft.runtime.host.HostBackups;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.replica.HostAccess;
import java.util.Base64;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Creates a group of a host's cluster from an uploaded snapshot, and audits that. */
final class RestoreRoute {
  static final String ACTION = "restore-group";
  private static final String GROUP = "group";
  private static final String REPLICA_COUNT = "replicaCount";

  private final RaftHost host;
  private final ActionRequests requests;
  private final BiConsumer<String, AuditLog.Entry> auditLog;

  RestoreRoute(
      RaftHost host, ActionRequests requests, BiConsumer<String, AuditLog.Entry> auditLog) {
    this.host = host;
    this.requests = requests;
    this.auditLog = auditLog;
  }

  void handle(RoutingContext request) {
    if (!ActionRequests.isSameSite(request)) {
      return;
    }
    JsonObject parameters;
    GroupOptions options;
    try {
      parameters =
          JsonObject.of(
              GROUP,
              HostAccess.requireGroupId(request.request().getParam(GROUP)),
              REPLICA_COUNT,
              QueryParameters.number(request, REPLICA_COUNT, 0, 0, 9));
      options = options(request, parameters.getInteger(REPLICA_COUNT));
    } catch (WrongParameter wrong) {
      Responses.badRequest(request, wrong);
      return;
    } catch (IllegalArgumentException | DecodeException e) {
      Responses.error(request, 400, Words.plain(e.getMessage()));
      return;
    }
    ChunkReader content = content(request);
    // The rest of a refused upload is discarded, so that its sender gets to read the response.
    request.addHeadersEndHandler(sent -> discard(request.request()));
    requests.authorize(request, ACTION, parameters, call -> run(request, call, options, content));
  }

  private static GroupOptions options(RoutingContext request, int replicaCount) {
    String header = request.request().getHeader(ClusterDescription.OVERRIDES_HEADER);
    JsonObject overrides =
        header == null
            ? new JsonObject()
            : new JsonObject(Buffer.buffer(Base64.getDecoder().decode(header)));
    return new GroupOptions().setReplicaCount(replicaCount).setOverrides(overrides).validate();
  }

  /** A handler of the application may have read the body already. */
  private static ChunkReader content(RoutingContext request) {
    Buffer read = request.body().available() ? request.body().buffer() : null;
    return read != null || request.request().isEnded()
        ? new ChunkReader(Objects.requireNonNullElseGet(read, Buffer::buffer))
        : new ChunkReader(request.request());
  }

  private static void discard(HttpServerRequest request) {
    if (!request.isEnded()) {
      request.handler(unread -> {}).resume();
    }
  }

  private void run(
      RoutingContext request, ActionRuns.Call call, GroupOptions options, ChunkReader content) {
    String groupId = call.parameters().getString(GROUP);
    Future<String> outcome =
        CallerFutures.guarded(
            () ->
                call.dryRun()
                    ? preview(groupId)
                    : new HostBackups(host)
                        .restore(groupId, options, content)
                        .map(format("group %s was restored", groupId)));
    AuditedRequest audit =
        new AuditedRequest(
            entry -> auditLog.accept(groupId, entry), ACTION, call.parameters(), call.who());
    outcome.onComplete(
        (text, cause) -> {
          boolean isRefusal =
              cause instanceof Rejected || cause instanceof IllegalArgumentException;
          String said = cause == null ? text : Words.plain(String.valueOf(cause.getMessage()));
          if (!call.dryRun()) {
            audit.end(cause == null ? "DONE" : isRefusal ? "REFUSED" : "FAILED", said);
          }
          if (cause == null) {
            Responses.json(request, 200, JsonObject.of("text", said));
          } else {
            Responses.error(request, isRefusal ? 409 : 500, said);
          }
        });
  }

  private Future<String> preview(String groupId) {
    return host.listGroups(new GroupFilter().setGroupId(groupId))
        .map(
            page -> {
              if (!page.groups().isEmpty()) {
                throw LifecycleErrors.existsBeforeRestore(groupId);
              }
              return format("group %s is created from the backup", groupId);
            });
  }
}
