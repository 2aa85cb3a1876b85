package io.vertxraft.app;

import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;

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
   * Responds with {@code {"error": code, "message": text}}. The status is 422 for a refusal, 413 or
   * 400 for a write that is too large or invalid, 404 or 410 for a group that is unknown or
   * destroyed, 503 for other rejections, which are safe to retry, and 500 if the outcome is unknown
   * or the handler has {@linkplain WriteHandler#FAILED failed}. Other failures go to the next
   * handler.
   */
  public static void respond(RoutingContext context) {
    Throwable failure = context.failure();
    if (context.response().headWritten()) {
      passOn(context);
    } else if (failure instanceof CommandRefusedException refused) {
      end(context, refused.kind().equals(WriteHandler.FAILED) ? 500 : 422, refused.kind());
    } else if (failure instanceof RaftException.Rejected rejected) {
      int status =
          switch (rejected.reason()) {
            case TOO_LARGE -> 413;
            case INVALID_COMMAND, SKIPPED -> 400;
            case GROUP_NOT_FOUND -> 404;
            case GROUP_DESTROYED -> 410;
            default -> 503;
          };
      end(context, status, rejected.reasonName());
    } else if (failure instanceof RaftException unknown) {
      end(context, 500, unknown.reasonName());
    } else {
      passOn(context);
    }
  }

  /** As a router's error handler, this would be called again by {@code next()}, without end. */
  private static void passOn(RoutingContext context) {
    if (context.get(PASSED_ON) == null) {
      context.put(PASSED_ON, true).next();
    }
  }

  private static void end(RoutingContext context, int status, String code) {
    context.response().setStatusCode(status);
    context.json(
        new JsonObject().put("error", code).put("message", context.failure().getMessage()));
  }
}
