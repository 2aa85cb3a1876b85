package io.vertxraft.server.impl.http;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.HostAndPort;
import io.vertxraft.impl.net.Hosts;
import io.vertxraft.impl.net.Queries;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Rejects requests before routing: those with ambiguous framing or an ambiguous host (RFC 9112, 3.2
 * and 6.1), those with a malformed query, and DNS rebinding attempts.
 */
final class RequestCheck {
  private static final Set<String> PROBES =
      Set.of("/health", "/health/live", "/health/serving", "/health/stop", "/metrics");

  private final List<String> allowedHosts;
  private final String option;
  private final boolean probesTakeAnyHost;

  /**
   * Creates a check.
   *
   * @param option the name of the option that lists the hosts
   * @param allowedHosts accepted {@code Host} values; if empty, any name is accepted except over
   *     loopback
   * @param probesTakeAnyHost whether health checks and metrics are exempt
   */
  RequestCheck(String option, List<String> allowedHosts, boolean probesTakeAnyHost) {
    this.option = option;
    this.probesTakeAnyHost = probesTakeAnyHost;
    this.allowedHosts = List.copyOf(allowedHosts);
  }

  /**
   * The rejection of a request.
   *
   * @param problem the response
   * @param isFinal whether the connection must be closed
   */
  record Refusal(Problem problem, boolean isFinal) {
    private static Refusal end(String message) {
      return new Refusal(Problem.rejected(400, message), true);
    }

    private static Refusal of(int status, String message) {
      return new Refusal(Problem.rejected(status, message), false);
    }
  }

  /** Checks a request; returns null if it is acceptable. */
  Refusal check(HttpServerRequest request) {
    List<String> hosts = request.headers().getAll(HttpHeaders.HOST);
    if (hosts.size() > 1) {
      return Refusal.end(
          String.format(Locale.ROOT, "Host is given %d times; expected once", hosts.size()));
    }
    // HTTP/2 has :authority in place of the header.
    boolean hasHost = hosts.isEmpty() ? request.authority() != null : !hosts.get(0).isBlank();
    if (!hasHost && request.version() != HttpVersion.HTTP_1_0) {
      return Refusal.end("Host is missing: HTTP/1.1 requires it");
    }
    String coding = request.getHeader(HttpHeaders.TRANSFER_ENCODING);
    if (coding != null && !coding.trim().equalsIgnoreCase("chunked")) {
      return Refusal.end(
          String.format(Locale.ROOT, "Transfer-Encoding is '%s'; expected chunked", coding));
    }
    String expectation = request.getHeader(HttpHeaders.EXPECT);
    if (expectation != null && !expectation.equalsIgnoreCase("100-continue")) {
      return Refusal.of(
          417, String.format(Locale.ROOT, "Expect is '%s'; expected 100-continue", expectation));
    }
    String path = request.path();
    if (path == null || !path.startsWith("/")) {
      return Refusal.of(
          400,
          String.format(
              Locale.ROOT,
              "request target is '%s'; expected a path that starts with '/'",
              request.uri()));
    }
    Refusal foreign = hasHost ? foreign(request) : null;
    String malformed = Queries.problem(request.query());
    return foreign == null && malformed != null ? Refusal.of(400, malformed) : foreign;
  }

  private Refusal foreign(HttpServerRequest request) {
    HostAndPort authority = request.authority();
    if (authority == null) {
      return Refusal.end(
          String.format(
              Locale.ROOT, "Host is '%s'; expected host:port", request.getHeader("Host")));
    }
    String host = authority.host().toLowerCase(Locale.ROOT);
    // Probes and scrapers address a pod by its IP, and DNS rebinding needs a name.
    return Hosts.isAllowed(host, allowedHosts, request.connection().localAddress())
            || (PROBES.contains(request.path())
                && (probesTakeAnyHost || Hosts.literal(host) != null))
        ? null
        : Refusal.of(
            403,
            String.format(
                Locale.ROOT, "host '%s' is not allowed here; add it to %s", host, option));
  }
}
