package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PeerRpc;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.spi.GroupIdentity;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The streams that peers have opened to this node, whose response sides carry the replies back. A
 * new stream replaces an older one of the same process and kind. Those of different processes with
 * one node id stay open side by side, so that a copy or a foreign node does not disturb the member.
 * Confined to the listening port's context, unless stated otherwise.
 */
public final class InboundStreams {
  private static final Logger LOGGER = Logs.of(InboundStreams.class);

  private static final int STRANGERS_MAX = 32;

  /** Streams of one kind under one node id, each from another process. */
  private static final int PROCESSES_MAX = 4;

  private final Context context;
  private final GroupIdentity self;
  private final TransportParts parts;
  private final Peers peers;
  private final Bandwidth snapshotBandwidth;
  private final Map<StreamId, Slot> streams = new ConcurrentHashMap<>();
  private final PendingConnections pending;
  private UnaryOperator<SocketAddress> realCaller = UnaryOperator.identity();

  private record StreamId(String peerId, StreamKind kind) {}

  /** The open streams of one node id and kind. Read by any thread. */
  private static final class Slot {
    /** Oldest first. */
    final List<InboundStream> open = new CopyOnWriteArrayList<>();

    /** The stream on which the member last sent, which may have ceased to count. May be null. */
    volatile InboundStream current;
  }

  public InboundStreams(
      Context context, GroupIdentity self, TransportParts parts, Peers peers, Overload overload) {
    this.peers = peers;
    this.context = context;
    this.self = self;
    this.parts = parts;
    this.pending = new PendingConnections(context, overload);
    this.snapshotBandwidth =
        Bandwidth.of(
            parts.options().getSnapshotBytesPerSecondMax(),
            Bandwidth.Timers.of(context.owner()),
            parts.counters().snapshotRepliesDelayed);
    peers.onAdmission(peerId -> context.runOnContext(v -> review(peerId)));
  }

  /** Sets how to find a caller's address if its connection arrives through a relay. */
  void relayedBy(UnaryOperator<SocketAddress> lookup) {
    realCaller = lookup;
  }

  /** Returns the limit on connections without a stream. For the built-in transports; not API. */
  public PendingConnections pending() {
    return pending;
  }

  /** Returns the identity of the local node. */
  public GroupIdentity self() {
    return self;
  }

  /**
   * Checks a caller's handshake and certificate.
   *
   * @param hello the caller's handshake headers
   * @param caller provides its certificates
   * @return the refusal, or null if it is accepted
   */
  public Handshake.Refusal check(MultiMap hello, CertificateSource caller) {
    Handshake.Refusal refusal = Handshake.checkRequest(hello, self, parts.groups());
    if (refusal == null && isOneTooMany(hello.get(Handshake.FROM))) {
      return new Handshake.Refusal(
          Handshake.Status.RESOURCE_EXHAUSTED,
          format(
              "%d nodes that are not members of any group of '%s' already have streams to it",
              STRANGERS_MAX, self.nodeId()));
    }
    // A TLS connection always has a certificate, because the port requires one.
    boolean isPlain =
        parts.options().isTlsOptional()
            ? PeerCertificate.chain(caller).isEmpty()
            : !parts.options().isTls();
    if (refusal == null && !isPlain) {
      refusal = checkCertificate(hello, caller);
    }
    return refusal;
  }

  private Handshake.Refusal checkCertificate(MultiMap hello, CertificateSource caller) {
    String from = hello.get(Handshake.FROM);
    String denial = parts.denyList().denial(caller);
    String mismatch =
        denial != null ? denial : PeerCertificate.mismatch(caller, self.clusterId(), from);
    if (mismatch != null) {
      return new Handshake.Refusal(Handshake.Status.UNAUTHENTICATED, mismatch);
    }
    if (parts.groups().isMemberId(from) || PeerCertificate.statesMemberRole(caller)) {
      return null;
    }
    // This node's configuration may be outdated. The answers decide the caller's next attempt.
    peers.inquireMembers();
    Handshake.forEachIdentity(hello, (groupId, identity) -> reportGroup(from, groupId, identity));
    return new Handshake.Refusal(
        Handshake.Status.PERMISSION_DENIED, PeerCertificate.unknownMember(from, self.nodeId()));
  }

