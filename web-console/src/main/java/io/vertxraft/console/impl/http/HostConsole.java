package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.actions.HostActions;
import io.vertxraft.console.impl.host.HostSurvey;
import io.vertxraft.console.impl.host.NodeOutages;
import io.vertxraft.console.impl.text.Versions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The console of a {@link RaftHost}. Nothing is polled or recorded for a group unless its page is
 * in use. Confined to its context, except for the router.
 */
public final class HostConsole implements RaftConsole {
  private static final long SAMPLE_INTERVAL_MS = 1_000;

  private final Vertx vertx;
  private final RaftHost host;
  private final String clusterId;
  private final ConsoleSetup setup;
  private final Context context;
  private final AuditLog audit;
  private final HostSurvey survey;
  private final HostActions actions;
  private final NodeOutages outages = new NodeOutages();
  private final OpenGroups open;
  private final Router router;
  private final Promise<Void> ended = Promise.promise();
  private volatile boolean closed;
  private long timer = -1;
  private Future<Void> sampled = Future.succeededFuture();

  public HostConsole(Vertx vertx, RaftHost host, ConsoleSetup setup) {
    RaftConsoleOptions options = setup.options();
    this.vertx = vertx;
    this.host = host;
    this.clusterId = host.options().getClusterId();
    this.setup = setup;
    this.context = Contexts.longLived(vertx);
    this.audit = new AuditLog(context, setup.security().auditFile());
    this.survey = new HostSurvey(host, options);
    this.actions =
        new HostActions(context, host, audit, options.getSilentAfterMs(), survey::expire);
    // A dead node would otherwise be logged once for each open group.
    this.open =
        new OpenGroups(
            vertx,
            setup.with(new RaftConsoleOptions(options).setRecordAlways(false).setLogHealth(false)));
    this.router = new HostRoutes(vertx, this).router();
    context.runOnContext(v -> timer = vertx.setPeriodic(SAMPLE_INTERVAL_MS, id -> tick()));
    CloseHook.addToCallingVerticle(this::close, ended.future());
  }

  private void tick() {
    open.retain(host::replica);
    if (setup.options().isRecordAlways() && sampled.isComplete()) {
      sampled = sample();
    }
  }

  private Future<Void> sample() {
    return host.status()
        .map(
            status -> {
              outages.see(status, System.currentTimeMillis());
              return null;
            });
  }

  @Override
  public Router router() {
    return router;
  }

  @Override
  public Future<Buffer> bundle(String reason) {
    return Future.failedFuture(
        "a bundle covers one group: request groups/{groupId}/api/v1/diagnostics.zip");
  }

  @Override
  public Future<Void> writeBundle(Path file, String reason) {
    return bundle(reason).mapEmpty();
  }

  @Override
  public Future<Void> close() {
    closed = true;
    context.runOnContext(
        v -> {
          vertx.cancelTimer(timer);
          Future.join(open.close(), audit.close()).onComplete(done -> ended.tryComplete());
        });
    return CallerFutures.bind(ended.future());
  }

  /** Returns the number of open group consoles, for tests. */
  public Future<Integer> openCount() {
    Promise<Integer> count = Promise.promise();
    context.runOnContext(v -> count.complete(open.size()));
    return count.future();
  }

  boolean isClosed() {
    return closed;
  }

  RaftHost host() {
    return host;
  }

  ConsoleSetup setup() {
    return setup;
  }

  HostSurvey survey() {
    return survey;
  }

  HostActions actions() {
    return actions;
  }

  /** Makes a call on the console's context, and completes on the caller's. Thread-safe. */
  <T> Future<T> onContext(Supplier<Future<T>> call) {
    Context own = vertx.getOrCreateContext();
    Promise<T> promise = Promise.promise();
    audit.whenLoaded(
        v ->
            Future.succeededFuture()
                .compose(w -> closed ? Future.<T>failedFuture(closedText()) : call.get())
                .onComplete(done -> own.runOnContext(w -> promise.handle(done))));
    return promise.future();
  }

  String closedText() {
    return format("the console of node %s is closed", host.nodeId());
  }

  /** Returns the routes of a local replica's console, or null if none runs here. */
  Future<Router> mountOf(String groupId) {
    RaftNode node = host.replica(groupId);
    if (node != null && open.isFullFor(groupId)) {
      return Future.failedFuture(
          format(
              "groupsOpenMax = %d group pages are being watched: close one or raise the limit",
              setup.options().getGroupsOpenMax()));
    }
    return Future.succeededFuture(open.mountOf(groupId, node));
  }

  Future<JsonObject> outages(int limit) {
    return sample()
        .map(
            v -> {
              long nowMs = System.currentTimeMillis();
              return new JsonObject()
                  .put("seenFrom", host.nodeId())
                  .put("timeMs", nowMs)
                  .put("outages", outages.toJson(host.nodeId(), limit, nowMs));
            });
  }

  JsonObject auditSince(long sequence) {
    return new JsonObject()
        .put("source", host.nodeId())
        .put("newest", audit.newest())
        .put("entries", audit.since(sequence));
  }

  /** Audits a denied request for an existing action. Thread-safe. */
  void denied(RoutingContext request, String action, String why) {
    if (setup.hasActions()
        && (actions.names().contains(action) || action.equals(BackupRoute.ACTION))) {
      String who = setup.security().caller(request).toString();
      audit(new AuditLog.Entry(who, action, new JsonObject(), "", "DENIED", why, 0));
    }
  }

  /** Adds an audit entry that concerns no single group. Thread-safe. */
  void audit(AuditLog.Entry entry) {
    audit.whenLoaded(v -> audit.add(null, host.nodeId(), entry));
  }

  /** Returns the body of the {@code capabilities} endpoint. Thread-safe. */
  JsonObject capabilities(RoutingContext request) {
    JsonArray endpoints =
        JsonArray.of("capabilities", "groups", "nodes", "health", "outages", "safe-to-stop");
    if (setup.hasActions()) {
      endpoints.add("actions").add("runs").add("audit");
    }
    if (setup.backups()) {
      endpoints.add("backup");
    }
    JsonObject all =
        new JsonObject()
            .put("apiVersion", 1)
            .put("kind", "groups")
            .put("host", true)
            .put("nodeId", host.nodeId())
            .put("clusterId", clusterId)
            .put("access", setup.security().toJson(request, audit.warning()))
            .put("readOnly", !setup.hasActions())
            .put("actions", setup.hasActions() ? actions.list() : new JsonArray())
            .put("endpoints", endpoints)
            .put("versions", Versions.toJson())
            .put("limits", setup.options().toJson());
    return RoleGuard.restrict(all, setup.security().caller(request));
  }
}
