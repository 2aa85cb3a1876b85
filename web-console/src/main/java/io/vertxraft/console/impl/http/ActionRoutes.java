package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.ActionAuthorizer;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.impl.access.CrossSite;
import io.vertxraft.console.impl.actions.ActionExecutor;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.console.impl.text.Words;
import io.vertxraft.console.impl.text.WrongParameter;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Handles action requests. Cross-site request forgery checks and format checks come first, then the
 * application's authorizer.
 */
final class ActionRoutes {
  static final String HEADER = "X-Raft-Console";
  private static final int BODY_BYTES_MAX = 16 * 1024;

  /** RFC 7240: {@code Prefer: respond-async, wait=10}. */
  private static final Pattern WAIT = Pattern.compile("\\bwait=(\\d{1,5})\\b");

  private static final long WAIT_SECONDS_DEFAULT = 10;

  private final ConsoleImpl console;
  private final ActionExecutor executor;
  private final ActionAuthorizer authorizer;

  ActionRoutes(ConsoleImpl console, ActionExecutor executor, ActionAuthorizer authorizer) {
    this.console = console;
    this.executor = executor;
    this.authorizer = authorizer;
  }

  /** Receives a request that is well-formed and authorized. */
  private interface Authorized {
    void handle(JsonObject parameters, String who, boolean dryRun);
  }

  /** Handles a POST for an action. */
  void handle(RoutingContext request) {
    if (!admits(request)) {
      return;
    }
    String name = request.pathParam("name");
    ConsoleAction action = executor.find(name);
    if (action == null) {
      Responses.error(
          request,
          404,
          format(
              "there is no action '%s'; the actions are %s",
              Words.plain(name), Words.list(executor.names())));
      return;
    }
    read(
        request,
        name,
        (parameters, who, dryRun) -> perform(request, action, parameters, who, dryRun));
  }

  /** Handles a POST for a backup. */
  void handleBackup(RoutingContext request) {
    if (!admits(request)) {
      return;
    }
    read(
        request,
        BackupRoute.ACTION,
        (parameters, who, dryRun) -> {
          if (dryRun) {
            Responses.badRequest(request, new WrongParameter("dryRun", "a backup has no dry run"));
          } else {
            new BackupRoute(console, request, parameters, who).respond();
          }
        });
  }

  /** Checks the headers, and responds if they are not acceptable. */
  private static boolean admits(RoutingContext request) {
    String foreign = whyForeign(request.request());
    if (foreign != null) {
      Responses.error(request, 403, foreign);
      return false;
    }
    String type = request.request().getHeader("Content-Type");
    if (type == null || !type.toLowerCase(Locale.ROOT).matches("application/json\\s*(;.*)?")) {
      Responses.error(request, 415, "send JSON with 'Content-Type: application/json'");
      return false;
    }
    return true;
  }

  private void read(RoutingContext request, String action, Authorized next) {
    RequestBodies.read(request, BODY_BYTES_MAX)
        .onSuccess(body -> parsed(request, action, body, next))
        .onFailure(
            cause -> {
              int status = cause instanceof RequestBodies.TooLarge ? 413 : 400;
              Responses.error(request, status, cause.getMessage());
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

  /** Returns how long the client wants to wait for an action; 0 means until it finishes. */
  private static long waitMs(HttpServerRequest request) {
    String prefer = String.join(",", request.headers().getAll("Prefer")).toLowerCase(Locale.ROOT);
    if (!prefer.contains("respond-async")) {
      return 0;
    }
    Matcher wait = WAIT.matcher(prefer);
    return Math.max(
        1, 1_000 * (wait.find() ? Long.parseLong(wait.group(1)) : WAIT_SECONDS_DEFAULT));
  }

  /** Returns why a request may be cross-site, or null. */
  private static String whyForeign(HttpServerRequest request) {
    if (!"1".equals(request.getHeader(HEADER))) {
      return format(
          "the header '%s: 1' is missing; it is required to prevent cross-site requests", HEADER);
    }
    return CrossSite.whyForeign(request);
  }

  private void parsed(RoutingContext request, String action, Buffer body, Authorized next) {
    JsonObject parameters;
    try {
      parameters = new JsonObject(body);
    } catch (DecodeException | ClassCastException e) {
      Responses.error(
          request, 400, "the body is not a JSON object of parameters; send {} for none");
      return;
    }
    String dryRun = request.request().getParam("dryRun", "false");
    if (!dryRun.equals("true") && !dryRun.equals("false")) {
      Responses.badRequest(
          request,
          new WrongParameter(
              "dryRun", format("dryRun is '%s': it must be true or false", Words.plain(dryRun))));
      return;
    }
    Context own = request.vertx().getOrCreateContext();
    Future.succeededFuture()
        .compose(v -> authorizer.authorize(request, action))
        .onComplete(
            done ->
                own.runOnContext(
                    v -> {
                      if (done.succeeded()) {
                        String who = done.result();
                        next.handle(
                            parameters,
                            who == null || who.isBlank() ? "unknown" : who,
                            "true".equals(dryRun));
                      } else {
                        deny(request, action, done.cause());
                      }
                    }));
  }

  private void deny(RoutingContext request, String action, Throwable cause) {
    String why = cause.getMessage() == null ? "access denied" : Words.plain(cause.getMessage());
    String who = console.setup().security().caller(request).toString();
    console.onFrame(request, frame -> executor.denied(action, who, why, frame));
    Responses.error(request, 403, format("%s is not allowed: %s", action, why));
  }

  private void perform(
      RoutingContext request,
      ConsoleAction action,
      JsonObject parameters,
      String who,
      boolean dryRun) {
    Context own = request.vertx().getOrCreateContext();
    long waitMs = waitMs(request.request());
    Function<ClusterFrame, ActionExecutor.Request> asking =
        frame -> new ActionExecutor.Request(action, parameters, who, dryRun, waitMs, frame);
    Consumer<ActionExecutor.Request> performer =
        asked ->
            Future.succeededFuture()
                .compose(v -> executor.perform(asked))
                .otherwise(
                    cause ->
                        new ActionExecutor.Reply(
                            500, new JsonObject().put("error", String.valueOf(cause.getMessage()))))
                .onSuccess(
                    reply ->
                        own.runOnContext(
                            v -> Responses.json(request, reply.status(), reply.body())));
    console.onFrame(
        request,
        frame -> {
          ActionExecutor.Request asked = asking.apply(frame);
          executor
              .isCurrent(asked)
              .onSuccess(
                  isCurrent -> {
                    if (isCurrent) {
                      performer.accept(asked);
                    } else {
                      console.onNewFrame(request, newer -> performer.accept(asking.apply(newer)));
                    }
                  });
        });
  }
}
