package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.spi.EntryLimit;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The outgoing streams to all peers, shared by the groups. Modified by one thread and read by any.
 */
public final class Peers {
  private static final long INQUIRY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** The number of groups that one inquiry covers. The next one continues with the others. */
  private static final int INQUIRY_GROUPS_MAX = 64;

  private final WireProtocol protocol;
  private final TransportParts parts;
  private final PeerFinder finder;
  private final IdGuard guard;
  private final Map<String, Map<StreamKind, PeerStream>> streams = new ConcurrentHashMap<>();

  /** When members were last asked for their member lists. Confined to the port's context. */
  private long inquiredAtNanos = System.nanoTime() - INQUIRY_PAUSE_NANOS;

  private Iterator<JoinedGroup> toInquire = Collections.emptyIterator();

  public Peers(WireProtocol protocol, TransportParts parts) {
    this.protocol = protocol;
    this.parts = parts;
    this.finder = new PeerFinder(parts, this::confirmedAt);
    this.guard =
        new IdGuard(parts, finder, id -> stream(id, StreamKind.CONTROL), this::reviewAddresses);
  }

  PeerFinder finder() {
    return finder;
  }

  public IdGuard guard() {
    return guard;
  }

  /** Returns the stream to a peer, or null if no group has this peer. */
  public PeerStream stream(String peerId, StreamKind kind) {
    Map<StreamKind, PeerStream> kinds = streams.get(peerId);
    return kinds == null ? null : kinds.get(kind);
  }

  /**
   * Opens the missing streams to a group's peers, and re-evaluates their addresses.
   *
   * @param home the transport's own context
   */
  public void connect(JoinedGroup group, Context home) {
    for (String id : group.peerIds()) {
      // A group cannot change the address of a node that the host lists.
      if (!parts.groups().isHostNode(id) || !streams.containsKey(id)) {
        connect(group.identity(), id, home);
      }
    }
  }

  /** Opens the missing streams to the nodes that the host lists, and re-evaluates addresses. */
  public void connect(JoinedHost host, Context home) {
    for (PeerAddress node : parts.groups().hostNodes()) {
      connect(host.identity(), node.nodeId(), home);
    }
  }

  private void connect(GroupIdentity self, String peerId, Context home) {
    List<PeerAddress> usable = finder.known(peerId);
    List<PeerAddress> known = usable.isEmpty() ? parts.groups().addresses(peerId) : usable;
    // Empty if another thread has just removed the peer.
    if (!known.isEmpty() && !peerId.equals(self.nodeId())) {
      streams
          .computeIfAbsent(peerId, ignored -> open(self, known.get(0), home))
          .values()
          .forEach(PeerStream::lookAgain);
    }
  }

  private Map<StreamKind, PeerStream> open(GroupIdentity self, PeerAddress address, Context home) {
    Map<StreamKind, PeerStream> kinds = new EnumMap<>(StreamKind.class);
    PeerOutage outage = new PeerOutage();
    for (StreamKind kind : StreamKind.values()) {
      // Snapshot chunks are large and not urgent, so they never use a group's event loop. The other
      // kinds share it, or get separate loops so that decoding entries delays no heartbeat.
      Context context =
          parts.options().isOwnEventLoops() || kind == StreamKind.SNAPSHOT
              ? EventLoops.newContextBeside(home)
              : home;
      PeerStream stream =
          new PeerStream(
              context,
              peer -> protocol.dialer(EventLoops.internal(context), self, peer, kind),
              self,
              address,
              finder,
              guard,
              kind,
              parts,
              outage,
              siblings(address.nodeId(), home));
      kinds.put(kind, stream);
      stream.open();
    }
    return kinds;
  }

  private PeerStream.Siblings siblings(String peerId, Context home) {
    return new PeerStream.Siblings() {
      @Override
      public void reviewAddresses() {
        Peers.this.reviewAddresses(peerId);
      }

      @Override
      public void leave(PeerAddress foreign) {
        forEachStream(peerId, stream -> stream.leave(foreign));
      }

      @Override
      public void reconnect(String reason) {
        Peers.this.reconnect(peerId, reason);
      }

      @Override
      public void listed(JoinedGroup group, List<PeerAddress> members) {
        home.runOnContext(
            v -> {
              // Connecting announces this node's address, which the leader may lack.
              if (!group.hasLeft() && parts.groups().addMembers(group, members)) {
                connect(group, home);
              }
            });
      }
    };
  }

  private void forEachStream(String peerId, Consumer<PeerStream> action) {
    streams.getOrDefault(peerId, Map.of()).values().forEach(action);
  }

  /** Records the handshake of an authenticated caller, and returns its process. Any thread. */
  PeerProcess heard(String peerId, MultiMap hello, SocketAddress caller) {
    PeerProcess process = finder.process(peerId, hello);
    finder.announce(peerId, process, hello, caller);
    reviewAddresses(peerId);
    return process;
  }

  /** Records that a peer has opened a stream to this node. Any thread. */
  void inboundOpened(String peerId) {
    PeerStream stream = stream(peerId, StreamKind.CONTROL);
    if (stream != null) {
      stream.crashDetector().connected();
    }
  }

