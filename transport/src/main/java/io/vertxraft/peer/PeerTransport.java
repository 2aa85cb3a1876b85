package io.vertxraft.peer;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertxraft.impl.context.SharedResource;
import io.vertxraft.logging.Logs;
import io.vertxraft.options.OwnHost;
import io.vertxraft.peer.impl.EventLoops;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.EntryLimit;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import io.vertxraft.spi.Transport;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The protocol-independent base of the peer transports. It joins groups, listens for peers,
 * maintains the streams to their members and routes their messages.
 *
 * <p>The transport listens at the node's own address in the members list, unless {@link
 * PeerTransportOptions#setBindHost} or {@link PeerTransportOptions#setBindPort} override it. It
 * starts when the first group joins and stops with {@link #close()}. A transport that a verticle
 * creates is closed when that verticle is undeployed or fails to start, as soon as no group uses
 * it.
 *
 * <p>Thread-safe. Futures complete on the caller's Vert.x context.
 */
public abstract class PeerTransport implements Transport {
  private static final Logger LOGGER = Logs.of(PeerTransport.class);

  private final VertxInternal vertx;
  private final TransportParts parts;
  private final WireProtocol protocol;
  private final GroupRegistry groups;
  private final Peers peers;
  private final Promise<Void> closed = Promise.promise();
  private final SharedResource ownership;

  /** The context of the port and of most streams. Guarded by this. */
  private ContextInternal home;

  // Kept here because Vert.x refers to its hooks weakly.
  private final Closeable closeHook = completion -> close().onComplete(completion);

  // Confined to the home context.
  private Future<Port> listening;
  private boolean closing;

  // Set before any group has joined.
  private volatile CertificateWatch certificates;
  private volatile OptionalTlsPort optionalTlsPort;

  // Set once the port listens, for replies sent from the groups' contexts.
  private volatile InboundStreams inbound;

  private record Port(WireProtocol.Listening listening, InboundStreams inbound) {}

  /**
   * Creates a transport, which does nothing until a group joins.
   *
   * @param vertx provides the event loops; closing it closes the transport
   * @param parts used by this transport only
   * @param protocol the wire protocol
   */
  protected PeerTransport(Vertx vertx, TransportParts parts, WireProtocol protocol) {
    this.vertx = (VertxInternal) vertx;
    this.parts = parts;
    this.protocol = parts.options().isTlsOptional() ? optionalTls(protocol) : protocol;
    this.groups = parts.groups();
    this.peers = new Peers(this.vertx, this.protocol, parts);
    this.vertx.addCloseHook(closeHook);
    this.ownership =
        SharedResource.ofCaller(() -> !groups.all().isEmpty(), this::close, closed.future());
  }

  private WireProtocol optionalTls(WireProtocol tls) {
    WireProtocol plain = tls.withoutTls();
    return new WireProtocol() {
      @Override
      public Dialer dialer(
          ContextInternal context, GroupIdentity self, PeerAddress peer, StreamKind kind) {
        return new OptionalTlsDialer(
            tls.dialer(context, self, peer, kind), plain.dialer(context, self, peer, kind));
      }

      @Override
      public Listening listening(ContextInternal context, InboundStreams streams) {
        optionalTlsPort =
            new OptionalTlsPort(
                context,
                parts.options(),
                tls.listening(context, streams),
                plain.listening(context, streams),
                streams);
        return optionalTlsPort;
      }
    };
  }

  @Override
  public final Future<Endpoint> join(
      GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver) {
    return join(identity, members, null, context, receiver);
  }

  @Override
  public final Future<Endpoint> join(
      GroupIdentity identity,
      List<PeerAddress> members,
      PeerResolver resolver,
      Executor context,
      Receiver receiver) {
    JoinedGroup group;
    try {
      group =
          new JoinedGroup(
              identity,
              members,
              resolver,
              context,
              receiver,
              parts.options().getInboundBytesMax(),
              parts.counters());
    } catch (IllegalArgumentException e) {
      return vertx.getOrCreateContext().failedFuture(e);
    }
    Promise<Endpoint> joined = vertx.promise();
    try {
      home().runOnContext(v -> join(group, joined));
    } catch (RejectedExecutionException e) {
      return Future.failedFuture(closedAlready());
    }
    return joined.future();
  }

  /**
   * Returns the transport's own context. By default it shares the event loop of the first group
   * that joins, so that the group's messages need no thread switch.
   */
  private synchronized ContextInternal home() {
    if (home == null) {
      ContextInternal caller = vertx.getContext();
      home =
          parts.options().isOwnEventLoops() || caller == null || !caller.isEventLoopContext()
              ? vertx.createEventLoopContext()
              : vertx.contextBuilder().withEventLoop(caller.nettyEventLoop()).build();
    }
    return home;
  }

  private void join(JoinedGroup group, Promise<Endpoint> joined) {
    if (closing) {
      joined.fail(closedAlready());
      return;
    }
    Future<Port> attempt;
    try {
      groups.add(group);
      attempt = listen(group);
    } catch (IllegalStateException e) {
      joined.fail(e);
      return;
    } catch (LinkageError e) {
      // A jar is missing, which must fail the start of the member.
      remove(group);
      joined.fail(e);
      return;
    }
    attempt.onComplete(
        up -> {
          if (closing) {
            remove(group);
            joined.fail(closedAlready());
            return;
          }
          inbound = up.inbound;
          peers.connect(group, home());
          joined.complete(new GroupEndpoint(group));
        },
        e -> {
          remove(group);
          if (listening == attempt) {
            listening = null;
          }
          joined.fail(e);
        });
  }

  private void remove(JoinedGroup group) {
    groups.remove(group);
    ownership.released();
  }

  private static IllegalStateException closedAlready() {
    return new IllegalStateException("the transport is closed");
  }

  /** Starts to listen on the first call; later ones share the result. */
  private Future<Port> listen(JoinedGroup group) {
    if (listening == null) {
      PeerTransportOptions<?> options = parts.options();
      PeerAddress self = group.self();
      int port = options.getBindPort() == 0 ? self.port() : options.getBindPort();
      InboundStreams streams = new InboundStreams(home(), group.identity(), parts, peers);
      WireProtocol.Listening fresh = protocol.listening(home(), streams);
      listening =
          watchCertificates()
              .compose(read -> TlsFiles.checkRuntime(options))
              .compose(
                  usable ->
                      closing
                          ? Future.failedFuture(closedAlready())
                          : parts.denyList().start(home(), fresh::closeDenied))
              .compose(usable -> bindHost(self))
              .compose(
                  host ->
                      fresh
                          .listen(host, port)
                          .recover(e -> home().failedFuture(cannotListen(self, host, port, e))))
              .map(new Port(fresh, streams));
    }
    return listening;
  }

  /** Starts the watch before the port reads the certificates, so that no change is missed. */
  private Future<Void> watchCertificates() {
    if (certificates == null) {
      certificates =
          new CertificateWatch(
              vertx,
              home(),
              parts.options().getKeyCertOptions(),
              parts.options().getTrustOptions(),
              this::renewTls,
              trouble -> {
                // The members of all groups report this as an alarm.
              });
    }
    return certificates.start();
  }

  private Future<?> renewTls() {
    return listening
        .compose(port -> port.listening().renewTls())
        .onSuccess(renewed -> peers.renewTls());
  }

  /** Checks for new certificates without waiting for the next poll. */
  final Future<Void> lookAtCertificates() {
    Promise<Void> looked = vertx.promise();
    home()
        .runOnContext(
            v ->
                Future.all(certificates.look(), parts.denyList().reload())
                    .<Void>mapEmpty()
                    .onComplete(looked));
    return looked.future();
  }

  /** Returns the host to bind. A machine may resolve its own name differently than its peers do. */
  private Future<String> bindHost(PeerAddress self) {
    String host = parts.options().getBindHost();
    if (host != null || !OwnHost.isName(self.host())) {
      return home().succeededFuture(host == null ? self.host() : host);
    }
    return EventLoops.blocking(home(), () -> OwnHost.listenable(self.host()))
        .onSuccess(
            address -> {
              if (!address.equals(self.host())) {
                LOGGER.log(
                    Level.INFO,
                    "''{0}'' resolves to {1} on this machine, which other machines cannot reach:"
                        + " node ''{2}'' listens on all addresses; set bindHost to choose one",
                    self.host(),
                    OwnHost.LOCAL_NAME_ADDRESS,
                    self.nodeId());
              }
            });
  }

  private IllegalStateException cannotListen(
      PeerAddress self, String host, int port, Throwable cause) {
    return new IllegalStateException(
        format(
            "node '%s' cannot listen on %s:%d: %s%s",
            self.nodeId(),
            host,
            port,
            Reasons.of(cause),
            TlsFiles.suspected(cause, parts.options())),
        cause);
  }

  /** Returns the state of each outgoing stream, sorted by peer id and kind. */
  public final List<PeerStatus> peers() {
    return peers.status();
  }

  /** Returns the current counters. */
  public final TransportStats stats() {
    return parts.counters().snapshot();
  }

  @Override
  public final Future<Void> close() {
    if (closed.future().isComplete()) {
      return Future.succeededFuture();
    }
    Promise<Void> done = vertx.promise();
    home()
        .runOnContext(
            v -> {
              if (!closing) {
                closing = true;
                vertx.removeCloseHook(closeHook);
                if (certificates != null) {
                  certificates.stop();
                }
                parts.denyList().stop();
                closeAll().onComplete(closed);
              }
              closed.future().onComplete(done);
            });
    return done.future();
  }

  private Future<Void> closeAll() {
    List<Future<?>> parts = new ArrayList<>();
    for (JoinedGroup group : List.copyOf(groups.all())) {
      parts.add(leave(group));
    }
    if (listening != null) {
      // A port that could not be opened need not be closed.
      parts.add(
          listening.transform(
              up ->
                  up.succeeded()
                      ? EventLoops.closedSoon(up.result().listening.close())
                      : Future.succeededFuture()));
    }
    return Future.join(parts).mapEmpty();
  }

  private Future<Void> leave(JoinedGroup group) {
    remove(group);
    Promise<Void> quiet = home().promise();
    group.leave(quiet::complete);
    Future<Void> disconnected = peers.closeUnused();
    return Future.join(quiet.future(), disconnected).mapEmpty();
  }

  /** The endpoint of one group. */
  private final class GroupEndpoint implements Endpoint {
    private final JoinedGroup group;

    GroupEndpoint(JoinedGroup group) {
      this.group = group;
    }

    @Override
    public void send(String to, Message message) {
      String groupId = group.identity().groupId();
      if (!group.hasLeft() && StreamKind.isReply(message)) {
        inbound.reply(to, groupId, group.origin(), message);
        return;
      }
      if (group.hasLeft() || !group.hasPeer(to)) {
        parts.counters().droppedForeign.increment();
        return;
      }
      PeerStream stream = peers.stream(to, StreamKind.of(message));
      if (stream == null) {
        parts.counters().droppedDisconnected.increment();
      } else {
        stream.send(groupId, group.origin(), message);
      }
    }

    @Override
    public long redialNanos() {
      return TimeUnit.MILLISECONDS.toNanos(parts.options().getReconnectDelayMaxMs());
    }

    @Override
    public boolean announce(Origin origin) {
      group.announce(origin);
      return true;
    }

    @Override
    public boolean members(List<PeerAddress> members) {
      group.members(members);
      home()
          .runOnContext(
              v -> {
                if (!closing && !group.hasLeft()) {
                  peers.connect(group, home());
                  peers.closeUnused();
                }
              });
      return true;
    }

    @Override
    public PeerAddress foundAt(String member) {
      return peers.foundAt(member);
    }

    @Override
    public EntryLimit entryLimit() {
      return peers.entryLimit(group);
    }

    @Override
    public String trouble(String member) {
      return group.hasLeft()
          ? format("the transport of '%s' is closed", group.identity().nodeId())
          : peers.trouble(member);
    }

    @Override
    public boolean runsTwice(String member) {
      return inbound.runsTwice(member);
    }

    @Override
    public String certificateTrouble() {
      return certificates.trouble();
    }

    @Override
    public String trustTrouble() {
      String unusable = parts.denyList().trouble();
      return unusable != null ? unusable : certificates.trustTrouble(parts.denyList());
    }

    @Override
    public String plainTextWarning() {
      return optionalTlsPort == null ? null : optionalTlsPort.warning();
    }

    @Override
    public Future<Void> close() {
      if (closed.future().isComplete()) {
        return Future.succeededFuture();
      }
      Promise<Void> done = vertx.promise();
      home().runOnContext(v -> leave(group).onComplete(done));
      return done.future();
    }
  }
}
