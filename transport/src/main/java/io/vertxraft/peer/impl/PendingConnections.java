package io.vertxraft.peer.impl;

import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.net.SocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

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
  private final Overload overload;
  private final Budget budget;

  /** Oldest first. */
  private final Map<Channel, Caller> pending = new LinkedHashMap<>();

  private final Map<Channel, Integer> streams = new HashMap<>();

  /** Creates the limit of a port. */
  public PendingConnections(Context context, Overload overload) {
    this.overload = overload;
    acceptor = new Acceptor(context, overload, this::accepted);
    budget =
        new Budget(
            overload,
            "Peer connections that have opened no stream",
            "slots",
            "restrict access to the port",
            () -> Acceptor.withinFileLimit(MAX, FILES_DIVISOR),
            () -> pending.values().stream());
    overload.everySecond(() -> budget.tick(caller -> false));
  }

  /** Returns the alarms of the port. */
  public Overload overload() {
    return overload;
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
              remove(channel);
              streams.remove(channel);
            });
    add(channel);
  }

  private void add(Channel channel) {
    while (!budget.admits(1)) {
      Caller oldest = pending.values().iterator().next();
      remove(oldest.channel);
      oldest.abort("it has opened no stream");
    }
    budget.add(pending.put(channel, new Caller(Acceptor.host(channel), channel)) == null ? 1 : 0);
  }

  private void remove(Channel channel) {
    budget.add(pending.remove(channel) == null ? 0 : -1);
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
    remove(channel);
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