  /**
   * Repeats the report of a peer's exit when one of its streams to this node ends. The last
   * messages of that stream may have arrived after the first report, and revoked it. Any thread.
   */
  void inboundEnded(String peerId) {
    PeerStream stream = stream(peerId, StreamKind.CONTROL);
    if (stream != null && stream.crashDetector().hasEnded()) {
      parts.groups().gone(peerId);
    }
  }

  /** Redirects the streams to a peer after an announcement or a change of identity. Any thread. */
  void reviewAddresses(String peerId) {
    PeerAddress moved = finder.announcements(peerId).takeMove();
    forEachStream(peerId, moved == null ? PeerStream::lookAgain : stream -> stream.moved(moved));
  }

  /** Returns the process that this node is connected to, if its identity matches; else null. */
  PeerProcess confirmed(String peerId) {
    PeerStream stream = stream(peerId, StreamKind.CONTROL);
    PeerProcess process = stream == null ? null : stream.process();
    return process != null && process.isConfirmed() ? process : null;
  }

  private PeerAddress confirmedAt(String peerId) {
    PeerStream stream = stream(peerId, StreamKind.CONTROL);
    return stream == null || confirmed(peerId) == null ? null : stream.status().peer();
  }

  /** Asks the members of the groups for their member lists, unless that was just done. */
  void inquireMembers() {
    long now = System.nanoTime();
    if (now - inquiredAtNanos < INQUIRY_PAUSE_NANOS) {
      return;
    }
    inquiredAtNanos = now;
    if (!toInquire.hasNext()) {
      toInquire = parts.groups().all().iterator();
    }
    for (int n = 0; n < INQUIRY_GROUPS_MAX && toInquire.hasNext(); n++) {
      JoinedGroup group = toInquire.next();
      for (String peerId : group.peerIds()) {
        PeerStream stream = stream(peerId, StreamKind.CONTROL);
        if (stream != null && stream.process() != null) {
          stream.inquire(group);
        }
      }
    }
  }

  /**
   * Returns the address that a connected peer has announced, or null.
   *
   * @param orCandidate whether a process without a group identity counts as the peer
   */
  public PeerAddress foundAt(String peerId, boolean orCandidate) {
    if (parts.groups().isHostNode(peerId)) {
      // The host keeps this address, so that a move does not cost an entry in every group's log.
      return null;
    }
    PeerStream stream = stream(peerId, StreamKind.CONTROL);
    PeerProcess process = stream == null ? null : stream.process();
    if (process == null || process.isForeign()) {
      return null;
    }
    if (!orCandidate && parts.groups().hasIdentity() && !process.isConfirmed()) {
      return null;
    }
    return finder
        .announcements(peerId)
        .announcedAt(stream.status().peer(), parts.groups().addresses(peerId));
  }

  /** Returns the entry size limit that all members of a group accept. */
  public EntryLimit entryLimit(JoinedGroup group) {
    int bytesMax = parts.options().getMessageBytesMax();
    PeerAddress narrowest = null;
    boolean alone = true;
    for (PeerAddress member : group.members()) {
      PeerStream stream = stream(member.nodeId(), StreamKind.BULK);
      if (stream != null && group.hasPeer(member.nodeId())) {
        alone = false;
        if (stream.messageBytesMax() < bytesMax) {
          bytesMax = stream.messageBytesMax();
          narrowest = member;
        }
      }
    }
    if (alone) {
      return EntryLimit.NONE;
    }
    return new EntryLimit(
        bytesMax - MessageSizes.ENTRY_ROOM_BYTES,
        narrowest == null
            ? format(
                "messageBytesMax of the transport is %d, and must exceed it by 1 KiB", bytesMax)
            : format(
                "%s accepts messages of up to %d bytes, a third of its heap: give it more heap",
                narrowest, bytesMax));
  }

  /** Returns why a peer is unreachable, or null. */
  public String trouble(String peerId) {
    PeerStream stream = stream(peerId, StreamKind.CONTROL);
    return stream == null ? null : stream.trouble();
  }

  /** Ends the open streams to a peer, which then connect again. */
  public void reconnect(String peerId, String reason) {
    forEachStream(peerId, stream -> stream.reconnect(reason));
  }

  /** Makes future connections use the new keys and certificates. */
  public void renewTls() {
    streams.values().forEach(kinds -> kinds.values().forEach(PeerStream::renewTls));
  }

  /** Closes the streams to peers that neither the host nor a group lists any more. */
  public Future<Void> closeUnused() {
    List<Future<?>> closing = new ArrayList<>();
    for (String peerId : List.copyOf(streams.keySet())) {
      if (!parts.groups().hasPeer(peerId)) {
        streams.remove(peerId).values().forEach(stream -> closing.add(stream.close()));
      }
    }
    return closing.isEmpty() ? Future.succeededFuture() : Future.join(closing).mapEmpty();
  }

  /** Returns the state of all streams, sorted by peer id. */
  public List<PeerStatus> status() {
    Collection<Map<StreamKind, PeerStream>> sorted = new TreeMap<>(streams).values();
    return sorted.stream()
        .flatMap(kinds -> kinds.values().stream())
        .map(PeerStream::status)
        .toList();
  }
}
