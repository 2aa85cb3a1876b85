package io.vertxraft.examples.webhooks;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.HttpException;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.HttpFailures;
import io.vertxraft.app.Idempotent;
import io.vertxraft.examples.webhooks.Webhooks.Accept;
import io.vertxraft.examples.webhooks.Webhooks.Delivery;
import io.vertxraft.examples.webhooks.Webhooks.Find;
import java.util.UUID;

/** The HTTP API, which every member serves. */
record WebhooksApi(AppClient app) {
  private static final int EVENT_BYTES_MAX = 64 * 1024;

  Router router(Vertx vertx) {
    Router router = Router.router(vertx);
    router
        .postWithRegex("/receivers/(?<receiver>[a-z0-9-]{1,63})/events")
        .consumes("application/json")
        .handler(BodyHandler.create(false).setBodyLimit(EVENT_BYTES_MAX))
        .respond(this::accept);
    router
        .getWithRegex("/deliveries/(?<id>\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12})")
        .respond(
            http ->
                app.read(new Find(UUID.fromString(http.pathParam("id")))).map(WebhooksApi::show));
    router.route().failureHandler(HttpFailures::respond);
    return router;
  }

  private Future<JsonObject> accept(RoutingContext http) {
    String key = Idempotent.keyIn(http.request().getHeader("Idempotency-Key"));
    return app.apply(Idempotent.of(key, new Accept(http.pathParam("receiver"), eventOf(http))))
        .map(
            id -> {
              http.response().setStatusCode(202).putHeader("Location", "/deliveries/" + id);
              return JsonObject.of("id", id.toString());
            });
  }

  /** Checks the text, but keeps it, because encoding it again could round its numbers. */
  private static String eventOf(RoutingContext http) {
    String event = http.body().isEmpty() ? "" : http.body().asString();
    try {
      new JsonObject(event);
      return event;
    } catch (DecodeException noObject) {
      throw new HttpException(400);
    }
  }

  private static JsonObject show(Delivery delivery) {
    if (delivery == null) {
      throw new HttpException(404);
    }
    return JsonObject.of("status", delivery.status(), "httpStatus", delivery.httpStatus())
        .put("attempts", delivery.attempts())
        .put("expiresAt", delivery.expiresAt());
  }
}
