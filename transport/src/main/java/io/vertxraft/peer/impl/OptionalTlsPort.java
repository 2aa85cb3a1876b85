package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.streams.Pipe;
import io.vertxraft.impl.context.OwnPort;
import io.vertxraft.peer.PeerTransportOptions;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A port that accepts both TLS and plain text. A Vert.x server speaks only one of them, so each
 * connection is relayed, by its first byte, to one of two servers on the loopback interface.
 * Confined to its context, except for {@link #warning()}.
 */
public final class OptionalTlsPort implements WireProtocol.Listening {
  private static final byte TLS_HANDSHAKE = 22;
  private static final int IDLE_TIMEOUTS = 3;
  private static final int HOSTS_SHOWN = 8;
  private static final String LOOPBACK = InetAddress.getLoopbackAddress().getHostAddress();

  private final Vertx vertx;
  private final long idleMs;
  private final WireProtocol.Listening tls;
  private final WireProtocol.Listening plain;
  private final InboundStreams streams;
  private final Set<Relay> relays = ConcurrentHashMap.newKeySet();

  /** The real callers, by the port from which their relay connects. */
  private final Map<Integer, SocketAddress> callers = new HashMap<>();

  private NetServer server;
  private NetClient client;

  public OptionalTlsPort(
      Context context,
      PeerTransportOptions<?> options,
      WireProtocol.Listening tls,
      WireProtocol.Listening plain,
      InboundStreams streams) {
    this.vertx = context.owner();
    this.idleMs = options.getPeerIdleTimeoutMs() * IDLE_TIMEOUTS;
    this.tls = tls;
    this.plain = plain;
    this.streams = streams;
  }

  @Override
  public Future<Void> listen(String host, int port) {
    streams.relayedBy(relay -> callers.getOrDefault(relay.port(), relay));
    client = vertx.createNetClient();
    server =
        vertx
            .createNetServer(
                new NetServerOptions()
                    .setIdleTimeout((int) idleMs)
                    .setIdleTimeoutUnit(TimeUnit.MILLISECONDS))
            .exceptionHandler(streams::badConnection)
            .connectHandler(socket -> new Relay(socket).start());
    return tls.listen(LOOPBACK, 0)
        .compose(up -> plain.listen(LOOPBACK, 0))
        .compose(up -> OwnPort.address(vertx, host, port))
        .compose(server::listen)
        .compose(streams.pending().acceptor()::attach)
        .recover(e -> close().transform(closed -> Future.failedFuture(e)));
  }

  @Override
  public Future<?> renewTls() {
    return tls.renewTls();
  }

  @Override
  public void closeDenied() {
    tls.closeDenied();
  }

  @Override
  public Future<Void> close() {
    List.copyOf(relays).forEach(Relay::abort);
    return Future.join(server.close(), client.close(), tls.close(), plain.close()).mapEmpty();
  }

  /** Describes the risk, and names the hosts that would be refused if TLS were required. */
  public String warning() {
    List<String> hosts =
        relays.stream()
            .filter(relay -> relay.isPlain)
            .map(relay -> relay.caller.host())
            .distinct()
            .sorted()
            .limit(HOSTS_SHOWN)
            .toList();
    return format(
        "TLS is optional, so anyone who reaches the peer port can connect without a certificate;"
            + " %s. Restart without tlsOptional once all members and clients use TLS",
        hosts.isEmpty()
            ? "no caller uses plain text"
            : "plain text is in use from " + String.join(", ", hosts));
  }

  /** A caller's connection, and the one that continues it. */
  private final class Relay {
    private final NetSocket outer;
    private final SocketAddress caller;
    private NetSocket inner;
    private volatile boolean isPlain;

    Relay(NetSocket outer) {
      this.outer = outer;
      this.caller = outer.remoteAddress();
    }

    void start() {
      relays.add(this);
      outer.closeHandler(v -> relays.remove(this));
      outer.exceptionHandler(e -> abort());
      outer.handler(this::route);
    }

    private void route(Buffer first) {
      // From here on, the inner connection counts instead.
      streams.pending().opened(caller, outer.localAddress());
      // The pipe pauses the socket.
      Pipe<Buffer> rest = outer.pipe();
      isPlain = first.getByte(0) != TLS_HANDSHAKE;
      client
          .connect((isPlain ? plain : tls).port(), LOOPBACK)
          .onComplete(socket -> forward(socket, first, rest), e -> abort());
    }

    private void forward(NetSocket socket, Buffer first, Pipe<Buffer> rest) {
      inner = socket;
      if (!relays.contains(this)) {
        abort();
        return;
      }
      int from = inner.localAddress().port();
      callers.put(from, caller);
      inner.closeHandler(v -> callers.remove(from, caller));
      inner.write(first);
      rest.to(inner).onFailure(e -> abort());
      inner.pipeTo(outer).onFailure(e -> abort());
    }

    void abort() {
      EventLoops.abort(outer);
      if (inner != null) {
        EventLoops.abort(inner);
      }
    }
  }
}
