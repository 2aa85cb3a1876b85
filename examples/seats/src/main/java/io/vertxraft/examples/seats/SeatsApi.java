package io.vertxraft.examples.seats;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.streams.ReadStream;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.CorsHandler;
import io.vertx.ext.web.handler.StaticHandler;
import io.vertxraft.GracefulStop;
import io.vertxraft.app.Event;
import io.vertxraft.app.HttpFailures;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.Revised;
import io.vertxraft.examples.seats.Theatre.Buy;
import io.vertxraft.examples.seats.Theatre.Changed;
import io.vertxraft.examples.seats.Theatre.Hold;
import io.vertxraft.examples.seats.Theatre.Plan;
import io.vertxraft.examples.seats.Theatre.Status;
import java.util.List;
import java.util.Map;

/** The HTTP API and the page. Every node serves both. */
final class SeatsApi extends VerticleBase {
  private static final String TOKEN = "Buyer-Token";

  private final RaftApp<Theatre> app;
  private final SocketAddress address;
  private final List<String> servers;
  private GracefulStop stop;

  /**
   * Creates the API of one node.
   *
   * @param servers the URLs that the page may fail over to; none behind a load balancer
   */
  SeatsApi(RaftApp<Theatre> app, SocketAddress address, List<String> servers) {
    this.app = app;
    this.address = address;
    this.servers = servers;
  }

  @Override
  public Future<?> start() {
    Router router = Router.router(vertx);
    if (!servers.isEmpty()) {
      router
          .route("/api/*")
          .handler(
              CorsHandler.create()
                  .addOrigins(servers)
                  .allowedMethod(HttpMethod.PUT)
                  .allowedHeader(TOKEN));
    }
    router.get("/api/node").respond(http -> describeNode());
    router.get("/api/seats").respond(http -> app.read(new Plan()).map(SeatsApi::toJson));
    router.get("/api/events").handler(this::streamEvents);
    router
        .put("/api/seats/:seat/hold")
        .respond(http -> app.apply(new Hold(http.pathParam("seat"), token(http))));
    router
        .put("/api/seats/:seat/purchase")
        .respond(
            http ->
                app.apply(new Buy(http.pathParam("seat"), token(http)))
                    .map(ticket -> JsonObject.of("ticket", ticket)));
    router.get().handler(StaticHandler.create("io/vertxraft/examples/seats/page"));
    router.route().failureHandler(SeatsApi::badRequest).failureHandler(HttpFailures::respond);
    HttpServer server = vertx.createHttpServer().requestHandler(router);
    stop = GracefulStop.of(vertx, server);
    return server.listen(address);
  }

  private static String token(RoutingContext http) {
    return http.request().getHeader(TOKEN);
  }

  private static void badRequest(RoutingContext http) {
    if (http.failure() instanceof IllegalArgumentException invalid) {
      http.response().setStatusCode(400);
      http.json(JsonObject.of("error", "INVALID", "message", invalid.getMessage()));
    } else {
      http.next();
    }
  }

  private Future<JsonObject> describeNode() {
    return app.node()
        .status()
        .map(
            status ->
                JsonObject.of(
                    "nodeId",
                    status.getNodeId(),
                    "leaderId",
                    status.getLeaderId(),
                    "console",
                    app.consoleUrl(),
                    "servers",
                    servers));
  }

  /** Sends the plan, and then every later change, as server-sent events. */
  private void streamEvents(RoutingContext http) {
    stop.addStream(http.request());
    app.readWithRevision(new Plan()).onComplete(plan -> follow(plan, http.response()), http::fail);
  }

  private void follow(Revised<Map<String, Status>> plan, HttpServerResponse response) {
    if (response.closed() || response.ended()) {
      return;
    }
    response.setChunked(true).putHeader("Content-Type", "text/event-stream");
    send(response, "plan", toJson(plan.value()));
    ReadStream<Event<Changed>> changes = app.events(Changed.class, plan.revision());
    response.endHandler(ended -> changes.handler(null)).drainHandler(drained -> changes.resume());
    // The page reconnects when the response ends, and starts again from a plan.
    changes.exceptionHandler(failure -> response.end()).endHandler(ended -> response.end());
    changes.handler(
        event -> {
          send(response, "change", toJson(Map.of(event.value().seat(), event.value().status())));
          if (response.writeQueueFull()) {
            changes.pause();
          }
        });
  }

  private static void send(HttpServerResponse response, String type, JsonObject data) {
    response.write("event: " + type + "\ndata: " + data.encode() + "\n\n");
  }

  private static JsonObject toJson(Map<String, Status> seats) {
    JsonObject json = new JsonObject();
    seats.forEach(json::put);
    return json;
  }
}
