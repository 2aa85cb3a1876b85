package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.net.SocketAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Limits the connections to the peer port that carry no accepted stream, such as those before or in
 * the TLS handshake. The oldest is closed for a new one, so members can always connect. Streams
 * have their own limits. Confined to the port's context.
 */
public final class PendingConnections {
  /** Lets the default number of clients reconnect at once. */
  public static final int MAX = 1_024;

  private static final int FILES_DIVISOR = 8;

  private final Acceptor acceptor;
  private final Consumer<Supplier<String>> warn;

  /** Oldest first. */
  private final Set<Channel> pending = new LinkedHashSet<>();

  private final Map<Channel, Integer> streams = new HashMap<>();

  /** Creates a limit that reports each closed connection to {@code warn}. */
  public PendingConnections(Context context, Consumer<Supplier<String>> warn) {
    this.acceptor = new Acceptor(context, this::accepted);
    this.warn = warn;
  }

  /** Returns the acceptor, to which every server of the port is attached. */
  public Acceptor acceptor() {
    return acceptor;
  }

  private void accepted(Channel channel) {
    channel
        .closeFuture()
        .addListener(
            closed -> {
              pending.remove(channel);
              streams.remove(channel);
            });
    add(channel);
  }

  private void add(Channel channel) {
    pending.add(channel);
    int limit = Acceptor.withinFileLimit(MAX, FILES_DIVISOR);
    while (pending.size() > limit) {
      Channel oldest = pending.iterator().next();
      pending.remove(oldest);
      warn.accept(
          () ->
              format(
                  "more than %d connections to the peer port have opened no stream: closing the"
                      + " oldest, from %s. Check that host, or restrict access to the port",
                  limit, Acceptor.host(oldest)));
      Acceptor.abort(oldest);
    }
  }

  /**
   * Exempts a connection from the limit while it carries a stream.
   *
   * @return an idempotent task for a stream that ends before its connection
   */
  public Runnable opened(SocketAddress remote, SocketAddress local) {
    Channel channel = acceptor.channel(remote, local);
    if (channel == null) {
      return () -> {};
    }
    pending.remove(channel);
    streams.merge(channel, 1, Integer::sum);
    AtomicBoolean ended = new AtomicBoolean();
    return () -> {
      if (!ended.getAndSet(true)
          && streams.computeIfPresent(channel, (key, count) -> count == 1 ? null : count - 1)
              == null
          && channel.isOpen()) {
        add(channel);
      }
    };
  }
}
