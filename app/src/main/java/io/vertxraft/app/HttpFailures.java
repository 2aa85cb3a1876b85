package io.vertxraft.app;

import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.app.impl.member.HttpOutcome;

/**
 * Turns failed calls into HTTP responses that tell the caller whether a retry is safe.
 *
 * <pre>{@code
 * router.route().failureHandler(HttpFailures::respond);
 * }</pre>
 */
public final class HttpFailures {
  private static final String PASSED_ON = HttpFailures.class.getName();

  private HttpFailures() {}

  /**
   * Responds with {@code {"error": code, "message": text}}. The status is 409 for the {@linkplain
   * StateIndex#DUPLICATE duplicate} of an index, 422 for another refusal or for data that a row or
   * log entry cannot hold, 413 for a call that is too large, 400 for one that is invalid or cannot
   * be encoded, 404 or 410 for a group that is unknown or destroyed, 507 if the state is full, 503
   * for other rejections and a {@link TemporaryRefusalException}, which are safe to retry, and 500
   * if the outcome is unknown or the handler has {@linkplain WriteHandler#FAILED failed}. Other
   * failures go to the next handler.
   */
  public static void respond(RoutingContext context) {
    HttpOutcome outcome = HttpOutcome.of(context.failure());
    if (outcome == null || context.response().headWritten()) {
      passOn(context);
    } else {
      context.response().setStatusCode(outcome.status());
      context.json(
          new JsonObject()
              .put("error", outcome.code())
              .put("message", context.failure().getMessage()));
    }
  }

  /** As a router's error handler, this would be called again by {@code next()}, without end. */
  private static void passOn(RoutingContext context) {
    if (context.get(PASSED_ON) == null) {
      context.put(PASSED_ON, true).next();
    }
  }
}
