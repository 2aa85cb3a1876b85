package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ServerChannel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.ProcessWatch;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Reports the connections of a Vert.x server from {@code accept}. Vert.x itself reports one only
 * after the TLS handshake or the first bytes, so it cannot limit silent ones. Confined to the
 * server's context.
 */
public final class Acceptor {
  private static final Logger LOG = Logs.of(Acceptor.class);

  /** Vert.x has no accessor for the listening channel. These fields lead to it in 5.0 to 5.2. */
  private static final List<String> FIELDS_TO_LISTENER =
      List.of("server", "tcpServer", "resource", "bindFuture");

  /** Accepting pauses while this many connections wait for a busy event loop to count them. */
  private static final int UNCOUNTED_MAX = 32;

  private static final long RETRY_MS = 250;

  private final ContextInternal context;
  private final Overload overload;
  private final Consumer<Channel> accepted;
  private final Map<Ends, Channel> channels = new HashMap<>();

  private record Ends(String remoteHost, int remotePort, String localHost, int localPort) {}

  /**
   * Creates an acceptor.
   *
   * @param accepted receives each connection on the context's event loop, before it is read
   */
  public Acceptor(Context context, Overload overload, Consumer<Channel> accepted) {
    this.overload = overload;
    this.context = (ContextInternal) context;
    this.accepted = accepted;
  }

  /**
   * Returns a limit on connections, lowered if they could use more than a part of the process's
   * file descriptors.
   *
   * @param divisor 2 for a half, and so on
   */
  public static int withinFileLimit(int limit, int divisor) {
    long files = ProcessWatch.use().openFilesMax();
    return files <= 0 ? limit : (int) Math.min(limit, Math.max(1, files / divisor));
  }

  /**
   * Starts to report the connections of an {@code HttpServer} or {@code NetServer} that listens.
   */
  public Future<Void> attach(Object server) {
    String trouble = "this version of Vert.x is not supported";
    try {
      ServerChannel listener = listenerOf(server);
      if (listener != null) {
        Promise<Void> attached = context.promise();
        listener.pipeline().addFirst(new Listener());
        // The handler takes effect in a task of that event loop.
        listener.eventLoop().execute(attached::complete);
        return attached.future();
      }
    } catch (InaccessibleObjectException | ReflectiveOperationException e) {
      LOG.log(Level.DEBUG, "cannot find the listening socket", e);
      trouble = "open Vert.x with --add-opens, or put it on the class path";
    }
    overload.raise(
        "acceptor", "Silent and slow connections are not fully limited: " + trouble + ".");
    return context.succeededFuture();
  }

  private static ServerChannel listenerOf(Object server) throws ReflectiveOperationException {
    Object holder = server;
    for (String name : FIELDS_TO_LISTENER) {
      Field field = field(holder.getClass(), name);
      if (field != null) {
        field.setAccessible(true);
        holder = field.get(holder);
        if (holder != null && name.equals("resource")) {
          holder = field.getType().getMethod("get").invoke(holder);
        }
        if (holder == null) {
          return null;
        }
      }
    }
    return holder instanceof Future<?> bound && bound.result() instanceof ServerChannel listener
        ? listener
        : null;
  }

  private static Field field(Class<?> type, String name) {
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      for (Field field : owner.getDeclaredFields()) {
        if (field.getName().equals(name)) {
          return field;
        }
      }
    }
    return null;
  }

  /** Returns the channel of a connection, or null if it is closed or has not been reported. */
  public Channel channel(SocketAddress remote, SocketAddress local) {
    return remote == null || local == null
        ? null
        : channels.get(
            new Ends(remote.hostAddress(), remote.port(), local.hostAddress(), local.port()));
  }

  /** Returns the remote address of a reported connection, without the port. */
  public static String host(Channel channel) {
    return ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress();
  }

  private void report(Channel channel) {
    // Servers that share a port get their connections on other event loops.
    if (context.nettyEventLoop().inEventLoop()
        && channel.remoteAddress() instanceof InetSocketAddress remote
        && channel.localAddress() instanceof InetSocketAddress local) {
      Ends ends =
          new Ends(
              host(channel),
              remote.getPort(),
              local.getAddress().getHostAddress(),
              local.getPort());
      channels.put(ends, channel);
      channel.closeFuture().addListener(closed -> channels.remove(ends, channel));
      accepted.accept(channel);
    }
  }

  /** Runs on the thread that accepts. */
  private final class Listener extends ChannelInboundHandlerAdapter {
    private final AtomicInteger uncounted = new AtomicInteger();
    private boolean failing;

    @Override
    public void channelRead(ChannelHandlerContext listener, Object message) {
      failing = false;
      if (uncounted.incrementAndGet() >= UNCOUNTED_MAX) {
        listener.channel().config().setAutoRead(false);
      }
      ((Channel) message)
          .pipeline()
          .addFirst(
              new ChannelInitializer<Channel>() {
                @Override
                protected void initChannel(Channel channel) {
                  if (uncounted.decrementAndGet() == 0) {
                    listener.channel().config().setAutoRead(true);
                  }
                  report(channel);
                }
              });
      listener.fireChannelRead(message);
    }

    /** Replaces the stack trace that Netty would log every second. */
    @Override
    public void exceptionCaught(ChannelHandlerContext listener, Throwable cause) {
      Channel port = listener.channel();
      port.config().setAutoRead(false);
      var unused =
          port.eventLoop()
              .schedule(() -> port.config().setAutoRead(true), RETRY_MS, TimeUnit.MILLISECONDS);
      if (!failing) {
        failing = true;
        LOG.log(
            Level.WARNING,
            format(
                "cannot accept connections on %s (%s); retrying. Check the limit on open files",
                port.localAddress(), cause.getMessage()));
      }
    }
  }
}
