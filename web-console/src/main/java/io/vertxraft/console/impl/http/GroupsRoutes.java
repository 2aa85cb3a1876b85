package io.vertxraft.console.impl.http;

import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.impl.text.WrongParameter;

/** The routes of a multi-group console, relative to its mount path. */
final class GroupsRoutes {
  static final String GROUPS = "/groups/";

  private final GroupsConsole console;
  private final Router router;

  GroupsRoutes(Vertx vertx, GroupsConsole console) {
    this.console = console;
    this.router = Router.router(vertx);
    RequestGuard guard = new RequestGuard(console.setup().options().getAllowedHosts());
    router.route().handler(guard::handle);
    RoleGuard.protectList(router, console.setup().security().access());
    router.route().handler(this::unlessClosed);
    Pages.get(router, "/", Pages::page);
    Pages.get(router, "/assets/:hash/:file", Pages::asset);
    Pages.get(router, "/api/v1/capabilities", r -> Responses.json(r, 200, console.capabilities(r)));
    Pages.get(router, "/api/v1/groups", this::list);
    router.route(GROUPS + "*").handler(this::group);
    router.route().handler(Pages::mountOrNotFound);
  }

  Router router() {
    return router;
  }

  private void unlessClosed(RoutingContext request) {
    if (console.isClosed()) {
      Responses.error(request, 503, "the console of the groups is closed");
    } else {
      request.next();
    }
  }

  private void list(RoutingContext request) {
    try {
      console.list(request, GroupsConsole.ListQuery.of(request));
    } catch (WrongParameter wrong) {
      Responses.badRequest(request, wrong);
    }
  }

  /** Pauses the request, so that its body is not lost during the asynchronous group lookup. */
  private void group(RoutingContext request) {
    if (!request.request().isEnded()) {
      request.request().pause();
    }
    console.withGroup(
        request,
        groupId(request),
        mount -> {
          mount.handleContext(request);
          // Any body handler is installed by now.
          resume(request);
        });
  }

  /** Resumes a paused request, which would otherwise block its connection. */
  static void resume(RoutingContext request) {
    if (!request.request().isEnded()) {
      request.request().resume();
    }
  }

  /** Returns the path segment after {@code groups/}. */
  static String groupId(RoutingContext request) {
    String path = request.normalizedPath();
    String mount = request.mountPoint() == null ? "" : request.mountPoint();
    int from = path.indexOf(GROUPS, Math.max(0, mount.length() - 1)) + GROUPS.length();
    int to = path.indexOf('/', from);
    return path.substring(from, to < 0 ? path.length() : to);
  }
}
