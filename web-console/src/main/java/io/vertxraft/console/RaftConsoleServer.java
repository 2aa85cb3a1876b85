package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.impl.anonymous.AnonymousGuard;
import io.vertxraft.impl.context.OwnPort;
import io.vertxraft.impl.net.Hosts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * A standalone HTTP server for consoles. It listens on loopback, or on another address with TLS and
 * an authentication handler.
 *
 * <pre>{@code
 * RaftConsoleServer server = RaftConsoleServer.create(vertx).show("/", console);
 * server.listen().onSuccess(listening -> System.out.println(server.address()));
 * }</pre>
 *
 * <p>All methods may be called from any thread.
 */
public final class RaftConsoleServer {
  private static final int UNAVAILABLE = 503;

  private final Vertx vertx;
  private final HttpServerOptions options;
  private final Map<String, Shown> shown = new LinkedHashMap<>();
  private Handler<RoutingContext> guard;
  private boolean unprotected;
  private HttpServer server;
  private volatile Router routes;

  /** The console at a path, or the reason why it is unavailable. */
  private record Shown(RaftConsole console, String excuse) {}

  private RaftConsoleServer(Vertx vertx, HttpServerOptions options) {
    this.vertx = vertx;
    this.options = new HttpServerOptions(options);
    this.routes = Router.router(vertx);
  }

  /** Creates a server for 127.0.0.1 and a free port. */
  public static RaftConsoleServer create(Vertx vertx) {
    return create(vertx, new HttpServerOptions().setHost("127.0.0.1").setPort(0));
  }

  /**
   * Creates a server that is not listening yet.
   *
   * @param options host, port, TLS and limits; copied. Vert.x's default host is the wildcard
   *     address, which requires TLS and {@link #authenticate}, or {@link #unprotected}
   */
  public static RaftConsoleServer create(Vertx vertx, HttpServerOptions options) {
    return new RaftConsoleServer(vertx, options);
  }

  /**
   * Sets the authentication handler, such as one from vertx-web. It must call {@code next()} or end
   * the response. Call this before {@link #listen}.
   */
  public synchronized RaftConsoleServer authenticate(Handler<RoutingContext> handler) {
    if (server != null) {
      throw new IllegalStateException(
          "the server is already listening: call authenticate before listen");
    }
    guard = Objects.requireNonNull(handler, "handler");
    return this;
  }

  /**
   * States that the network is trusted, so that the server may listen beyond loopback without TLS
   * or authentication, for example behind a proxy that ends TLS. Call this before {@link #listen}.
   */
  public synchronized RaftConsoleServer unprotected() {
    unprotected = true;
    return this;
  }

  /**
   * Mounts a console at a path, replacing the previous one. May be called while listening.
   *
   * @param path a path that begins and ends with a slash, such as {@code /} or {@code /n1/}
   */
  public RaftConsoleServer show(String path, RaftConsole console) {
    return put(path, new Shown(Objects.requireNonNull(console, "console"), null));
  }

  /** Makes a path respond with 503 and the given reason. */
  public RaftConsoleServer excuse(String path, String reason) {
    return put(path, new Shown(null, reason));
  }

  private synchronized RaftConsoleServer put(String path, Shown what) {
    if (!path.startsWith("/") || !path.endsWith("/")) {
      throw new IllegalArgumentException(format("path '%s' must begin and end with a slash", path));
    }
    shown.put(path, what);
    routes = route();
    return this;
  }

  private Router route() {
    Router router = Router.router(vertx);
    if (guard != null) {
      router.route().handler(guard);
    }
    router.route().handler(AnonymousGuard::admit);
    // Longest path first, because "/" matches everything.
    shown.keySet().stream()
        .sorted((a, b) -> Integer.compare(b.length(), a.length()))
        .forEach(path -> mount(router, path, shown.get(path)));
    return router;
  }

  private static void mount(Router router, String path, Shown what) {
    if (what.console() != null) {
      router.route(path + "*").subRouter(what.console().router());
    } else {
      router
          .route(path + "*")
          .handler(
              request -> {
                request.response().putHeader("Content-Type", "text/plain; charset=utf-8");
                request.response().setStatusCode(UNAVAILABLE).end(what.excuse());
              });
    }
  }

  /**
   * Starts listening.
   *
   * @return a future that fails if the address cannot be bound, or if it is not a loopback address
   *     and lacks TLS or an authentication handler without being {@link #unprotected}
   */
  public synchronized Future<Void> listen() {
    if (server != null) {
      return Future.failedFuture(new IllegalStateException("the server is already listening"));
    }
    if ((guard == null || !options.isSsl())
        && !unprotected
        && !Hosts.isLoopback(options.getHost())) {
      return Future.failedFuture(
          new IllegalStateException(
              format(
                  "the console would listen on '%s' without %s: call authenticate(handler) and enable"
                      + " TLS in the HttpServerOptions, or use a loopback address. Or, if the network"
                      + " is trusted, call unprotected()",
                  options.getHost(), guard == null ? "authentication" : "TLS")));
    }
    routes = route();
    server = vertx.createHttpServer(options).requestHandler(request -> routes.handle(request));
    HttpServer created = server;
    return OwnPort.address(vertx, options.getHost(), options.getPort())
        .compose(address -> listenUnlessClosed(created, address))
        .recover(
            cause ->
                Future.failedFuture(
                    new IllegalStateException(
                        format(
                            "the console cannot listen on %s:%d (%s)",
                            options.getHost(), options.getPort(), cause.getMessage()),
                        cause)))
        .mapEmpty();
  }

  private synchronized Future<HttpServer> listenUnlessClosed(HttpServer created, SocketAddress at) {
    return created.equals(server) ? created.listen(at) : Future.failedFuture("it was closed");
  }

  /** Returns the bound port. The server must be listening. */
  public synchronized int port() {
    return server.actualPort();
  }

  /** Returns the base URL. The server must be listening. */
  public String address() {
    String scheme = options.isSsl() ? "https" : "http";
    String host =
        options.getHost().contains(":") ? "[" + options.getHost() + "]" : options.getHost();
    return format("%s://%s:%d/", scheme, host, port());
  }

  /** Stops listening. The consoles are not closed. Idempotent. */
  public synchronized Future<Void> close() {
    HttpServer listening = server;
    server = null;
    return listening == null
        ? Future.succeededFuture()
        : OwnPort.released(vertx, listening.close());
  }
}
