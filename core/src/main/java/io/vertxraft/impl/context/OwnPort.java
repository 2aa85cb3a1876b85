package io.vertxraft.impl.context;

import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.SocketAddressImpl;
import io.vertxraft.impl.net.Hosts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives a server a port of its own, and reports when that port is free again. Servers of one Vert.x
 * that name the same host and port silently take connections in turn. With a host name that no
 * other server has, Vert.x binds a socket for each, and the operating system refuses the second.
 */
public final class OwnPort {
  private static final AtomicLong LISTENERS = new AtomicLong();

  /** On the module path, Vert.x does not export the class that {@link Unique} extends. */
  private static final boolean CAN_EXTEND =
      Vertx.class.getModule().isExported("io.vertx.core.net.impl", OwnPort.class.getModule());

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
    return resolved.compose(ip -> named(host, ip, port));
  }

  private static Future<SocketAddress> named(String name, InetAddress ip, int port) {
    try {
      String unique = CAN_EXTEND ? name : name + suffix();
      InetSocketAddress address =
          new InetSocketAddress(InetAddress.getByAddress(unique, ip.getAddress()), port);
      return Future.succeededFuture(
          CAN_EXTEND ? Unique.of(address) : SocketAddress.inetSocketAddress(address));
    } catch (UnknownHostException e) {
      return Future.failedFuture(e);
    }
  }

  /**
   * Extends the closing of a server until its port is free. Vert.x reports a server as closed while
   * its socket is still bound, because the JDK releases that only when the selector next polls.
   *
   * @param closing the result of the server's {@code close} or {@code shutdown}
   */
  public static Future<Void> released(Vertx vertx, Future<Void> closing) {
    VertxInternal internal = (VertxInternal) vertx;
    EventLoop acceptor = internal.acceptorEventLoopGroup().next();
    Promise<Void> polled = internal.promise();
    // A task that the loop itself schedules runs after its next poll, or is cancelled at its end.
    Runnable awaitPoll =
        () ->
            acceptor
                .schedule(() -> {}, 0, TimeUnit.NANOSECONDS)
                .addListener(ended -> polled.complete());
    return closing.eventually(
        () -> {
          acceptor.execute(awaitPoll);
          return polled.future();
        });
  }

  private static String suffix() {
    return "#raft-" + LISTENERS.incrementAndGet();
  }

  /** Vert.x shares ports by {@code host()}, and labels its metrics with {@code toString()}. */
  private static final class Unique extends SocketAddressImpl {
    private final String suffix = suffix();

    private Unique(InetSocketAddress address) {
      super(address);
    }

    static SocketAddress of(InetSocketAddress address) {
      return new Unique(address);
    }

    @Override
    public String host() {
      return super.host() + suffix;
    }
  }
}
