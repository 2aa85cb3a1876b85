package io.vertxraft.console.impl.http;

import static io.vertxraft.console.impl.http.GroupsRoutes.API;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.console.impl.actions.ActionRuns;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.actions.HostActions;
import io.vertxraft.console.impl.host.ClusterBundle;
import io.vertxraft.console.impl.host.HostPicture;
import io.vertxraft.console.impl.host.HostSurvey;
import io.vertxraft.console.impl.host.NodeOutages;
import io.vertxraft.console.impl.host.StopCheck;
import io.vertxraft.impl.quorum.GroupOverview;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The groups of a host's cluster, with the routes for its nodes and actions. */
final class HostGroups implements GroupSource {
  private static final int OUTAGES_DEFAULT = 20;
  private static final int BUNDLE_GROUPS_MAX = 1_000;
  private static final int MISDIRECTED = 421;

  private static final Set<String> TRANSFERS =
      Set.of(BackupRoute.ACTION, RestoreRoute.ACTION, BundleRoute.ACTION);

  private final GroupsConsole console;
  private final ConsoleSetup setup;
  private final RaftHost host;
  private final HostSurvey survey;
  private final HostActions actions;
  private final ActionRequests requests;
  private final NodeOutages outages;
  private Future<?> judged = Future.succeededFuture();
  private Future<Void> sampled = Future.succeededFuture();

  HostGroups(GroupsConsole console, RaftHost host) {
    this.console = console;
    this.setup = console.setup();
    this.host = host;
    this.outages = new NodeOutages(host);
    this.survey = new HostSurvey(host, setup.options());
    this.actions =
        new HostActions(
            console.context(),
            host,
            console.audit(),
            setup.options().getSilentAfterMs(),
            survey::expire);
    actions.addClusterActions(setup.actions());
    this.requests = new ActionRequests(setup.authorizer(), this::denied);
  }

  @Override
  public String nodeId() {
    return host.nodeId();
  }

  @Override
  public void addRoutes(GroupsRoutes routes) {
    routes.get(API + "nodes", this::nodes);
    routes.get(API + "health", this::health);
    routes.get(API + "outages", this::outages);
    routes.get(API + "series", this::series);
    routes.get(API + "events", this::events);
    routes.get(API + "safe-to-stop", this::safeToStop);
    routes.get(API + "diagnostics.zip", new BundleRoute(console, host.nodeId())::handle);
    if (setup.hasActions()) {
      routes.get(API + "runs/:id", this::run);
      routes.post(API + "actions/:name", this::act);
      routes.post(API + "restore", new RestoreRoute(host, requests, console::audit)::handle);
    }
    if (setup.backups()) {
      HostBackupRoutes backups = new HostBackupRoutes(host, console::audit);
      routes.get(
          API + "backup/contents",
          request -> {
            boolean mayBePartial = "true".equals(request.request().getParam("partial"));
            console.ok(request, () -> backups.contents(mayBePartial));
          });
      routes.post(
          API + "backup",
          request -> BackupRoute.admit(requests, request, call -> backups.group(request, call)));
    }
  }

  @Override
  public void describe(JsonObject capabilities) {
    JsonArray endpoints = capabilities.getJsonArray("endpoints");
    endpoints.add("nodes").add("health").add("outages").add("safe-to-stop");
    endpoints.add("series").add("events").add("diagnostics.zip");
    if (setup.hasActions()) {
      endpoints.add("actions").add("runs").add("restore");
      capabilities.put("actions", actions.list());
    }
    if (setup.backups()) {
      endpoints.add("backup");
    }
    capabilities
        .put("host", true)
        .put("nodeId", host.nodeId())
        .put("clusterId", host.options().getClusterId());
  }

  @Override
  public void tick() {
    console.open().retain(host::replica);
    if (setup.options().isRecordAlways() && sampled.isComplete()) {
      sampled = sample();
      survey.record().onSuccess(outages::seeAbsences);
    }
  }

  private Future<Void> sample() {
    return host.status()
        .compose(status -> outages.see(status, System.currentTimeMillis()))
        .onSuccess(
            seen -> {
              if (outages.isOngoing() && judged.isComplete()) {
                judged =
                    survey
                        .picture()
                        .onSuccess(taken -> outages.see(taken.value(), System.currentTimeMillis()));
              }
            });
  }

  @Override
  public Future<ClusterBundle> bundle(String reason) {
    GroupFilter worst = new GroupFilter().setWorstFirst(true).setLimit(BUNDLE_GROUPS_MAX);
    return sample()
        .compose(seen -> GroupOverview.listWithLost(host, worst))
        .compose(
            groups ->
                survey
                    .picture()
                    .map(
                        taken ->
                            new ClusterBundle(
                                taken.timeMs(),
                                reason,
                                taken.value().toJson(host),
                                taken.value().statuses(),
                                groups,
                                survey.history().events().toJson(host.nodeId(), 0),
                                outages(NodeOutages.REPORTS_MAX),
                                console.audit().since(0),
                                survey.history().series().toJson(taken.timeMs()),
                                JsonObject.of("host", host.options().toJson()))));
  }