  /**
   * Notifies a node without an identity that its group exists. The refused caller may be the leader
   * of that group, and the node would otherwise bootstrap a second one that no leader can ever
   * reach.
   */
  private void reportGroup(String from, String groupId, long identity) {
    JoinedGroup group = parts.groups().get(groupId);
    if (group != null && group.origin().groupId() == 0) {
      IntroductionRequest proof = new IntroductionRequest(0, true, 0, false);
      group.deliver(from, new Origin(identity, 0), proof, MessageSizes.bytesMax(proof));
    }
  }

  /**
   * Limits the number of non-members. Some must be admitted, because they may be waiting to be
   * added, or be members that this node does not know yet.
   */
  private boolean isOneTooMany(String from) {
    if (parts.groups().hasPeer(from)) {
      return false;
    }
    Set<String> strangers = new HashSet<>();
    for (StreamId id : streams.keySet()) {
      if (!parts.groups().hasPeer(id.peerId)) {
        strangers.add(id.peerId);
      }
    }
    return strangers.size() >= STRANGERS_MAX && !strangers.contains(from);
  }

  /**
   * Counts and logs a refused stream.
   *
   * @param hello the caller's handshake headers, which may be empty
   */
  public void refused(Handshake.Refusal refusal, SocketAddress remote, MultiMap hello) {
    SocketAddress caller = realCaller.apply(remote);
    parts.counters().refusedStreams.increment();
    Supplier<String> text =
        () -> format("'%s' refuses a stream from %s: %s", self, caller, refusal.message());
    if (refusal.status() == Handshake.Status.UNAVAILABLE) {
      LOGGER.log(Level.DEBUG, text);
    } else {
      String from = hello.get(Handshake.FROM);
      boolean known = from != null && parts.groups().hasPeer(from);
      parts.log().warn(refusalKey(refusal.status(), known ? from : caller.host()), text);
    }
  }

  private static String refusalKey(Handshake.Status status, String caller) {
    return "refuse " + status + " " + caller;
  }

  /** Logs a connection that failed before the handshake. */
  public void badConnection(Throwable e) {
    Failure failure = Failure.of(e);
    Supplier<String> text =
        () ->
            format(
                "'%s' has closed a connection to its port for peers: %s", self, failure.reason());
    if (failure.ending().mayPass()) {
      LOGGER.log(Level.DEBUG, text);
    } else {
      parts.log().warn("connection " + failure.reason(), text);
    }
  }

  /**
   * Logs an unhandled exception, with a rate limit because a remote caller may be able to cause it.
   */
  public void unexpected(Throwable e) {
    StackTraceElement[] trace = e.getStackTrace();
    String at = trace.length == 0 ? "an unknown place" : trace[0].toString();
    parts
        .log()
        .warn(
            "unexpected at " + at,
            () -> format("unexpected exception on the peer port: %s at %s", e, at));
    LOGGER.log(Level.DEBUG, () -> "unexpected exception on the peer port", e);
  }

  /**
   * Accepts the stream of a peer that has passed {@link #check}. Nothing is sent until it is
   * opened.
   *
   * @param hello the peer's handshake headers
   * @param caller the peer's remote address
   */
  public InboundStream accept(MultiMap hello, StreamKind kind, SocketAddress caller) {
    return new InboundStream(context, parts, peers, this, hello, kind, realCaller.apply(caller));
  }

  Bandwidth bandwidth(StreamKind kind) {
    return kind == StreamKind.SNAPSHOT ? snapshotBandwidth : Bandwidth.unlimited();
  }

  /** Registers an opened stream, and ends the earlier one of its process. */
  void add(InboundStream stream) {
    List<InboundStream> earlier = List.copyOf(openStreams(stream.peerId(), stream.kind()));
    List<InboundStream> open = streams.computeIfAbsent(idOf(stream), id -> new Slot()).open;
    open.add(stream);
    for (InboundStream other : earlier) {
      if (other.process().speaker() == stream.process().speaker()) {
        other.close("replaced by a newer stream of the same node");
      }
    }
    if (open.size() > PROCESSES_MAX) {
      Comparator<InboundStream> byValue =
          Comparator.comparing(InboundStream::counts)
              .thenComparing(other -> other.process().affiliation());
      Collections.min(earlier, byValue).close("too many processes use this node id");
    }
    reportAccepted(stream.peerId());
  }

