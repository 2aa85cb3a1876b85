package io.vertxraft.console.impl.http;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.impl.actions.MemberSettings;
import io.vertxraft.console.impl.text.WrongParameter;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** The routes of a single-group console, relative to its mount path. */
final class ConsoleRoutes {
  private static final String API = "/api/v1/";

  private final ConsoleImpl console;
  private final Router router;

  ConsoleRoutes(Vertx vertx, ConsoleImpl console) {
    this.console = console;
    this.router = Router.router(vertx);
    RequestGuard guard = new RequestGuard(console.setup().options().getAllowedHosts());
    router.route().handler(guard::handle);
    RoleGuard.protect(router, console);
    router.route().handler(this::unlessClosed);
    get("/", Pages::page);
    get("/assets/:hash/:file", Pages::asset);
    get(API + "state", this::state);
    get(API + "stream", console.admission()::handle);
    get(API + "events", this::events);
    get(API + "explain", this::explain);
    get(API + "health", this::health);
    get(API + "text", this::text);
    get(API + "capabilities", this::capabilities);
    HistoryRoutes history = new HistoryRoutes(console);
    get(API + "history", history::overviewOrMoment);
    get(API + "history/frames", history::frames);
    get(API + "diagnostics.zip", new BundleRoute(console, console.node().nodeId())::handle);
    OutageRoutes outages = new OutageRoutes(console);
    get(API + "outages", outages::json);
    get(API + "outages.txt", outages::text);
    get(API + "outages.html", outages::page);
    get(API + "what-if", request -> StopRoutes.whatIf(console, request));
    get(API + "safe-to-stop", request -> StopRoutes.safeToStop(console, request));
    get(API + "series", history::series);
    get(API + "members", this::members);
    get(API + "settings", this::settings);
    get(API + "log", new LogRoutes(console)::handle);
    TableRoutes tables = new TableRoutes(console);
    get(API + "tables", onDataMember(tables::list));
    get(API + "tables/:name", onDataMember(tables::rows));
    RowRoutes rows = new RowRoutes(console);
    for (String operation : RowRoutes.FIELDS.keySet()) {
      String path = API + "rows/" + operation;
      router.post(path).handler(request -> rows.handle(request, operation));
      router.route(path).handler(request -> Pages.notAllowed(request, "POST"));
    }
    if (console.setup().hasAudit()) {
      get(API + "audit", this::audit);
    }
    if (console.setup().hasActions()) {
      ActionRoutes actions =
          new ActionRoutes(console, console.actions(), console.setup().authorizer());
      get(API + "runs/:id", actions::handleRun);
      if (console.setup().backups()) {
        router.route(HttpMethod.POST, API + "backup").handler(actions::handleBackup);
        router.route(API + "backup").handler(request -> Pages.notAllowed(request, "POST"));
      }
      router.route(HttpMethod.POST, API + "actions/:name").handler(actions::handle);
      router.route(API + "actions/:name").handler(request -> Pages.notAllowed(request, "POST"));
    }
    router.route().handler(Pages::mountOrNotFound);
  }

  private void unlessClosed(RoutingContext request) {
    if (console.isClosed()) {
      console.refuseClosed(request);
    } else {
      request.next();
    }
  }

  Router router() {
    return router;
  }

  static JsonArray endpoints(ConsoleSetup setup) {
    JsonArray endpoints =
        JsonArray.of(
            "state",
            "stream",
            "events",
            "explain",
            "health",
            "text",
            "capabilities",
            "history",
            "outages",
            "diagnostics.zip",
            "what-if",
            "safe-to-stop",
            "series",
            "members",
            "settings",
            "log",
            "tables");
    if (setup.backups()) {
      endpoints.add("backup");
    }
    if (setup.rows() != null) {
      endpoints.add("rows");
    }
    if (setup.hasActions()) {
      endpoints.add("actions").add("runs");
    }
    return setup.hasAudit() ? endpoints.add("audit") : endpoints;
  }

  private void get(String path, Handler<RoutingContext> handler) {
    Pages.get(router, path, handler);
  }

