package io.vertxraft.server.impl.http;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.impl.context.OwnPort;
import io.vertxraft.impl.options.OwnHost;
import io.vertxraft.metrics.impl.Exposition;
import io.vertxraft.server.impl.config.HttpOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Serves the requests of the {@link OperationsPort}. */
public final class HttpVerticle extends VerticleBase {
  /** Requests in flight at shutdown are aborted after this time. */
  private static final long SHUTDOWN_GRACE_MS = 5_000;

  private static final long WARNING_INTERVAL_MS = 1_000;

  private final HttpOptions options;
  private final String nodeId;
  private final Path auditFile;
  private final HttpApplication application;
  private final String dataPath;
  private final HttpSecurity security;
  private final Backend backend;
  private final PrometheusMeterRegistry registry;
  private final Responses responses;
  private final HttpBudget budget;
  private Consumer<List<String>> warningHandler = current -> {};
  private List<String> warnings = List.of();
  private long warningTimer = -1;
  private BlockingWork blocking;
  private RoleCheck roles;
  private HealthRoutes health;
  private RaftConsole console;
  private HttpServer server;
  private boolean retiring;
  private boolean refusing;

  /** Creates a verticle for a started node or host. It does not close {@code security}. */
  public HttpVerticle(
      HttpOptions options,
      String nodeId,
      Path auditFile,
      HttpApplication application,
      HttpSecurity security,
      Backend backend,
      PrometheusMeterRegistry registry) {
    this.application = application;
    this.dataPath = application.paths().stream().findFirst().orElse(null);
    this.security = security;
    this.options = options;
    this.nodeId = nodeId;
    this.auditFile = auditFile;
    this.backend = backend;
    this.registry = registry;
    String limit = "--http-connections-max";
    this.budget =
        new HttpBudget(
            options.connectionsMax(),
            (options.idleTimeoutMs() + 999) / 1_000,
            alarm -> alarm.replace(limit, options.kind().option(limit)),
            this::publishWarnings);
    this.responses = new Responses(backend::leaderId, budget);
  }

  /** Returns the bound port. */
  public int port() {
    return server.actualPort();
  }

  @Override
  public Future<?> start() {
    blocking = new BlockingWork(vertx);
    roles = new RoleCheck(vertx, security.access());
    server =
        vertx
            .createHttpServer(httpOptions())
            .invalidRequestHandler(this::invalid)
            .requestHandler(checked(routes()));
    budget.bind(registry);
    warningTimer = vertx.setPeriodic(0, WARNING_INTERVAL_MS, id -> publishWarnings());
    return backend
        .start(vertx, registry)
        .compose(started -> blocking.run(() -> OwnHost.listenable(options.host())))
        .compose(host -> OwnPort.address(vertx, host, options.port()))
        .compose(address -> budget.listen(server, address))
        .recover(cause -> Future.failedFuture(new ListenException(options.address(), cause)))
        .compose(
            listening ->
                security.certificate() == null
                    ? Future.succeededFuture()
                    : security.certificate().attach(listening));
  }

  /** Sets the receiver of this port's current warnings. Call it before the start. */
  public void warningHandler(Consumer<List<String>> handler) {
    warningHandler = handler;
  }

  private void publishWarnings() {
    List<String> current = new ArrayList<>(budget.warnings());
    current.addAll(security.warnings());
    if (!current.equals(warnings)) {
      warnings = current;
      warningHandler.accept(current);
    }
  }

  /**
   * Starts draining: {@code /health} reports down, and clients are asked to reconnect. Requests are
   * still served.
   */
  public void retire() {
    context.runOnContext(
        v -> {
          retiring = true;
          health.retire(shuttingDown());
        });
  }

  private String shuttingDown() {
    return nodeId + " is shutting down: use another member";
  }

  /** Rejects data requests from now on, so that the remaining clients fail over. */
  public void refuse() {
    context.runOnContext(v -> refusing = true);
  }

  @Override
  public Future<?> stop() {
    backend.stop();
    vertx.cancelTimer(warningTimer);
    if (server == null) {
      // Building the routes has failed.
      return Future.succeededFuture();
    }
    return console
        .close()
        .eventually(() -> budget.shutdown(SHUTDOWN_GRACE_MS))
        .eventually(blocking::close);
  }

  private HttpServerOptions httpOptions() {
    HttpServerOptions http = HttpBudget.serverOptions(application.acceptsCleartextHttp2());
    if (security.certificate() != null) {
      security.certificate().applyTo(http);
    }
    return http;
  }

  /** Data requests have their own router, so that no spelling of a path can skip the role check. */
  private Handler<HttpServerRequest> routes() {
    HttpServices services = backend.services(vertx, registry, responses, options.adminActions());
    Router data = Router.router(vertx);
    application.addRoutes(data, services);
    addFallbacks(data);
    Router operations = operations(services);
    return request -> {
      if (!isData(request)) {
        operations.handle(request);
      } else if (roles.admits(request, application.roleFor(request))) {
        data.handle(request);
      }
    };
  }

  private boolean isData(HttpServerRequest request) {
    String path = request.path();
    return dataPath != null
        && path.startsWith(dataPath)
        && (path.length() == dataPath.length() || path.charAt(dataPath.length()) == '/');
  }

