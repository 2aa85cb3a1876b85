package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.console.impl.actions.ActionRuns;
import io.vertxraft.console.impl.actions.HostActions;
import io.vertxraft.console.impl.host.HostPicture;
import io.vertxraft.console.impl.host.HostSurvey;
import io.vertxraft.console.impl.host.NodeOutages;
import io.vertxraft.console.impl.host.StopCheck;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import io.vertxraft.spi.GroupIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The routes of a host's console, relative to its mount path. */
final class HostRoutes {
  private static final String API = "/api/v1/";
  private static final int OUTAGES_DEFAULT = 20;
  private static final int MISDIRECTED = 421;

  private final HostConsole console;
  private final Router router;
  private final ActionRequests requests;

  HostRoutes(Vertx vertx, HostConsole console) {
    ConsoleSetup setup = console.setup();
    this.console = console;
    this.router = Router.router(vertx);
    this.requests = new ActionRequests(setup.authorizer(), console::denied);
    router.route().handler(new RequestGuard(setup.options().getAllowedHosts())::handle);
    RoleGuard.protectHost(router, setup.security().access(), console::denied);
    router.route().handler(this::unlessClosed);
    get("/", Pages::page);
    get("/assets/:hash/:file", Pages::asset);
    get(API + "capabilities", r -> Responses.json(r, 200, console.capabilities(r)));
    get(API + "groups", this::groups);
    get(API + "nodes", this::nodes);
    get(API + "health", this::health);
    get(API + "outages", this::outages);
    get(API + "safe-to-stop", this::safeToStop);
    if (setup.hasActions()) {
      get(API + "audit", this::audit);
      get(API + "runs/:id", this::run);
      router.post(API + "actions/:name").handler(this::act);
      router.route(API + "actions/:name").handler(request -> Pages.notAllowed(request, "POST"));
    }
    if (setup.backups()) {
      HostBackupRoutes backups = new HostBackupRoutes(console);
      get(API + "backup/contents", request -> ok(request, backups::contents));
      router
          .post(API + "backup")
          .handler(
              request ->
                  BackupRoute.admit(requests, request, call -> backups.group(request, call)));
      router.route(API + "backup").handler(request -> Pages.notAllowed(request, "POST"));
    }
    router.route(GroupsRoutes.GROUPS + "*").handler(this::group);
    router.route().handler(Pages::mountOrNotFound);
  }

  Router router() {
    return router;
  }