  /** A witness has none of its application's tables, and must not deny that they exist. */
  private Handler<RoutingContext> onDataMember(Handler<RoutingContext> handler) {
    return request ->
        withStatus(
            request,
            own -> {
              if (own == null || own.getWitness() == null) {
                handler.handle(request);
              } else {
                Responses.error(
                    request,
                    421,
                    own.getNodeId() + " is a witness, and has no state: use a data member");
              }
            });
  }

  /** Passes the member's status, or null if there is none, on the request's context. */
  private void withStatus(RoutingContext request, Handler<RaftStatus> handler) {
    Context own = request.vertx().getOrCreateContext();
    Future.succeededFuture()
        .compose(v -> console.node().status())
        .onComplete(done -> own.runOnContext(v -> handler.handle(done.result())));
  }

  private void state(RoutingContext request) {
    console.withFrame(
        request,
        (frame, extra) ->
            Responses.json(
                request,
                200,
                frame
                    .toJson()
                    .put("status", frame.ownStatus())
                    .mergeIn(extra)
                    .put("access", console.access(request))));
  }

  private void explain(RoutingContext request) {
    console.withFrame(
        request,
        (frame, extra) ->
            Responses.json(
                request,
                200,
                frame
                    .explanation()
                    .toJson()
                    .put("banner", frame.health().getJsonObject("banner"))
                    .put("seenFrom", frame.view().seenFrom())
                    .put("timeMs", frame.view().timeMs())));
  }

  private void health(RoutingContext request) {
    console.withFrame(
        request,
        (frame, extra) ->
            Responses.json(request, frame.explanation().health().httpStatus(), frame.health()));
  }

  private void text(RoutingContext request) {
    console.withFrame(
        request,
        (frame, extra) -> Responses.text(request, 200, frame.toText() + warnings(request)));
  }

  private String warnings(RoutingContext request) {
    return console.access(request).getJsonArray("warnings").stream()
        .map(warning -> "WARNING: " + warning + "\n")
        .collect(Collectors.joining());
  }

  private void events(RoutingContext request) {
    since(
        request,
        since ->
            console.ask(
                request,
                () -> console.eventsSince(since),
                body -> Responses.json(request, 200, body)));
  }

  private void audit(RoutingContext request) {
    since(
        request,
        since ->
            console.ask(
                request,
                () ->
                    new JsonObject()
                        .put("epoch", console.epoch())
                        .put("source", console.node().nodeId())
                        .put("newest", console.audit().newest())
                        .put("entries", console.audit().since(since)),
                body -> Responses.json(request, 200, body)));
  }

  private static void since(RoutingContext request, LongConsumer taker) {
    try {
      taker.accept(QueryParameters.number(request, "since", 0, 0, Long.MAX_VALUE));
    } catch (WrongParameter wrong) {
      Responses.badRequest(request, wrong);
    }
  }

  private void capabilities(RoutingContext request) {
    withStatus(request, own -> Responses.json(request, 200, capabilities(request, own)));
  }

  private JsonObject capabilities(RoutingContext request, RaftStatus own) {
    return RoleGuard.restrict(console.capabilities(own), console.setup().security().caller(request))
        .put("access", console.access(request));
  }

  private void settings(RoutingContext request) {
    Future.succeededFuture()
        .compose(v -> MemberSettings.read(console.node()))
        .onSuccess(settings -> Responses.json(request, 200, settings))
        .onFailure(cause -> Responses.error(request, 503, String.valueOf(cause.getMessage())));
  }

  private void members(RoutingContext request) {
    Context own = request.vertx().getOrCreateContext();
    Future.succeededFuture()
        .compose(v -> console.node().membership())
        .onComplete(
            done ->
                own.runOnContext(
                    v -> {
                      if (done.succeeded()) {
                        Responses.json(request, 200, done.result().toJson());
                      } else {
                        Responses.error(request, 503, String.valueOf(done.cause().getMessage()));
                      }
                    }));
  }
}
