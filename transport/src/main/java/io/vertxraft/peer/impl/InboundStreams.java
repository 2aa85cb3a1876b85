package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.peer.Takeover.Verdict;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PeerRpc;
import io.vertxraft.protocol.Speakers;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.GroupIdentity;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The streams that peers have opened to this node, whose response sides carry the replies back. A
 * new stream replaces an older one of the same node id and kind only if both come from the same
 * process, or both are known to belong to this node's group. Others stay open side by side, so that
 * a foreign or empty node gets its answers without disturbing the real member. The stream of a
 * second process with the group's data is muted until the {@link IdGuard} has decided. Confined to
 * the listening port's context, unless stated otherwise.
 */
public final class InboundStreams {
  private static final Logger LOGGER = Logs.of(InboundStreams.class);

  private static final int STRANGERS_MAX = 32;

  /** Streams of one kind under one node id, each from another process. */
  private static final int PROCESSES_MAX = 4;

  /** Unanswered introduction and status requests that are remembered for each stream. */
  private static final int REQUESTS_MAX = 256;

  private static final long SOON_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The pause between two verdicts on a muted stream. */
  private static final long VERDICT_PAUSE_MS = 50;

  private final Context context;
  private final GroupIdentity self;
  private final TransportParts parts;
  private final Peers peers;
  private final Bandwidth snapshotBandwidth;
  private final Map<StreamId, Slot> streams = new ConcurrentHashMap<>();
  private final PendingConnections pending;
  private UnaryOperator<SocketAddress> realCaller = UnaryOperator.identity();

  private record StreamId(String peerId, StreamKind kind) {}

  private record Request(String groupId, long requestId) {}

  /** The open streams of one node id and kind. Read by any thread. */
  private static final class Slot {
    /** Oldest first. */
    final List<Inbound> open = new CopyOnWriteArrayList<>();

    /** The stream that carries replies: the one on which the member last sent. May be null. */
    volatile Inbound current;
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
    return refusal == null ? checkDuplicate(hello) : refusal;
  }

