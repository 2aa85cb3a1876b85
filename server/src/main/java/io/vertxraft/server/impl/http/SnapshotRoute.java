package io.vertxraft.server.impl.http;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftException;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.impl.access.CrossSite;
import io.vertxraft.console.impl.http.AuditedRequest;

/** The resource {@code /admin/snapshot}: a POST takes a snapshot of this member's state. */
final class SnapshotRoute implements Handler<RoutingContext> {
  static final String PATH = "/admin/snapshot";
  private static final String ACTION = "snapshot";

  /** A longer snapshot continues after the response, because clients and proxies time out. */
  private static final long ANSWER_AFTER_MS = 20_000;

  private final Vertx vertx;
  private final Backend backend;
  private final Responses responses;
  private final RaftConsole console;

  SnapshotRoute(Vertx vertx, Backend backend, Responses responses, RaftConsole console) {
    this.console = console;
    this.vertx = vertx;
    this.backend = backend;
    this.responses = responses;
  }

  /** Precedes the role check of a POST. */
  void auditDenial(RoutingContext context) {
    AuditedRequest.recordIfDenied(console, context, ACTION);
    context.next();
  }

  @Override
  public void handle(RoutingContext context) {
    HttpServerRequest request = context.request();
    if (!request.method().equals(HttpMethod.POST)) {
      responses.methodNotAllowed(request, "POST");
    } else if (CrossSite.whyForeign(request) != null) {
      responses.problem(
          request, Problem.rejected(403, "cross-origin snapshot requests are not allowed"));
    } else {
      snapshot(request, AuditedRequest.begin(console, context, ACTION));
    }
  }

  private void snapshot(HttpServerRequest request, AuditedRequest audit) {
    Future<Backend.Snapshot> taken = backend.snapshot();
    long timer =
        vertx.setTimer(
            ANSWER_AFTER_MS,
            id ->
                responses.json(
                    request,
                    202,
                    new JsonObject()
                        .put("outcome", "SAVING")
                        .put(
                            "detail",
                            "the snapshot is still in progress; see /raft/ for its result")));
    taken.onComplete(
        result -> {
          vertx.cancelTimer(timer);
          answer(request, result, audit);
        },
        failure -> {
          vertx.cancelTimer(timer);
          audit.end("FAILED", String.valueOf(failure.getMessage()));
          responses.problem(request, problemOf(failure));
        });
  }

  private void answer(HttpServerRequest request, Backend.Snapshot result, AuditedRequest audit) {
    audit.end(result.taken() ? "DONE" : "REFUSED", result.summary());
    if (result.taken()) {
      responses.json(request, 200, result.details());
    } else {
      responses.problem(request, Problem.rejected(409, result.summary()));
    }
  }

  /** Maps a failure to a response. No failure leaves a new snapshot or any other change. */
  private static Problem problemOf(Throwable failure) {
    int status = failure instanceof RaftException ? 503 : 500;
    return Problem.rejected(status, "no snapshot was taken: " + failure.getMessage());
  }
}
