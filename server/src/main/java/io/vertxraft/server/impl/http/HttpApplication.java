package io.vertxraft.server.impl.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.RaftConsoleBuilder;
import java.util.List;

/** What an application adds to the HTTP port. Its methods are called on the HTTP context. */
public interface HttpApplication {
  /**
   * Returns the paths of the data routes, for messages. The first, such as {@code /kv}, contains
   * all of them. Empty if there are none.
   */
  default List<String> paths() {
    return List.of();
  }

  /**
   * Adds the data routes, with their full paths. The router receives only admitted requests whose
   * path, as sent, is within the first of {@link #paths()}. A route may fail with a {@link
   * Problem}.
   */
  default void addRoutes(Router router, HttpServices services) {}

  /** Returns the role that a data request needs: by default read for GET and HEAD, else write. */
  default AccessRole roleFor(HttpServerRequest request) {
    HttpMethod method = request.method();
    boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    return reads ? AccessRole.READ : AccessRole.WRITE;
  }

  /** Returns whether the member is a witness, which knows none of its group's data routes. */
  default boolean isWitness() {
    return false;
  }

  /** Returns whether the port runs on the member's context, not in a verticle of its own. */
  default boolean sharesMemberContext() {
    return false;
  }

  /** Returns whether {@code /} redirects to the console. */
  default boolean redirectsToConsole() {
    return false;
  }

  /** Returns whether health checks and metrics are answered under any host name. */
  default boolean probesTakeAnyHost() {
    return false;
  }

  /** Returns whether the port also speaks HTTP/2 without TLS. */
  default boolean acceptsCleartextHttp2() {
    return false;
  }

  /** Adds tables and, if {@link HttpServices#adminActions()}, actions to the console. */
  default void extendConsole(RaftConsoleBuilder console, HttpServices services) {}
}