  @Override
  public Future<RaftNode> member(String groupId) {
    RaftNode node = host.replica(groupId);
    if (node != null && console.open().isFullFor(groupId)) {
      return Future.failedFuture(
          format(
              "groupsOpenMax = %d group pages are being watched: close one or raise the limit",
              setup.options().getGroupsOpenMax()));
    }
    return Future.succeededFuture(node);
  }

  @Override
  public Supplier<Future<JsonObject>> list(RoutingContext request) {
    HostListQuery query = HostListQuery.of(request);
    return () -> survey.groups(query.filter()).map(page -> query.toJson(page, host));
  }

  @Override
  public void denied(RoutingContext request, String action, String why) {
    if (setup.hasActions() && (actions.names().contains(action) || TRANSFERS.contains(action))) {
      String who = setup.security().caller(request).toString();
      console.audit(null, new AuditLog.Entry(who, action, new JsonObject(), "", "DENIED", why, 0));
    }
  }

  private JsonObject outages(int limit) {
    long nowMs = System.currentTimeMillis();
    return new JsonObject()
        .put("seenFrom", host.nodeId())
        .put("timeMs", nowMs)
        .put("outages", outages.toJson(limit, nowMs));
  }

  private void nodes(RoutingContext request) {
    JsonObject access = console.access(request);
    console.ok(
        request,
        () ->
            survey
                .picture()
                .map(
                    taken ->
                        taken
                            .value()
                            .toJson(host)
                            .put("timeMs", taken.timeMs())
                            .put("ageMs", taken.ageMs())
                            .put("events", survey.history().events().recent())
                            .put("access", access)));
  }

  private void health(RoutingContext request) {
    console.reply(
        request,
        () ->
            survey
                .picture()
                .map(HostSurvey.Timed::value)
                .map(
                    picture ->
                        new ActionRuns.Reply(picture.health().httpStatus(), picture.healthJson())));
  }

  private void outages(RoutingContext request) {
    long limit =
        QueryParameters.number(request, "limit", OUTAGES_DEFAULT, 1, NodeOutages.REPORTS_MAX);
    console.ok(request, () -> sample().map(v -> outages((int) limit)));
  }

  private void series(RoutingContext request) {
    SeriesQuery query = SeriesQuery.of(request);
    console.ok(request, () -> survey.record().map(v -> query.answer(survey.history().series())));
  }

  private void events(RoutingContext request) {
    long since = QueryParameters.number(request, "since", 0, 0, Long.MAX_VALUE);
    console.ok(
        request,
        () -> survey.record().map(v -> survey.history().events().toJson(host.nodeId(), since)));
  }

  private void safeToStop(RoutingContext request) {
    List<String> named = QueryParameters.list(request, "nodes");
    List<String> ids = named.isEmpty() ? List.of(host.nodeId()) : named;
    console.reply(
        request,
        () ->
            StopCheck.of(host, ids)
                .map(body -> new ActionRuns.Reply(body.getBoolean("safe") ? 200 : 409, body)));
  }

  private void run(RoutingContext request) {
    String id = request.pathParam("id");
    console.reply(request, () -> Future.succeededFuture(actions.run(id)));
  }

  private void act(RoutingContext request) {
    if (!ActionRequests.admits(request)) {
      return;
    }
    String name = request.pathParam("name");
    if (actions.names().contains(name)) {
      requests.read(
          request, name, call -> console.reply(request, () -> actions.perform(name, call)));
    } else {
      ActionRequests.unknown(request, name, actions.names());
    }
  }

  /**
   * Answers for a group that has no running replica here. Its page leads to its row in the list.
   */
  @Override
  public void absent(RoutingContext request, String groupId) {
    if (request.normalizedPath().endsWith(GroupsRoutes.GROUPS + groupId + "/")) {
      request
          .response()
          .setStatusCode(303)
          .putHeader("Location", "../../#overview?search=" + groupId)
          .end();
      return;
    }
    console.reply(
        request,
        () ->
            survey
                .groups(new GroupFilter().setGroupId(groupId))
                .compose(
                    found ->
                        found.value().page().groups().isEmpty()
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
                                        holders(
                                            found.value().page().groups().get(0), taken.value()))));
  }

  private ActionRuns.Reply holders(GroupInfo group, HostPicture picture) {
    String self = host.nodeId();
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
                self,
                group.groupId(),
                remedies.isEmpty() ? group.detail() : String.join(", or ", remedies)));
    reply.body().put("consoles", consoles);
    return reply;
  }
}
