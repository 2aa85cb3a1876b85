package io.vertxraft.examples.cluster;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.healthchecks.HealthCheckHandler;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertxraft.GracefulStop;
import java.util.Locale;
import java.util.Objects;

/** A shopping cart in a clustered web session, priced by a service on the clustered event bus. */
final class Shop extends VerticleBase {
  private static final String PRICES = "prices";
  private static final int QUOTE_ATTEMPTS = 3;

  private final String name;
  private final SocketAddress address;
  private final HealthChecks readiness;
  private SessionHandler sessions;

  Shop(String name, SocketAddress address, HealthChecks readiness) {
    this.name = name;
    this.address = address;
    this.readiness = readiness;
  }

  @Override
  public Future<?> start() {
    sessions =
        SessionHandler.create(ClusteredSessionStore.create(vertx))
            .setNagHttps(false)
            .setCookieHttpOnlyFlag(true)
            .setCookieSameSite(CookieSameSite.STRICT);
    Router router = Router.router(vertx);
    // Before the session handler, so that a probe creates no session.
    // A node of the cluster is never a witness, so it serves whenever it is ready.
    // No regular expression: the handler takes what follows the route's path for a check's name.
    HealthCheckHandler health = HealthCheckHandler.createWithHealthChecks(readiness);
    router.get("/health").handler(health);
    router.get("/health/serving").handler(health);
    router.route().handler(sessions);
    router.get("/").handler(this::show);
    router.post("/cart").handler(this::add);
    HttpServer server = vertx.createHttpServer().requestHandler(router);
    GracefulStop.install(vertx, server);
    return vertx
        .eventBus()
        .consumer(PRICES, this::price)
        .completion()
        .compose(registered -> server.listen(address));
  }

  private void price(Message<Integer> packets) {
    packets.reply("That is " + 3 * packets.body() + " euros, says " + name + ".");
  }

  private static int items(RoutingContext http) {
    return Objects.requireNonNullElse(http.session().get("items"), 0);
  }

  /** Stores the session before responding, because the next request goes to another node. */
  private void add(RoutingContext http) {
    http.session().put("items", items(http) + 1);
    sessions
        .flush(http)
        .compose(stored -> respond(http, 303, "Location", "/", ""))
        .onFailure(http::fail);
  }

  private void show(RoutingContext http) {
    int items = items(http);
    sessions
        .flush(http)
        .compose(stored -> quote(items, QUOTE_ATTEMPTS))
        .map(price -> page(items, price))
        .compose(page -> respond(http, 200, "Content-Type", "text/html; charset=utf-8", page))
        .onFailure(http::fail);
  }

  private String page(int items, String price) {
    return String.format(
        Locale.ROOT,
        """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>Tea shop</title>
      <link rel="icon" href="data:,">
      <main style="font-family: system-ui, sans-serif; max-width: 32rem; margin: 3rem auto">
        <h1>Tea shop</h1>
        <p>Your cart holds <strong id="items">%d</strong> packets of tea.</p>
        <p id="price">%s</p>
        <form method="post" action="/cart"><button>Add a packet</button></form>
        <p>This page came from <strong id="node">%s</strong>. Kill any node: your cart stays.</p>
      </main>
      """,
        items,
        price,
        name);
  }

  /**
   * A dead node's consumer stays registered until its session expires, so a request may need a
   * retry.
   */
  private Future<String> quote(int items, int attempts) {
    return vertx
        .eventBus()
        .<String>request(PRICES, items, new DeliveryOptions().setSendTimeout(1_000))
        .map(Message::body)
        .recover(
            failure ->
                attempts > 1
                    ? quote(items, attempts - 1)
                    : Future.succeededFuture("There is no price right now."));
  }

  /** Closes the connection, so that the load balancer picks a node for every request. */
  private static Future<Void> respond(
      RoutingContext http, int status, String header, String value, String body) {
    return http.response()
        .setStatusCode(status)
        .putHeader(header, value)
        .putHeader("Cache-Control", "no-store")
        .putHeader("Connection", "close")
        .end(body);
  }
}
