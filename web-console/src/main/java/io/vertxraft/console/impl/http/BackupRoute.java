package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.Backup;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.console.impl.actions.ActionRuns;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Answers one authorized request for a backup, and audits it. Confined to the request's context.
 */
final class BackupRoute {
  static final String ACTION = AuditLog.BACKUP;
  private static final String LOCAL = "local";

  private final Function<Consistency, Future<Backup>> source;
  private final RoutingContext request;
  private final JsonObject parameters;
  private final AuditedRequest audit;

  BackupRoute(
      Function<Consistency, Future<Backup>> source,
      RoutingContext request,
      JsonObject parameters,
      AuditedRequest audit) {
    this.source = source;
    this.request = request;
    this.parameters = parameters;
    this.audit = audit;
  }

  /** Passes a request for a backup on if it is well-formed and authorized. */
  static void admit(
      ActionRequests requests, RoutingContext request, Consumer<ActionRuns.Call> next) {
    if (ActionRequests.admits(request)) {
      requests.read(
          request,
          ACTION,
          call -> {
            if (call.dryRun()) {
              Responses.badRequest(
                  request, new WrongParameter("dryRun", "a backup has no dry run"));
            } else {
              next.accept(call);
            }
          });
    }
  }

  void respond() {
    if (!Set.of(LOCAL).containsAll(parameters.fieldNames())
        || !(parameters.getValue(LOCAL, false) instanceof Boolean local)) {
      Responses.badRequest(
          request,
          new WrongParameter(LOCAL, "the only parameter of a backup is local: true or false"));
      return;
    }
    source
        .apply(local ? Consistency.LOCAL : Consistency.LINEARIZABLE)
        .onSuccess(this::send)
        .onFailure(this::refuse);
  }

  private void send(Backup backup) {
    HttpServerResponse response = request.response();
    String what =
        format("a backup at log index %d, %s", backup.lastIndex(), Words.bytes(backup.bytes()));
    if (response.closed()) {
      backup.close();
      audit.end("FAILED", "the client left before " + what + ", was ready");
      return;
    }
    // Only the request learns why its connection was closed.
    Promise<Void> ended = Promise.promise();
    request.addEndHandler(ended::handle);
    ended.future().onComplete(any -> backup.close());
    response
        .setChunked(true)
        .putHeader("Content-Type", "application/zip")
        .putHeader(
            "Content-Disposition",
            format("attachment; filename=\"raft-backup-%d.zip\"", backup.lastIndex()));
    backup
        .pipe()
        .endOnFailure(false)
        .to(response)
        .onSuccess(sent -> audit.end("DONE", "sent " + what))
        .onFailure(
            cause -> {
              String why = (ended.future().failed() ? ended.future().cause() : cause).getMessage();
              backup.close();
              // Without its last chunk, no HTTP client takes the response for complete.
              response.reset();
              audit.end(
                  "FAILED",
                  format(
                      "%s, was not sent completely: %s",
                      what, why == null ? "the connection was closed" : why));
            });
  }

  /** Responds with 503 if another member, or a later attempt, may succeed. */
  private void refuse(Throwable cause) {
    String why = String.valueOf(cause.getMessage());
    int status =
        cause instanceof UnsupportedOperationException || cause instanceof IllegalArgumentException
            ? 409
            : 500;
    if (cause instanceof Rejected || cause instanceof RaftException.Unknown) {
      status = 503;
      if (cause instanceof Rejected rejected
          && rejected.reason() == Rejected.Reason.NOT_LEADER
          && rejected.leaderId() == null) {
        why += "; without a quorum, only a local backup is possible (raftctl backup --local)";
      }
    }
    audit.end(status == 500 ? "FAILED" : "REFUSED", why);
    Responses.error(request, status, why);
  }
}