  private void get(String path, Handler<RoutingContext> handler) {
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

  private void unlessClosed(RoutingContext request) {
    if (console.isClosed()) {
      Responses.error(request, 503, console.closedText());
    } else {
      request.next();
    }
  }

  /** Computes a reply on the console's context and sends it. */
  private void reply(RoutingContext request, Supplier<Future<ActionRuns.Reply>> call) {
    console
        .onContext(call)
        .onSuccess(reply -> Responses.json(request, reply.status(), reply.body()))
        .onFailure(cause -> fail(request, cause));
  }

  private void ok(RoutingContext request, Supplier<Future<JsonObject>> call) {
    reply(request, () -> call.get().map(body -> new ActionRuns.Reply(200, body)));
  }

  private static void fail(RoutingContext request, Throwable cause) {
    Responses.error(
        request,
        cause instanceof IllegalArgumentException ? 400 : 503,
        Words.plain(cause.getMessage()));
  }

  private void groups(RoutingContext request) {
    HostListQuery query = HostListQuery.of(request);
    ok(
        request,
        () ->
            console
                .survey()
                .groups(query.filter())
                .map(page -> query.toJson(page, console.host())));
  }

  private void nodes(RoutingContext request) {
    ok(
        request,
        () ->
            console
                .survey()
                .picture()
                .map(
                    taken ->
                        taken
                            .value()
                            .toJson()
                            .put("timeMs", taken.timeMs())
                            .put("ageMs", taken.ageMs())));
  }

  private void health(RoutingContext request) {
    reply(
        request,
        () ->
            console
                .survey()
                .picture()
                .map(HostSurvey.Timed::value)
                .map(
                    picture ->
                        new ActionRuns.Reply(picture.health().httpStatus(), picture.healthJson())));
  }

  private void outages(RoutingContext request) {
    long limit =
        QueryParameters.number(request, "limit", OUTAGES_DEFAULT, 1, NodeOutages.REPORTS_MAX);
    ok(request, () -> console.outages((int) limit));
  }

  private void safeToStop(RoutingContext request) {
    List<String> named = QueryParameters.list(request, "nodes");
    List<String> ids = named.isEmpty() ? List.of(console.host().nodeId()) : named;
    reply(
        request,
        () ->
            StopCheck.of(console.host(), ids)
                .map(body -> new ActionRuns.Reply(body.getBoolean("safe") ? 200 : 409, body)));
  }

  private void audit(RoutingContext request) {
    long since = QueryParameters.number(request, "since", 0, 0, Long.MAX_VALUE);
    ok(request, () -> Future.succeededFuture(console.auditSince(since)));
  }

  private void run(RoutingContext request) {
    String id = request.pathParam("id");
    reply(request, () -> Future.succeededFuture(console.actions().run(id)));
  }

  private void act(RoutingContext request) {
    if (!ActionRequests.admits(request)) {
      return;
    }
    String name = request.pathParam("name");
    HostActions actions = console.actions();
    if (actions.names().contains(name)) {
      requests.read(request, name, call -> reply(request, () -> actions.perform(name, call)));
    } else {
      ActionRequests.unknown(request, name, actions.names());
    }
  }

  /** Pauses the request, so that its body is not lost during the asynchronous group lookup. */
  private void group(RoutingContext request) {
    String groupId = GroupsRoutes.groupId(request);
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
        .onContext(() -> console.mountOf(groupId))
        .onComplete(
            done -> {
              if (done.failed()) {
                fail(request, done.cause());
              } else if (done.result() != null) {
                done.result().handleContext(request);
              } else {
                elsewhere(request, groupId);
              }
              // Any body handler is installed by now.
              GroupsRoutes.resume(request);
            });
  }

  /**
   * Answers for a group that has no running replica here. Its page leads to its row in the list.
   */
  private void elsewhere(RoutingContext request, String groupId) {
    if (request.normalizedPath().endsWith(GroupsRoutes.GROUPS + groupId + "/")) {
      request.response().setStatusCode(303).putHeader("Location", "../../?search=" + groupId).end();
      return;
    }
    HostSurvey survey = console.survey();
    reply(
        request,
        () ->
            survey
                .groups(new GroupFilter().setGroupId(groupId))
                .compose(
                    found ->
                        found.value().groups().isEmpty()
                            ? Future.succeededFuture(
                                ActionRuns.Reply.error(
                                    404,
                                    format(
                                        "there is no group '%s' on the nodes that answer",
                                        groupId)))
                            : survey
                                .picture()
                                .map(
                                    taken ->
                                        holders(found.value().groups().get(0), taken.value()))));
  }

  private ActionRuns.Reply holders(GroupInfo group, HostPicture picture) {
    String self = console.host().nodeId();
    JsonObject consoles = new JsonObject();
    List<String> names = new ArrayList<>();
    for (String nodeId : group.voters()) {
      if (!nodeId.equals(self)) {
        String url = picture.consoleOf(nodeId);
        consoles.put(nodeId, url);
        names.add(url == null ? nodeId : format("%s (%s)", nodeId, url));
      }
    }
    List<String> remedies = new ArrayList<>();
    if (group.voters().contains(self)) {
      remedies.add("start it with 'raftctl groups start'");
    }
    if (!names.isEmpty()) {
      remedies.add("use the console of " + String.join(" or ", names));
    }
    ActionRuns.Reply reply =
        ActionRuns.Reply.error(
            MISDIRECTED,
            format(
                "%s runs no replica of group %s: %s",
                self, group.groupId(), String.join(", or ", remedies)));
    reply.body().put("consoles", consoles);
    return reply;
  }
}
