package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.ext.healthchecks.CheckResult;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.console.AccessControl;
import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.logging.Logs;
import io.vertxraft.metrics.RaftHealth;
import io.vertxraft.metrics.RaftMetrics;
import java.lang.System.Logger;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;

/** Serves the console at {@code /raft/}, with {@code /metrics} and the health checks. */
final class ConsoleServer {
  private static final Logger LOG = Logs.of(RaftApp.class);
  private static final long HEALTH_TIMEOUT_MS = 2_000;
  private static final String AUDIT_FILE = "audit.jsonl";

  private final Vertx vertx;
  private final RaftNode node;
  private final RaftAppOptions all;
  private final AppConsoleOptions options;
  private final Path data;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  private RaftConsole console;
  private HttpServer server;

  /**
   * Creates a server that is not listening yet.
   *
   * @param data the data directory, for the audit log; null to keep that in memory
   */
  ConsoleServer(Vertx vertx, RaftNode node, RaftAppOptions options, Path data) {
    this.vertx = vertx;
    this.node = node;
    this.all = options;
    this.options = options.getConsole();
    this.data = data;
  }

  /**
   * Refuses to let anyone on the network change the group.
   *
   * @throws IllegalArgumentException with the remedy
   */
  static void requireProtectedActions(AppConsoleOptions options) {
    if (options.isActions() && options.getCredentials() == null && !isLoopback(options)) {
      throw new IllegalArgumentException(
          format(
              "console.actions is enabled on '%s' without authentication, so anyone could remove"
                  + " members: set console.credentials, or use a loopback address",
              options.getHost()));
    }
  }

  /** Returns the problems of a console that can be reached from other machines. */
  static List<String> warnings(AppConsoleOptions options) {
    if (isLoopback(options)) {
      return List.of();
    }
    if (options.getCredentials() == null) {
      return List.of(
          format(
              "the console listens on '%s' without authentication: set console.credentials, or use"
                  + " a loopback address",
              options.getHost()));
    }
    return options.getTlsCert() != null
        ? List.of()
        : List.of(
            format(
                "the console accepts tokens on '%s' without TLS: set console.tlsCert and"
                    + " console.tlsKey",
                options.getHost()));
  }

  private static boolean isLoopback(AppConsoleOptions options) {
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(options.getHost());
    return literal == null
        ? options.getHost().equalsIgnoreCase("localhost")
        : literal.isLoopbackAddress();
  }

  /** Starts listening, and returns the console's URL. */
  Future<String> start() {
    for (String warning : warnings(options)) {
      LOG.log(Logger.Level.WARNING, warning);
      node.advertise(RaftStatus.WARNING, warning);
    }
    AccessControlOptions access =
        new AccessControlOptions().setCredentialsFile(options.getCredentials());
    return RaftMetrics.bind(vertx, node, registry, all.getMetrics())
        .compose(bound -> AccessControl.create(vertx, access))
        .compose(control -> listen(routes(control)));
  }

  private Router routes(AccessControl access) {
    RaftConsoleBuilder builder =
        RaftConsole.builder(vertx, node)
            .options(options.getPage())
            .accessControl(access)
            .securityWarnings(() -> warnings(options))
            .describe("raft", all.getRaft()::toJson);
    if (options.isActions()) {
      builder.enableActions(access);
    }
    if (data != null) {
      builder.auditFile(data.resolve(AUDIT_FILE));
    }
    if (options.isShowPayloads()) {
      builder.showPayloads(ConsoleServer::describe);
    }
    console = builder.build();
    Router router = Router.router(vertx);
    router.get("/").handler(request -> request.redirect("raft/"));
    router.route("/raft/*").subRouter(console.router());
    router.get("/metrics").handler(access.require(AccessRole.MONITOR)).handler(this::scrape);
    router.get("/health").handler(health(RaftHealth.readiness(node), access));
    router.get("/health/live").handler(health(RaftHealth.liveness(node), access));
    return router;
  }

  private static Object describe(Buffer command) {
    Frame frame = Frame.parse(command);
    Object content;
    try {
      content = frame.payload().toJsonValue();
    } catch (RuntimeException notJson) {
      content = format("%d bytes", frame.payload().length());
    }
    return new JsonObject().put(frame.tag(), content);
  }

  private void scrape(RoutingContext request) {
    request.response().putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
    vertx.executeBlocking(() -> registry.scrape(), false).onComplete(request::end, request::fail);
  }

  /** Probes need no credentials, but only callers with a role see the details. */
  private Handler<RoutingContext> health(Handler<Promise<Status>> procedure, AccessControl access) {
    HealthChecks checks = HealthChecks.create(vertx).register("raft", HEALTH_TIMEOUT_MS, procedure);
    return request ->
        checks
            .checkStatus()
            .onComplete(
                result -> {
                  boolean isUp = CheckResult.isUp(result);
                  String outcome = isUp ? "UP" : "DOWN";
                  request.response().setStatusCode(isUp ? 200 : 503);
                  request.json(
                      access.identify(request.request()).has(AccessRole.MONITOR)
                          ? result.toJson()
                          : JsonObject.of("status", outcome, "outcome", outcome));
                },
                request::fail);
  }

  private Future<String> listen(Router router) {
    HttpServerOptions http =
        new HttpServerOptions().setHost(options.getHost()).setPort(options.getPort());
    if (options.getTlsCert() != null) {
      http.setSsl(true)
          .setKeyCertOptions(
              new PemKeyCertOptions()
                  .setCertPath(options.getTlsCert())
                  .setKeyPath(options.getTlsKey()));
    }
    server = vertx.createHttpServer(http).requestHandler(router);
    return server
        .listen()
        .map(listening -> url())
        .recover(
            cause ->
                Future.failedFuture(
                    new IllegalStateException(
                        format(
                            "the console cannot listen on %s:%d (%s): check the option console;"
                                + " members on one machine need different ports",
                            options.getHost(), options.getPort(), cause.getMessage()),
                        cause)));
  }

  private String url() {
    String host = options.getHost();
    boolean isWildcard = host.equals("0.0.0.0") || host.equals("::");
    String url =
        format(
            "%s://%s:%d/raft/",
            options.getTlsCert() == null ? "http" : "https",
            isWildcard ? "localhost" : host.contains(":") ? "[" + host + "]" : host,
            server.actualPort());
    if (!isWildcard) {
      node.advertise(RaftStatus.CONSOLE_URL, url);
    }
    return url;
  }

  Future<Void> close() {
    Future<Void> ended = console == null ? Future.succeededFuture() : console.close();
    return ended
        .eventually(() -> server == null ? Future.succeededFuture() : server.close())
        .andThen(closed -> registry.close());
  }
}
