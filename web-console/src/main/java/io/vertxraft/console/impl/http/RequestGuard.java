package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.impl.net.Hosts;
import io.vertxraft.impl.net.Queries;
import io.vertxraft.impl.text.Words;
import java.util.List;
import java.util.Locale;

/**
 * Sets the security headers and rejects requests with a disallowed {@code Host} or a malformed
 * query. Drops requests that are already closed or answered.
 */
final class RequestGuard {
  static final String CONTENT_SECURITY_POLICY =
      "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " object-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private final List<String> allowedHosts;

  RequestGuard(List<String> allowedHosts) {
    this.allowedHosts = List.copyOf(allowedHosts);
  }

  void handle(RoutingContext context) {
    HttpServerResponse response = context.response();
    if (response.closed() || response.headWritten()) {
      // The client disconnected, or got a response, during the application's authentication.
      return;
    }
    response
        .putHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY)
        .putHeader("X-Content-Type-Options", "nosniff")
        .putHeader("X-Frame-Options", "DENY")
        .putHeader("Referrer-Policy", "no-referrer")
        .putHeader("Cross-Origin-Opener-Policy", "same-origin")
        .putHeader("Cross-Origin-Resource-Policy", "same-origin")
        .putHeader("Cache-Control", "no-store");
    HostAndPort authority = context.request().authority();
    String host = authority == null ? "" : authority.host().toLowerCase(Locale.ROOT);
    String malformed = Queries.problem(context.request().query());
    if (!Hosts.isAllowed(host, allowedHosts, context.request().connection().localAddress())) {
      Responses.error(
          context,
          403,
          format(
              "host '%s' is not allowed; add it to the console option allowedHosts",
              Words.plain(host)));
    } else if (malformed != null) {
      Responses.error(context, 400, malformed);
    } else {
      context.next();
    }
  }
}
