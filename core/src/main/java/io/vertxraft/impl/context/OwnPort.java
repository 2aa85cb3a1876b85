package io.vertxraft.impl.context;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.impl.net.Hosts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps a server from sharing its port. Servers of one Vert.x that name the same host and port
 * silently take connections in turn. With a host name that no other server has, Vert.x binds a
 * socket for each, and the operating system refuses the second.
 */
public final class OwnPort {
  /** Separates the host from the unique suffix, which Vert.x shows in the metric tag "local". */
  public static final String MARK = "#raft-";

  private static final AtomicLong LISTENERS = new AtomicLong();

  private OwnPort() {}

  /**
   * Returns the address to listen on.
   *
   * @return completes immediately for an IP address, and otherwise on the caller's context
   */
  public static Future<SocketAddress> address(Vertx vertx, String host, int port) {
    if (port <= 0) {
      return Future.succeededFuture(SocketAddress.inetSocketAddress(port, host));
    }
    InetAddress literal = Hosts.literal(host);
    Future<InetAddress> resolved =
        literal == null
            ? ((VertxInternal) vertx).nameResolver().resolve(host)
            : Future.succeededFuture(literal);
    return resolved.compose(ip -> named(host + MARK + LISTENERS.incrementAndGet(), ip, port));
  }

  private static Future<SocketAddress> named(String name, InetAddress ip, int port) {
    try {
      InetAddress unique = InetAddress.getByAddress(name, ip.getAddress());
      return Future.succeededFuture(
          SocketAddress.inetSocketAddress(new InetSocketAddress(unique, port)));
    } catch (UnknownHostException e) {
      return Future.failedFuture(e);
    }
  }
}