  private Router operations(HttpServices services) {
    Router router = Router.router(vertx);
    health = new HealthRoutes(vertx, backend, responses, roles);
    readOnly(router, "/health", health);
    readOnly(router, "/health/serving", health::serving);
    readOnly(router, "/health/live", health::live);
    readOnly(router, "/health/stop", new StopRoute(context, backend, responses));
    readOnly(router, "/metrics", roles.require(AccessRole.MONITOR, this::scrape));
    console = console(services);
    SnapshotRoute route = new SnapshotRoute(vertx, backend, responses, console);
    String actions = options.kind().option("--admin-actions");
    Handler<RoutingContext> snapshot =
        services.adminActions()
            ? route
            : context -> reject(context, 403, "admin actions are turned off by " + actions);
    router.post(SnapshotRoute.PATH).handler(route::auditDenial);
    router.route(SnapshotRoute.PATH).handler(roles.require(AccessRole.ADMIN, snapshot));
    router.route("/raft/*").subRouter(console.router());
    if (application.redirectsToConsole()) {
      readOnly(router, "/", request -> request.redirect("raft/"));
    }
    addFallbacks(router);
    return router;
  }

  private RaftConsole console(HttpServices services) {
    RaftConsoleBuilder builder =
        backend.console(vertx).options(options.page()).accessControl(security.access());
    if (auditFile != null) {
      builder.auditFile(auditFile);
    }
    if (security.certificate() != null) {
      builder.securityWarnings(security.certificate()::warnings);
    }
    if (services.adminActions()) {
      builder.enableActions(security.access()).enableBackups();
    }
    application.extendConsole(builder, services);
    return builder.build();
  }

  private void addFallbacks(Router router) {
    List<String> paths = new ArrayList<>(application.paths());
    paths.addAll(List.of("/health", "/metrics", "/raft/"));
    String unknown = "unknown path; use " + String.join(", ", paths) + " or " + SnapshotRoute.PATH;
    // A 404 of a witness would deny data that the other members have.
    Problem problem =
        application.isWitness()
            ? Problem.rejected(503, nodeId + " is a witness, and has no state: use a data member")
            : Problem.rejected(404, unknown);
    router
        .route()
        .handler(
            roles.require(
                AccessRole.MONITOR, context -> responses.problem(context.request(), problem)));
    router
        .route()
        .failureHandler(context -> responses.problem(context.request(), problemOf(context)));
    // The router reports these for a path that it cannot decode, bypassing failure handlers.
    router.errorHandler(400, context -> reject(context, 400, "the path cannot be decoded"));
  }

  private void reject(RoutingContext context, int code, String message) {
    responses.problem(context.request(), Problem.rejected(code, message));
  }

  private Handler<HttpServerRequest> checked(Handler<HttpServerRequest> next) {
    RequestCheck check =
        new RequestCheck(
            options.kind().option("--allowed-hosts"),
            options.page().getAllowedHosts(),
            application.probesTakeAnyHost());
    return request -> {
      if (retiring) {
        Responses.askToReconnect(request);
      }
      RequestCheck.Refusal refusal = check.check(request);
      if (refusal == null) {
        if (isLetIn(request)) {
          next.handle(request);
        }
        return;
      }
      responses.problem(request, refusal.problem());
      if (refusal.isFinal()) {
        request.connection().close();
      }
    };
  }

  private static Problem problemOf(RoutingContext context) {
    int code = context.statusCode();
    return code >= 400 && code < 500
        ? Problem.rejected(code, "malformed request")
        : Problem.of(context.failure());
  }

  private void readOnly(Router router, String path, Handler<RoutingContext> handler) {
    router.route(HttpMethod.GET, path).handler(handler);
    router.route(HttpMethod.HEAD, path).handler(handler);
    router
        .route(path)
        .handler(context -> responses.methodNotAllowed(context.request(), "GET, HEAD"));
  }

  /** Rendering takes milliseconds, so it runs off the event loop. */
  private void scrape(RoutingContext context) {
    backend
        .sampleMetrics()
        .compose(sampled -> blocking.run(() -> Exposition.of(registry.scrape())))
        .onComplete(
            text -> {
              context
                  .response()
                  .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8");
              responses.bytes(context.request(), 200, Buffer.buffer(text));
            },
            context::fail);
  }

  /** Returns whether the request is admitted; otherwise sends the rejection. */
  private boolean isLetIn(HttpServerRequest request) {
    if (!isData(request)) {
      return true;
    }
    String refusal = refusing ? shuttingDown() : budget.refusal(request);
    if (refusal != null) {
      Responses.askToReconnect(request);
      responses.problem(request, Problem.rejected(503, refusal));
    }
    return refusal == null;
  }

  /** Responds to a request that is not valid HTTP, and closes the connection. */
  private void invalid(HttpServerRequest request) {
    Throwable cause = request.decoderResult().cause();
    int code = 400;
    if (cause instanceof TooLongHttpLineException) {
      code = 414;
    } else if (cause instanceof TooLongHttpHeaderException) {
      code = 431;
    }
    String message = cause == null ? "not an HTTP request" : String.valueOf(cause.getMessage());
    responses.problem(request, Problem.rejected(code, "malformed request: " + message));
    request.connection().close();
  }
}