  private Handshake.Refusal checkDuplicate(MultiMap hello) {
    String from = hello.get(Handshake.FROM);
    IdGuard guard = peers.guard();
    return guard.judge(from, peers.finder().process(from, hello)) == Verdict.REFUSED
        ? new Handshake.Refusal(
            Handshake.Status.ALREADY_EXISTS, guard.refusal(from, PeerFinder.address(from, hello)))
        : null;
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

  /** Adds the handshake response for a caller that has passed {@link #check}. */
  public void putResponse(MultiMap headers) {
    Handshake.putResponse(headers, self);
    Handshake.putProcess(headers, parts.groups(), null);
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
    if (refusal.status() == Handshake.Status.ALREADY_EXISTS) {
      // The member or the host reports this as an alarm.
      peers.guard().refused(hello.get(Handshake.FROM), refusal.message(), caller.host());
      LOGGER.log(Level.DEBUG, text);
    } else if (refusal.status() == Handshake.Status.UNAVAILABLE) {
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
  public Inbound accept(MultiMap hello, StreamKind kind, SocketAddress caller) {
    String peerId = hello.get(Handshake.FROM);
    return new Inbound(
        new StreamId(peerId, kind), peers.heard(peerId, hello, realCaller.apply(caller)));
  }

  /** Ends all streams of a peer. */
  public void close(String peerId, String reason) {
    for (StreamKind kind : StreamKind.values()) {
      openStreams(peerId, kind).forEach(stream -> stream.close(reason));
    }
  }

  private List<Inbound> openStreams(String peerId, StreamKind kind) {
    Slot slot = streams.get(new StreamId(peerId, kind));
    return slot == null ? List.of() : slot.open;
  }

  /**
   * Returns whether a second process with this node id is refused, or two keep replacing each
   * other's streams. Any thread.
   */
  public boolean runsTwice(String peerId) {
    long now = System.nanoTime();
    return peers.guard().refuses(peerId)
        || openStreams(peerId, StreamKind.CONTROL).stream()
            .anyMatch(inbound -> inbound.speakers.areTwo(now));
  }

  /** Sends a reply on the stream that it belongs to, or drops it if there is none. Any thread. */
  public void reply(String peerId, String groupId, Origin origin, Message message) {
    Slot slot = streams.get(new StreamId(peerId, StreamKind.of(message)));
    Inbound inbound = slot == null ? null : recipient(slot, groupId, message);
    if (inbound == null) {
      parts.counters().droppedDisconnected.increment();
    } else {
      inbound.replies.offer(groupId, origin, message);
    }
  }

  /**
   * Sends a message of the host on the response side of a peer's stream. Any thread.
   *
   * @return false if there is no stream that can carry it
   */
  public boolean sendHost(String peerId, StreamKind kind, byte[] payload) {
    Inbound inbound = current(peerId, kind);
    return inbound != null && inbound.replies.offerHost(payload);
  }

  /** Returns the process that has a control stream to this node, or null. Any thread. */
  public PeerProcess caller(String peerId) {
    Inbound inbound = current(peerId, StreamKind.CONTROL);
    return inbound == null ? null : inbound.process;
  }

  private Inbound current(String peerId, StreamKind kind) {
    Slot slot = streams.get(new StreamId(peerId, kind));
    return slot == null ? null : slot.current;
  }

  private static Inbound recipient(Slot slot, String groupId, Message message) {
    if (!(message instanceof IntroductionReply || message instanceof StatusReply)) {
      return slot.current;
    }
    Request request = new Request(groupId, ((PeerRpc) message).requestId());
    Inbound foreign = null;
    for (Inbound inbound : slot.open) {
      if (inbound.requests.remove(request)) {
        return inbound;
      }
      if (inbound.process.isForeign()) {
        foreign = inbound;
      }
    }
    // An introduction that was not requested notifies a foreign leader of its mistake.
    return foreign != null && message instanceof IntroductionReply ? foreign : slot.current;
  }

  /** A peer's stream. */
  public final class Inbound {
    private final StreamId id;
    private final PeerProcess process;
    private final Announcements announcements;
    private final SendQueue replies;
    private final FrameReader reader;
    private final Queue<Request> requests = new LinkedBlockingQueue<>(REQUESTS_MAX);
    private SocketAddress caller;
    private Consumer<String> end;

    /** Null unless the stream is open. */
    private Slot slot;

    /** Whether a message with a matching group identity has arrived. */
    private boolean hasMatched;

    /** Whether a timer will ask for the next verdict on its process. */
    private boolean awaitsVerdict;

    /** When it replaced an earlier one; 0 if it did not. */
    private long replacedAtNanos;

    /**
     * The processes that opened this stream and the still open streams that it successively
     * replaced.
     */
    private volatile Speakers speakers;

    private Inbound(StreamId id, PeerProcess process) {
      this.id = id;
      this.process = process;
      this.announcements = peers.finder().announcements(id.peerId);
      this.speakers = Speakers.NONE.heard(process.speaker(), 0);
      this.replies =
          new SendQueue(
              context,
              SendQueue.Limits.of(parts.options(), id.kind),
              id.kind == StreamKind.SNAPSHOT ? snapshotBandwidth : Bandwidth.unlimited(),
              parts,
              id.kind + " replies to " + id.peerId);
      this.reader = new FrameReader(parts, id.peerId, id.kind, false, new Requests());
    }

    /** Decides which of the peer's messages are delivered. */
    private final class Requests implements FrameReader.Source {
      @Override
      public boolean admits(JoinedGroup group, Origin origin, Message message) {
        return Inbound.this.admits(group, origin, message);
      }

      @Override
      public boolean admitsToHost(boolean fromHost) {
        if (fromHost) {
          process.showedHost();
        }
        process.heard();
        if (closeIfOlder() || isMuted()) {
          return false;
        }
        if (isContender()) {
          warnOfContender();
          return false;
        }
        if (process.isForeign()) {
          return false;
        }
        if (slot != null) {
          // Hosts that share no group cannot tell an earlier process by its identities.
          slot.current = Inbound.this;
        }
        return true;
      }
    }

    /** Returns the reader for the peer's messages. */
    public FrameReader reader() {
      return reader;
    }

    /**
     * Starts to carry replies, and ends the earlier streams that this one replaces.
     *
     * @param outlet the outlet for replies
     * @param caller the peer's remote address
     * @param endIt ends this stream with a reason when a newer one replaces it
     */
    public void open(Outlet outlet, SocketAddress caller, Consumer<String> endIt) {
      this.caller = realCaller.apply(caller);
      end = endIt;
      peers.inboundOpened(id.peerId);
      replies.attach(outlet);
      slot = streams.computeIfAbsent(id, ignored -> new Slot());
      slot.open.add(this);
      if (announcements.bars(process)) {
        awaitVerdict();
      } else {
        takePlace();
      }
      if (slot.open.size() > PROCESSES_MAX) {
        Collections.min(
                slot.open.subList(0, PROCESSES_MAX),
                Comparator.comparing(other -> other.process.affiliation()))
            .close("too many processes use this node id");
      }
      LOGGER.log(
          Level.DEBUG, () -> format("%s: %s stream from '%s' is open", self, id.kind, id.peerId));
      boolean wasRefused = false;
      for (Handshake.Status status : Handshake.Status.values()) {
        wasRefused |= parts.log().over(refusalKey(status, id.peerId));
      }
      if (wasRefused) {
        parts
            .log()
            .say(Level.INFO, () -> format("'%s' is no longer refused by '%s'", id.peerId, self));
      }
    }

    private void takePlace() {
      replaceEarlier();
      if (slot.current == null && !process.isForeign()) {
        slot.current = this;
      }
    }

    /**
     * Ends the stream of a process that {@link OlderPeers} refuses, and returns whether it does.
     */
    private boolean closeIfOlder() {
      String refusal = parts.groups().olderPeers().refusal(id.peerId, process.speaker());
      if (refusal != null && slot != null) {
        close(refusal);
      }
      return refusal != null;
    }

    /** Returns whether another process has the id, so that this one's messages are dropped. */
    private boolean isMuted() {
      if (!awaitsVerdict && announcements.bars(process)) {
        judge();
      }
      return announcements.bars(process);
    }

    private void awaitVerdict() {
      awaitsVerdict = true;
      context.owner().setTimer(VERDICT_PAUSE_MS, timer -> judge());
    }

    private void judge() {
      awaitsVerdict = false;
      if (slot != null) {
        switch (peers.guard().judge(id.peerId, process)) {
          case ALLOWED -> takePlace();
          case PENDING -> awaitVerdict();
          // The process learns the reason in its next handshake.
          case REFUSED -> close("another process has this node id");
        }
      }
    }

    private void replaceEarlier() {
      boolean compares = parts.groups().hasIdentity();
      for (Inbound other : slot.open) {
        boolean isSameNode =
            !compares
                || other.process.speaker() == process.speaker()
                || (process.isConfirmed() && other.process.isConfirmed());
        if (!equals(other) && isSameNode) {
          replace(other);
        }
      }
    }

    /** The peer has reconnected; it may not know yet that its earlier stream is gone. */
    private void replace(Inbound previous) {
      replacedAtNanos = System.nanoTime();
      speakers = previous.speakers.heard(process.speaker(), replacedAtNanos);
      // A single replacement is normal after a restart whose connection close was lost.
      if (previous.replacedAtNanos != 0
          && replacedAtNanos - previous.replacedAtNanos < SOON_NANOS) {
        parts
            .log()
            .warn(
                "replaced " + id,
                () ->
                    format(
                            "'%s' repeatedly opens a new %s stream from %s while its earlier one is",
                            id.peerId, id.kind, caller)
                        + " open: two processes use this node id");
      }
      if (previous.equals(slot.current)) {
        slot.current = this;
      }
      previous.close("replaced by a newer stream of the same node");
    }

    private boolean admits(JoinedGroup group, Origin origin, Message message) {
      String groupId = group.identity().groupId();
      boolean isNews = process.stated(groupId, origin.groupId());
      process.heard();
      if (closeIfOlder() || isMuted()) {
        parts.counters().droppedForeign.increment();
        return false;
      }
      if (isNews) {
        peers.reviewAddresses(id.peerId);
      }
      boolean isRoutedById =
          message instanceof IntroductionRequest || message instanceof StatusRequest;
      if (isRoutedById) {
        Request request = new Request(groupId, ((PeerRpc) message).requestId());
        while (!requests.offer(request)) {
          requests.poll();
        }
      }
      Origin own = group.origin();
      if (own.isForeignTo(origin)) {
        if (slot != null && equals(slot.current) && process.isForeign()) {
          slot.current = null;
        }
        // The group rejects it, and reports the other group.
        return true;
      }
      boolean matches = own.groupId() != 0 && origin.groupId() != 0;
      if (!matches && isContender()) {
        return admitsFromContender(message);
      }
      if (slot != null) {
        if (matches && !hasMatched) {
          hasMatched = true;
          replaceEarlier();
        }
        if (slot.current == null || (!isRoutedById && !equals(slot.current))) {
          slot.current = this;
        }
      }
      return true;
    }

    /** Returns whether this node is connected to the real member, and that is another process. */
    private boolean isContender() {
      PeerProcess member = peers.confirmed(id.peerId);
      return member != null && !process.isConfirmed() && member.speaker() != process.speaker();
    }

    /** A contender may learn that the group exists, and nothing else. */
    private boolean admitsFromContender(Message message) {
      warnOfContender();
      if (message instanceof IntroductionRequest) {
        return true;
      }
      parts.counters().droppedForeign.increment();
      return false;
    }

    private void warnOfContender() {
      parts
          .log()
          .warn(
              "contender " + id.peerId,
              () ->
                  format(
                      "a node without data of this group calls from %s as '%s', while '%s' is"
                          + " connected to the real member of that id: it is ignored; check its"
                          + " node id and its members list",
                      caller.host(), id.peerId, self));
    }

    private void close(String why) {
      forget();
      end.accept(why);
    }

    /** Unregisters the stream after it has ended. Idempotent. */
    public void forget() {
      if (slot == null) {
        return;
      }
      slot.open.remove(this);
      if (equals(slot.current)) {
        slot.current = null;
      }
      if (slot.open.isEmpty()) {
        streams.remove(id);
      }
      slot = null;
      replies.detach();
      // A running peer closes an on-demand stream whenever that is idle.
      if (!id.kind.onDemand()) {
        peers.inboundEnded(id.peerId);
      }
    }
  }
}
