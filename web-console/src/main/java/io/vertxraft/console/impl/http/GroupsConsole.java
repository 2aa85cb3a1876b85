package io.vertxraft.console.impl.http;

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
import io.vertxraft.console.impl.actions.ActionRuns;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.text.Versions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.text.Words;
import java.nio.file.Path;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The console of many groups: those of a host's cluster, or of the nodes of a process. A group's
 * own console is created on first use. All of them share the context and the audit log of this one.
 * Confined to that context, except for the router.
 */
public final class GroupsConsole implements RaftConsole {
  static final String CLOSED = "the console of the groups is closed";
  private static final long TICK_MS = 1_000;

  private final Vertx vertx;
  private final ConsoleSetup setup;
  private final Context context;
  private final AuditLog audit;
  private final OpenGroups open;
  private final GroupSource source;
  private final Router router;
  private final Promise<Void> ended = Promise.promise();
  private volatile boolean closed;
  private long timer = -1;

  private GroupsConsole(
      Vertx vertx,
      ConsoleSetup setup,
      ConsoleSetup ofGroups,
      Function<GroupsConsole, GroupSource> source) {
    this.vertx = vertx;
    this.setup = setup;
    this.context = Contexts.longLived(vertx);
    this.audit = new AuditLog(context, setup.security().auditFile());
    this.open = new OpenGroups(vertx, ofGroups, audit);
    this.source = source.apply(this);
    this.router = new GroupsRoutes(vertx, this).router();
    context.runOnContext(v -> timer = vertx.setPeriodic(TICK_MS, id -> this.source.tick()));
    CloseHook.addToCallingVerticle(this::close, ended.future());
  }

  /** Creates the console of a process's nodes. */
  public static GroupsConsole of(
      Vertx vertx, Supplier<? extends Collection<RaftNode>> nodes, ConsoleSetup setup) {
    return new GroupsConsole(vertx, setup, setup, console -> new ProcessGroups(console, nodes));
  }

  /** Creates the console of a host. Nothing is polled or recorded for a group that nobody views. */
  public static GroupsConsole of(Vertx vertx, RaftHost host, ConsoleSetup setup) {
    // A dead node would otherwise be logged once for each open group.
    RaftConsoleOptions onDemand =
        new RaftConsoleOptions(setup.options()).setRecordAlways(false).setLogHealth(false);
    return new GroupsConsole(
        vertx, setup, setup.with(onDemand), console -> new HostGroups(console, host));
  }

  @Override
  public Router router() {
    return router;
  }

  @Override
  public Future<Buffer> bundle(String reason) {
    return CallerFutures.bind(
        onContext(() -> source.bundle(reason))
            .compose(
                content ->
                    vertx.executeBlocking(
                        () -> Buffer.buffer(content.toBytes(setup.describe())), false)));
  }

  @Override
  public Future<Void> writeBundle(Path file, String reason) {
    return bundle(reason).compose(content -> BundleRoute.write(vertx, file, content));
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

  ConsoleSetup setup() {
    return setup;
  }

  Context context() {
    return context;
  }

  AuditLog audit() {
    return audit;
  }

  /** Adds an audit entry; the group is null for the whole node. Thread-safe. */
  void audit(String groupId, AuditLog.Entry entry) {
    audit.whenLoaded(v -> audit.add(groupId, source.nodeId(), entry));
  }

  OpenGroups open() {
    return open;
  }

  GroupSource source() {
    return source;
  }

  /** Makes a call on the console's context, and completes on the caller's. Thread-safe. */
  <T> Future<T> onContext(Supplier<Future<T>> call) {
    Context own = vertx.getOrCreateContext();
    Promise<T> promise = Promise.promise();
    audit.whenLoaded(
        v ->
            Future.succeededFuture()
                .compose(w -> closed ? Future.<T>failedFuture(CLOSED) : call.get())
                .onComplete(done -> own.runOnContext(w -> promise.handle(done))));
    return promise.future();
  }

  /** Computes a reply on the console's context and sends it. Thread-safe. */
  void reply(RoutingContext request, Supplier<Future<ActionRuns.Reply>> call) {
    onContext(call)
        .onSuccess(reply -> Responses.json(request, reply.status(), reply.body()))
        .onFailure(cause -> fail(request, cause));
  }

  void ok(RoutingContext request, Supplier<Future<JsonObject>> call) {
    reply(request, () -> call.get().map(body -> new ActionRuns.Reply(200, body)));
  }

  static void fail(RoutingContext request, Throwable cause) {
    Responses.error(
        request,
        cause instanceof IllegalArgumentException ? 400 : 503,
        Words.plain(cause.getMessage()));
  }

  /** Returns the caller's name and role, and the security warnings. Thread-safe. */
  JsonObject access(RoutingContext request) {
    return setup.security().toJson(request, audit.warning());
  }

  /** Returns the body of the {@code capabilities} endpoint. Thread-safe. */
  JsonObject capabilities(RoutingContext request) {
    JsonArray endpoints = JsonArray.of("capabilities", "groups");
    JsonObject all =
        new JsonObject()
            .put("apiVersion", 1)
            .put("kind", "groups")
            .put("access", access(request))
            .put("readOnly", !setup.hasActions())
            .put("actions", new JsonArray())
            .put("endpoints", setup.hasAudit() ? endpoints.add("audit") : endpoints)
            .put("versions", Versions.toJson())
            .put("limits", setup.options().toJson());
    source.describe(all);
    return RoleGuard.restrict(all, setup.security().caller(request));
  }
}
