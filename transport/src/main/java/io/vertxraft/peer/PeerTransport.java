package io.vertxraft.peer;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextBuilder;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertxraft.impl.context.OwnPort;
import io.vertxraft.impl.context.SharedResource;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.net.PortGuard;
import io.vertxraft.impl.options.OwnHost;
import io.vertxraft.peer.impl.CertificateWatch;
import io.vertxraft.peer.impl.Dialer;
import io.vertxraft.peer.impl.EventLoops;
import io.vertxraft.peer.impl.GroupRegistry;
import io.vertxraft.peer.impl.InboundBudget;
import io.vertxraft.peer.impl.InboundStreams;
import io.vertxraft.peer.impl.JoinedGroup;
import io.vertxraft.peer.impl.JoinedHost;
import io.vertxraft.peer.impl.KeysInUse;
import io.vertxraft.peer.impl.MessageSizes;
import io.vertxraft.peer.impl.OptionalTlsDialer;
import io.vertxraft.peer.impl.OptionalTlsPort;
import io.vertxraft.peer.impl.Overload;
import io.vertxraft.peer.impl.PeerPortRule;
import io.vertxraft.peer.impl.PeerProcess;
import io.vertxraft.peer.impl.PeerStatus;
import io.vertxraft.peer.impl.PeerStream;
import io.vertxraft.peer.impl.Peers;
import io.vertxraft.peer.impl.Reasons;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TlsFiles;
import io.vertxraft.peer.impl.TransportParts;
import io.vertxraft.peer.impl.WireProtocol;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.EntryLimit;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.HostReceiver;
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
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The protocol-independent base of the peer transports. It joins groups, listens for peers,
 * maintains the streams to their members and routes their messages.
 *
 * <p>The transport listens at the node's own address in the members list, unless {@link
 * PeerTransportOptions#setBindHost} or {@link PeerTransportOptions#setBindPort} override it. Beyond
 * loopback it needs TLS, or {@link PeerTransportOptions#setUnprotected}. It starts when the first
 * group or a host joins and stops with {@link #close()}. A transport that a verticle creates is
 * closed when that verticle is undeployed or fails to start, as soon as no group or host uses it.
 * The same holds when Vert.x is closed, so that a leader can still transfer its leadership.
 *
 * <p>Thread-safe. Futures complete on the caller's Vert.x context.
 */
public abstract class PeerTransport implements Transport, PortGuard {
  private static final Logger LOGGER = Logs.of(PeerTransport.class);

  private final VertxInternal vertx;
  private final TransportParts parts;
  private final WireProtocol protocol;
  private final GroupRegistry groups;
  private final Peers peers;
  private final Overload overload;
  private final InboundBudget inboundBudget;
  private final Promise<Void> closed = Promise.promise();
  private final SharedResource ownership;

  /** The context of the port and of most streams. Guarded by this. */
  private ContextInternal home;

  // Kept here because Vert.x refers to its hooks weakly.
  private final Closeable closeHook = completion -> closeWithVertx().onComplete(completion);

  /** Owns the sockets, which Vert.x would otherwise close before it undeploys the members. */
  private final CloseFuture sockets = new CloseFuture();

  /** Whether Vert.x is closing, and the transport closes when its last group or host has left. */
  private volatile boolean closesWhenUnused;

  // Confined to the home context.
  private Future<Port> listening;
  private boolean closing;

  // Set before any group has joined.
  private volatile CertificateWatch certificates;
  private volatile Runnable reloadCheck = () -> {};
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
    this.peers = new Peers(this.protocol, parts);
    this.inboundBudget = new InboundBudget(parts.options().getInboundBytesMax());
    this.overload = new Overload((level, line) -> parts.log().say(level, () -> line));
    closed.future().onComplete(done -> overload.stop());
    this.vertx.addCloseHook(closeHook);
    this.ownership = SharedResource.ofCaller(() -> !groups.isEmpty(), this::close, closed.future());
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
              identity, members, resolver, context, receiver, inboundBudget, parts.counters());
    } catch (IllegalArgumentException e) {
      return vertx.getOrCreateContext().failedFuture(e);
    }
    return join(
        group.identity(),
        group.self(),
        () -> groups.add(group),
        () -> remove(group),
        () -> {
          peers.connect(group, home());
          return new GroupEndpoint(group);
        });
  }

  @Override
  public final Future<HostEndpoint> joinHost(
      String clusterId,
      String nodeId,
      List<PeerAddress> nodes,
      Executor context,
      HostReceiver receiver) {
    List<PeerAddress> listed = List.copyOf(nodes);
    JoinedHost host;
    try {
      host =
          new JoinedHost(
              clusterId, nodeId, listed, context, receiver, inboundBudget, parts.counters());
    } catch (IllegalArgumentException e) {
      return vertx.getOrCreateContext().failedFuture(e);
    }
    return join(
        host.identity(),
        host.self(),
        () -> groups.add(host, listed),
        () -> remove(host),
        () -> {
          peers.connect(host, home());
          return new NodeEndpoint(host);
        });
  }

  /**
   * Joins a group or the host on the home context.
   *
   * @param add registers it, or throws an {@link IllegalStateException}
   * @param remove unregisters it if the transport cannot listen
   * @param connect connects to its peers and returns its endpoint
   */
  private <T> Future<T> join(
      GroupIdentity identity,
      PeerAddress self,
      Runnable add,
      Runnable remove,
      Supplier<T> connect) {
    Promise<T> joined = vertx.promise();
    try {
      home()
          .runOnContext(
              v ->
                  register(identity, self, add, remove)
                      .map(listens -> connect.get())
                      .onComplete(joined));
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
      ContextBuilder builder = vertx.contextBuilder().withCloseFuture(sockets);
      if (!parts.options().isOwnEventLoops() && caller != null && caller.isEventLoopContext()) {
        builder.withEventLoop(caller.nettyEventLoop());
      }
      home = builder.build();
    }
    return home;
  }

  private Future<Void> register(
      GroupIdentity identity, PeerAddress self, Runnable add, Runnable remove) {
    if (closing) {
      return Future.failedFuture(closedAlready());
    }
    String refusal = refusalToListen(self.host());
    if (refusal != null) {
      return Future.failedFuture(new IllegalStateException(refusal));
    }
    Future<Port> attempt;
    try {
      add.run();
      attempt = listen(identity, self);
    } catch (IllegalStateException e) {
      return Future.failedFuture(e);
    } catch (LinkageError e) {
      // A jar is missing, which must fail the start of the member.
      remove.run();
      return Future.failedFuture(e);
    }
    return attempt.transform(
        up -> {
          if (up.succeeded() && !closing) {
            inbound = up.result().inbound;
            return Future.succeededFuture();
          }
          remove.run();
          if (up.failed() && listening == attempt) {
            listening = null;
          }
          return Future.failedFuture(up.failed() ? up.cause() : closedAlready());
        });
  }

  private void remove(JoinedGroup group) {
    groups.remove(group);
    ownership.released();
  }

  private void remove(JoinedHost host) {
    groups.remove(host);
    ownership.released();
  }

  private static IllegalStateException closedAlready() {
    return new IllegalStateException("the transport is closed");
  }

  /** For the members of this library; not API. Later groups share the port that is open. */
  @Override
  public final String refusalToListen(String ownHost) {
    PeerTransportOptions<?> options = parts.options();
    if (options.isTls() || options.isUnprotected() || inbound != null) {
      return null;
    }
    String gap = PeerPortRule.gap(options.getBindHost(), ownHost, "the transport's option certs");
    return gap == null ? null : PeerPortRule.refusal(gap, "its option unprotected to true");
  }

  /** Starts to listen on the first call; later ones share the result. */
  private Future<Port> listen(GroupIdentity identity, PeerAddress self) {
    if (listening == null) {
      PeerTransportOptions<?> options = parts.options();
      KeysInUse.select(options.getKeyCertOptions(), self.nodeId());
      int port = options.getBindPort() == 0 ? self.port() : options.getBindPort();
      InboundStreams streams = new InboundStreams(home(), identity, parts, peers, overload);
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
              .onSuccess(up -> home().runOnContext(v -> overload.start(vertx)))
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
      certificates.checkReloads(() -> reloadCheck.run());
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

  /** Returns the alarms of the port. For the members of this library; not API. */
  public final Overload overload() {
    return overload;
  }

  /**
   * Sets a check that may block, and that throws to keep changed certificates out of use. For the
   * members of this library; not API.
   */
  public final void checkReloads(Runnable check) {
    reloadCheck = check;
  }

  /** Returns the current counters. */
  public final TransportStats stats() {
    return parts.counters().snapshot();
  }

  /**
   * Vert.x awaits its close hooks before it undeploys the verticles, so this must not wait for
   * their members. Every member has a deployment, for its state machine.
   */
  private Future<Void> closeWithVertx() {
    closesWhenUnused = true;
    return groups.isEmpty() || vertx.deploymentIDs().isEmpty() ? close() : Future.succeededFuture();
  }

  @Override
  public final Future<Void> close() {
    return atHomeUnlessClosed(this::closeOnce);
  }

  private Future<Void> closeOnce() {
    if (!closing) {
      closing = true;
      vertx.removeCloseHook(closeHook);
      if (certificates != null) {
        certificates.stop();
      }
      parts.denyList().stop();
      closeAll().andThen(done -> sockets.close()).onComplete(closed);
    }
    return closed.future();
  }

  private Future<Void> closeAll() {
    List<Future<?>> parts = new ArrayList<>();
    for (JoinedGroup group : List.copyOf(groups.all())) {
      parts.add(leave(group));
    }
    JoinedHost host = groups.host();
    if (host != null) {
      parts.add(leave(host));
    }
    if (listening != null) {
      // A port that could not be opened need not be closed.
      parts.add(
          listening.transform(
              up ->
                  up.succeeded()
                      ? EventLoops.closedSoon(
                          OwnPort.released(vertx, up.result().listening.close()))
                      : Future.succeededFuture()));
    }
    return Future.join(parts).mapEmpty();
  }

  private Future<Void> leave(JoinedGroup group) {
    remove(group);
    return quietAndDisconnected(group::leave);
  }

  private Future<Void> leave(JoinedHost host) {
    remove(host);
    return quietAndDisconnected(host::leave);
  }

  private Future<Void> quietAndDisconnected(Consumer<Runnable> stopDelivery) {
    Promise<Void> quiet = home().promise();
    stopDelivery.accept(quiet::complete);
    Future<Void> disconnected = peers.closeUnused();
    return Future.join(quiet.future(), disconnected).mapEmpty();
  }

  private Future<Void> leaveAtHome(Supplier<Future<Void>> leave) {
    return atHomeUnlessClosed(
        () ->
            leave
                .get()
                .eventually(
                    () ->
                        closesWhenUnused && groups.isEmpty()
                            ? closeOnce()
                            : Future.succeededFuture()));
  }

  private Future<Void> atHomeUnlessClosed(Supplier<Future<Void>> step) {
    if (closed.future().isComplete()) {
      return Future.succeededFuture();
    }
    Promise<Void> done = vertx.promise();
    try {
      home().runOnContext(v -> step.get().onComplete(done));
    } catch (RejectedExecutionException e) {
      // The event loops have ended, and have closed their sockets.
      return Future.succeededFuture();
    }
    return done.future();
  }

  /** What both kinds of endpoint report about the whole transport. */
  abstract class Reports {
    public String duplicateTrouble() {
      return peers.refusal();
    }

    public String ignoredCaller(String peerId) {
      return inbound.ignoredCaller(peerId);
    }

    /** Returns why a peer is unreachable, and names a process that may be that peer. */
    final String troubleWith(String peerId) {
      String trouble = peers.trouble(peerId);
      String ignored = trouble == null ? null : ignoredCaller(peerId);
      return ignored == null ? trouble : trouble + "; " + ignored;
    }

    public String certificateTrouble() {
      return certificates.trouble();
    }

    public String trustTrouble() {
      String unusable = parts.denyList().trouble();
      return unusable != null ? unusable : certificates.trustTrouble(parts.denyList());
    }

    public String plainTextWarning() {
      return optionalTlsPort == null ? null : optionalTlsPort.warning();
    }
  }

  /** The endpoint of the host. */
  private final class NodeEndpoint extends Reports implements HostEndpoint {
    /** What a bulk message may add to the largest log entry. */
    private static final int BULK_ROOM_BYTES = 1024;

    private final JoinedHost host;

    NodeEndpoint(JoinedHost host) {
      this.host = host;
    }

    @Override
    public void send(String node, byte[] payload) {
      HostEndpoint.checkSize(payload);
      send(node, StreamKind.CONTROL, payload);
    }

    @Override
    public void sendBulk(String node, byte[] payload) {
      if (payload.length > bulkBytesMax(node)) {
        parts.counters().droppedTooLarge.increment();
      } else {
        send(node, StreamKind.BULK, payload);
      }
    }

    /** Uses this node's own stream, or else the response side of the peer's. */
    private void send(String node, StreamKind kind, byte[] payload) {
      PeerStream stream = peers.stream(node, kind);
      if (host.hasLeft()) {
        parts.counters().droppedForeign.increment();
      } else if ((stream == null || !stream.sendHost(payload))
          && !inbound.sendHost(node, kind, payload)) {
        parts.counters().droppedDisconnected.increment();
      }
    }

    @Override
    public int bulkBytesMax(String node) {
      PeerStream stream = peers.stream(node, StreamKind.BULK);
      int accepted = stream == null ? Integer.MAX_VALUE : stream.messageBytesMax();
      return (int)
          Math.min(
              (long) parts.options().getMessageBytesMax() + BULK_ROOM_BYTES,
              accepted - MessageSizes.ENVELOPE_OVERHEAD_BYTES);
    }

    @Override
    public boolean isOlder(String node) {
      PeerStream stream = peers.stream(node, StreamKind.CONTROL);
      PeerProcess dialed = stream == null ? null : stream.process();
      PeerProcess process = dialed == null ? inbound.caller(node) : dialed;
      return process != null && !process.runsHost();
    }

    @Override
    public boolean mayBePartitioned(String node) {
      PeerStream stream = peers.stream(node, StreamKind.CONTROL);
      return stream == null || !stream.isAbsent();
    }

    @Override
    public void nodes(List<PeerAddress> nodes) {
      groups.nodes(host, nodes);
      nodes.forEach(node -> peers.review(node.nodeId()));
      home()
          .runOnContext(
              v -> {
                if (!closing && !host.hasLeft()) {
                  peers.connect(host, home());
                  peers.closeUnused();
                }
              });
    }

    @Override
    public void reconnect(String node) {
      String reason = "the host requires a new handshake";
      peers.reconnect(node, reason);
      home().runOnContext(v -> inbound.close(node, reason));
    }

    @Override
    public String trouble(String node) {
      return host.hasLeft()
          ? format("the transport of '%s' is closed", host.identity().nodeId())
          : troubleWith(node);
    }

    @Override
    public Future<Void> close() {
      return leaveAtHome(() -> leave(host));
    }
  }

  /** The endpoint of one group. */
  private final class GroupEndpoint extends Reports implements Endpoint {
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
      groups.announce(group, origin);
      return true;
    }

    @Override
    public boolean members(List<PeerAddress> members) {
      groups.members(group, members);
      peers.review(group);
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
      return peers.foundAt(member, false);
    }

    @Override
    public PeerAddress candidateAt(String member) {
      return peers.foundAt(member, true);
    }

    @Override
    public PeerAddress advertisedAt(PeerAddress address) {
      return peers.advertisedAt(address, false);
    }

    @Override
    public EntryLimit entryLimit() {
      return peers.entryLimit(group);
    }

    @Override
    public String trouble(String member) {
      return group.hasLeft()
          ? format("the transport of '%s' is closed", group.identity().nodeId())
          : troubleWith(member);
    }

    @Override
    public Future<Void> close() {
      return leaveAtHome(() -> leave(group));
    }
  }
}
