package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.impl.text.Words;
import io.vertxraft.impl.net.Hosts;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Sets the security headers and rejects requests with a disallowed {@code Host}. Drops requests
 * that are already closed or answered.
 */
public final class RequestGuard {
  static final String CONTENT_SECURITY_POLICY =
      "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " object-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private static final Set<String> LOOPBACK_NAMES =
      Set.of("localhost", "127.0.0.1", "[::1]", "::1");

  private final Set<String> allowedHosts = new HashSet<>();

  public RequestGuard(List<String> allowedHosts) {
    allowedHosts.forEach(host -> this.allowedHosts.add(host.toLowerCase(Locale.ROOT)));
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
    if (isAllowed(host, isLoopback(context.request()))) {
      context.next();
    } else {
      Responses.error(
          context,
          403,
          format(
              "host '%s' is not allowed; add it to the console option allowedHosts",
              Words.plain(host)));
    }
  }

  public boolean isAllowed(String host, boolean overLoopback) {
    boolean known = allowedHosts.contains(host) || (overLoopback && LOOPBACK_NAMES.contains(host));
    return known || (allowedHosts.isEmpty() && !overLoopback);
  }

  private static boolean isLoopback(HttpServerRequest request) {
    SocketAddress local = request.connection().localAddress();
    return local != null && local.isInetSocket() && Hosts.isLoopback(local.hostAddress());
  }
}