  private void reportAccepted(String peerId) {
    boolean wasRefused = false;
    for (Handshake.Status status : Handshake.Status.values()) {
      wasRefused |= parts.log().over(refusalKey(status, peerId));
    }
    if (wasRefused) {
      parts.log().say(Level.INFO, () -> format("'%s' is no longer refused by '%s'", peerId, self));
    }
  }

  /** Lets a newly admitted stream carry the replies, unless another one does. */
  void admitted(InboundStream stream) {
    if (current(stream.peerId(), stream.kind()) == null) {
      sentOn(stream);
    }
  }

  /** Lets an admitted stream carry the replies. */
  void sentOn(InboundStream stream) {
    Slot slot = streams.get(idOf(stream));
    if (!stream.equals(slot.current)) {
      slot.current = stream;
    }
  }

  void remove(InboundStream stream) {
    Slot slot = streams.get(idOf(stream));
    if (slot != null && slot.open.remove(stream)) {
      if (stream.equals(slot.current)) {
        slot.current = null;
      }
      if (slot.open.isEmpty()) {
        streams.remove(idOf(stream));
      }
    }
  }

  private static StreamId idOf(InboundStream stream) {
    return new StreamId(stream.peerId(), stream.kind());
  }

  private void review(String peerId) {
    for (StreamKind kind : StreamKind.values()) {
      openStreams(peerId, kind).forEach(InboundStream::review);
    }
  }

  /** Ends all streams of a peer. */
  public void close(String peerId, String reason) {
    for (StreamKind kind : StreamKind.values()) {
      openStreams(peerId, kind).forEach(stream -> stream.close(reason));
    }
  }

  private List<InboundStream> openStreams(String peerId, StreamKind kind) {
    Slot slot = streams.get(new StreamId(peerId, kind));
    return slot == null ? List.of() : slot.open;
  }

  /**
   * Describes a process that calls under a member's id, but does not answer at its address. The
   * groups themselves report a foreign one. Any thread.
   *
   * @return null if there is none
   */
  public String ignoredCaller(String peerId) {
    return openStreams(peerId, StreamKind.CONTROL).stream()
        .filter(stream -> stream.state() == InboundStream.State.REFUSED)
        .filter(stream -> !stream.process().isForeign())
        .findFirst()
        .map(InboundStream::refusal)
        .orElse(null);
  }

  /** Sends a reply on the stream that it belongs to, or drops it if there is none. Any thread. */
  public void reply(String peerId, String groupId, Origin origin, Message message) {
    InboundStream stream = recipient(peerId, groupId, message);
    if (stream == null) {
      parts.counters().droppedDisconnected.increment();
    } else {
      stream.replies().offer(groupId, origin, message);
    }
  }

  /**
   * Sends a message of the host on the response side of a peer's stream. Any thread.
   *
   * @return false if there is no stream that can carry it
   */
  public boolean sendHost(String peerId, StreamKind kind, byte[] payload) {
    InboundStream stream = current(peerId, kind);
    return stream != null && stream.replies().offerHost(payload);
  }

  /** Returns the admitted process that has a control stream to this node, or null. Any thread. */
  public PeerProcess caller(String peerId) {
    InboundStream stream = current(peerId, StreamKind.CONTROL);
    return stream == null ? null : stream.process();
  }

  private InboundStream current(String peerId, StreamKind kind) {
    Slot slot = streams.get(new StreamId(peerId, kind));
    InboundStream stream = slot == null ? null : slot.current;
    return stream != null && stream.counts() ? stream : null;
  }

  private InboundStream recipient(String peerId, String groupId, Message message) {
    StreamKind kind = StreamKind.of(message);
    boolean isIntroduction = message instanceof IntroductionReply;
    if (!isIntroduction && !(message instanceof StatusReply)) {
      return current(peerId, kind);
    }
    InboundStream.Request request =
        new InboundStream.Request(groupId, ((PeerRpc) message).requestId());
    InboundStream foreign = null;
    for (InboundStream stream : openStreams(peerId, kind)) {
      // An introduction notifies a foreign leader of its mistake, even if it was not requested.
      boolean isForeign = isIntroduction && stream.process().isForeign();
      if ((isForeign || stream.counts()) && stream.takes(request)) {
        return stream;
      }
      foreign = isForeign ? stream : foreign;
    }
    return foreign == null ? current(peerId, kind) : foreign;
  }
}
