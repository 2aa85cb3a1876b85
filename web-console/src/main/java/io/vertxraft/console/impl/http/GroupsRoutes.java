package io.vertxraft.console.impl.http;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.spi.GroupIdentity;

/** The routes that every console of many groups has, relative to its mount path. */
final class GroupsRoutes {
  static final String GROUPS = "/groups/";
  static final String API = "/api/v1/";

  private final GroupsConsole console;
  private final GroupSource source;
  private final Router router;

  GroupsRoutes(Vertx vertx, GroupsConsole console) {
    ConsoleSetup setup = console.setup();
    this.console = console;
    this.source = console.source();
    this.router = Router.router(vertx);
    router.route().handler(new RequestGuard(setup.options().getAllowedHosts())::handle);
    RoleGuard.protectGroups(router, setup.security(), source::denied);
    router.route().handler(this::unlessClosed);
    get("/", Pages::page);
    get("/assets/:hash/:file", Pages::asset);
    get(API + "capabilities", r -> Responses.json(r, 200, console.capabilities(r)));
    get(API + "groups", request -> console.ok(request, source.list(request)));
    if (setup.hasAudit()) {
      get(API + "audit", this::audit);
    }
    source.addRoutes(this);
    router.route(GROUPS + "*").handler(this::group);
    router.route().handler(Pages::mountOrNotFound);
  }

  Router router() {
    return router;
  }

  void get(String path, Handler<RoutingContext> handler) {
    Handler<RoutingContext> checked =
        request -> {
          try {
            handler.handle(request);
          } catch (WrongParameter wrong) {
            Responses.badRequest(request, wrong);
          }
        };
    Pages.get(router, path, checked);
  }

  void post(String path, Handler<RoutingContext> handler) {
    router.post(path).handler(handler);
    router.route(path).handler(request -> Pages.notAllowed(request, "POST"));
  }

  private void unlessClosed(RoutingContext request) {
    if (console.isClosed()) {
      Responses.error(request, 503, GroupsConsole.CLOSED);
    } else {
      request.next();
    }
  }

  private void audit(RoutingContext request) {
    long since = QueryParameters.number(request, "since", 0, 0, Long.MAX_VALUE);
    AuditLog audit = console.audit();
    console.ok(
        request,
        () ->
            Future.succeededFuture(
                new JsonObject()
                    .put("source", source.nodeId())
                    .put("newest", audit.newest())
                    .put("entries", audit.since(since))));
  }

  /** Pauses the request, so that its body is not lost during the asynchronous group lookup. */
  private void group(RoutingContext request) {
    String groupId = groupId(request);
    try {
      GroupIdentity.requireId("group", groupId);
    } catch (IllegalArgumentException e) {
      Pages.notFound(request);
      return;
    }
    if (!request.request().isEnded()) {
      request.request().pause();
    }
    console
        .onContext(() -> source.member(groupId).map(node -> console.open().mountOf(groupId, node)))
        .onComplete(
            done -> {
              if (done.failed()) {
                GroupsConsole.fail(request, done.cause());
              } else if (done.result() != null) {
                done.result().handleContext(request);
              } else {
                source.absent(request, groupId);
              }
              // Any body handler is installed by now.
              resume(request);
            });
  }

  /** Resumes a paused request, which would otherwise block its connection. */
  private static void resume(RoutingContext request) {
    if (!request.request().isEnded()) {
      request.request().resume();
    }
  }

  /** Returns the path segment after {@code groups/}. */
  private static String groupId(RoutingContext request) {
    String path = request.normalizedPath();
    String mount = request.mountPoint() == null ? "" : request.mountPoint();
    int from = path.indexOf(GROUPS, Math.max(0, mount.length() - 1)) + GROUPS.length();
    int to = path.indexOf('/', from);
    return path.substring(from, to < 0 ? path.length() : to);
  }
}
