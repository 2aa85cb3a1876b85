package io.vertxraft.server.impl.http;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.AccessControl;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.impl.access.Denial;

/** Checks the caller's role, and rejects requests in the error format of this server. */
final class RoleCheck {
  /** Lets a client that is still sending read the response before its connection closes. */
  private static final long LINGER_MS = 1_000;

  private final Vertx vertx;
  private final AccessControl access;

  RoleCheck(Vertx vertx, AccessControl access) {
    this.vertx = vertx;
    this.access = access;
  }

  /** Returns whether the caller has a role, without responding. */
  boolean has(HttpServerRequest request, AccessRole role) {
    return !access.isEnabled() || access.identify(request).has(role);
  }

  /** Returns whether the request is admitted; otherwise sends the rejection. */
  boolean admits(HttpServerRequest request, AccessRole role) {
    Denial denial = access.isEnabled() ? Denial.of(request, access.identify(request), role) : null;
    if (denial == null) {
      return true;
    }
    if (hasBody(request) && request.version() != HttpVersion.HTTP_2) {
      request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
      vertx.setTimer(LINGER_MS, id -> request.connection().close());
    }
    denial.body().put("outcome", Problem.REJECTED).putNull("leader");
    denial.send(request.response());
    return false;
  }

  private static boolean hasBody(HttpServerRequest request) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    return (length != null && !length.equals("0"))
        || request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
  }

  /** Returns a handler that calls {@code next} for admitted requests. */
  Handler<RoutingContext> require(AccessRole role, Handler<RoutingContext> next) {
    return context -> {
      if (admits(context.request(), role)) {
        next.handle(context);
      }
    };
  }
}
