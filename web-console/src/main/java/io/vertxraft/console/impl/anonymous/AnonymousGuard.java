package io.vertxraft.console.impl.anonymous;

import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.impl.net.Hosts;
import java.util.stream.Stream;

/**
 * Keeps a console without access control on loopback. It cannot know the address of the server in
 * which it is mounted, so it judges each request.
 */
public final class AnonymousGuard {
  private static final String ADMITTED = AnonymousGuard.class.getName();

  private AnonymousGuard() {}

  /** Marks a request of a server that has checked its own protection before it began to listen. */
  public static void admit(RoutingContext request) {
    request.put(ADMITTED, true).next();
  }

  /** Returns why a request is refused, or null if it is admitted. */
  public static String refusal(RoutingContext request) {
    if (request.user() != null
        || request.get(ADMITTED) != null
        || isLocal(request.request().connection().localAddress(), request.request().headers())) {
      return null;
    }
    return "beyond loopback or behind a proxy, this console needs an authenticated user: give its"
        + " builder accessControl, or mount an authentication handler in front of it. Or, if the"
        + " network is trusted, call unprotected()";
  }

  /** A proxy on the same machine connects over loopback, on behalf of any caller. */
  static boolean isLocal(SocketAddress local, MultiMap headers) {
    return local != null
        && (local.isDomainSocket() || Hosts.isLoopback(local.hostAddress()))
        && Stream.of("Forwarded", "X-Forwarded-For", "X-Real-IP").noneMatch(headers::contains);
  }
}
