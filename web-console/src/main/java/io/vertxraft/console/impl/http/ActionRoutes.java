package io.vertxraft.console.impl.http;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.ActionAuthorizer;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.impl.actions.ActionExecutor;
import io.vertxraft.console.impl.actions.ActionRuns;

/** Handles the action requests of one group. */
final class ActionRoutes {
  private final ConsoleImpl console;
  private final ActionExecutor executor;
  private final ActionRequests requests;

  ActionRoutes(ConsoleImpl console, ActionExecutor executor, ActionAuthorizer authorizer) {
    this.console = console;
    this.executor = executor;
    this.requests =
        new ActionRequests(
            authorizer,
            (request, action, why) -> {
              String who = console.setup().security().caller(request).toString();
              console.onFrame(request, frame -> executor.denied(action, who, why, frame));
            });
  }

  /** Handles a POST for an action. */
  void handle(RoutingContext request) {
    if (!ActionRequests.admits(request)) {
      return;
    }
    String name = request.pathParam("name");
    ConsoleAction action = executor.find(name);
    if (action == null) {
      ActionRequests.unknown(request, name, executor.names());
      return;
    }
    requests.read(request, name, call -> perform(request, action, call));
  }

  /** Handles a POST for a backup. */
  void handleBackup(RoutingContext request) {
    BackupRoute.admit(
        requests,
        request,
        call -> {
          AuditedRequest audit =
              new AuditedRequest(console, BackupRoute.ACTION, call.parameters(), call.who());
          new BackupRoute(console.node()::backup, request, call.parameters(), audit).respond();
        });
  }

  /** Handles a GET for the outcome of a run. */
  void handleRun(RoutingContext request) {
    String id = request.pathParam("id");
    console.ask(
        request,
        () -> executor.run(id),
        reply -> Responses.json(request, reply.status(), reply.body()));
  }

  private void perform(RoutingContext request, ConsoleAction action, ActionRuns.Call call) {
    Context own = request.vertx().getOrCreateContext();
    // The last frame may predate an election, a membership change or a follower's recovery.
    console.onNewFrame(
        request,
        frame -> {
          Future.succeededFuture()
              .compose(v -> executor.perform(action, call, frame))
              .otherwise(cause -> ActionRuns.Reply.error(500, String.valueOf(cause.getMessage())))
              .onSuccess(
                  reply ->
                      own.runOnContext(v -> Responses.json(request, reply.status(), reply.body())));
        });
  }
}
