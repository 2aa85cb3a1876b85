package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertxraft.spi.EntryLimit;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The outgoing streams to all peers, shared by the groups. The process that answers them is the one
 * that counts under a peer's id. Modified by one thread and read by any.
 */
public final class Peers {
  private static final long INQUIRY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** The number of groups that one inquiry covers. The next one continues with the others. */
  private static final int INQUIRY_GROUPS_MAX = 64;

  private final WireProtocol protocol;
  private final TransportParts parts;
  private final PeerFinder finder;
  private final Map<String, PeerLink> links = new ConcurrentHashMap<>();
  private volatile Consumer<String> admissionListener = peerId -> {};

  /** When members were last asked for their member lists. Confined to the port's context. */
  private long inquiredAtNanos = System.nanoTime() - INQUIRY_PAUSE_NANOS;

  private Iterator<JoinedGroup> toInquire = Collections.emptyIterator();

  public Peers(WireProtocol protocol, TransportParts parts) {
    this.protocol = protocol;
    this.parts = parts;
    this.finder = new PeerFinder(parts);
  }

  PeerFinder finder() {
    return finder;
  }

  /** Sets who is notified, on any thread, when other processes count under a node id. */
  void onAdmission(Consumer<String> listener) {
    admissionListener = listener;
  }

  /** Returns the stream to a peer, or null if no group has this peer. */
  public PeerStream stream(String peerId, StreamKind kind) {
    PeerLink link = links.get(peerId);
    return link == null ? null : link.stream(kind);
  }

  /**
   * Returns whether a process counts under its id. An id without an address cannot be verified. Its
   * node may be waiting to be added, or be a member that this node does not know yet.
   */
  boolean admits(String peerId, PeerProcess process) {
    if (!parts.groups().hasPeer(peerId)) {
      return true;
    }
    PeerLink link = links.get(peerId);
    return link != null && link.admission().admits(process.speaker());
  }

  /**
   * Opens the missing streams to a group's peers, and re-evaluates their addresses.
   *
   * @param home the transport's own context
   */
  public void connect(JoinedGroup group, Context home) {
    for (String id : group.peerIds()) {
      // A group cannot change the address of a node that the host lists.
      if (!parts.groups().isHostNode(id) || !links.containsKey(id)) {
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
      links.computeIfAbsent(peerId, id -> link(self, known.get(0), home)).review();
      admissionListener.accept(peerId);
    }
  }

  private PeerLink link(GroupIdentity self, PeerAddress address, Context home) {
    Runnable changed = () -> admissionListener.accept(address.nodeId());
    return new PeerLink(protocol, parts, finder, self, address, home, changed);
  }

  private void withLink(String peerId, Consumer<PeerLink> action) {
    PeerLink link = links.get(peerId);
    if (link != null) {
      action.accept(link);
    }
  }

  /** Ends the admissions at addresses that a group no longer lists, at once. Any thread. */
  public void review(JoinedGroup group) {
    group.peerIds().stream().filter(id -> !parts.groups().isHostNode(id)).forEach(this::review);
  }

  /** Re-evaluates a peer after a change of its addresses or of its identity. Any thread. */
  public void review(String peerId) {
    withLink(peerId, PeerLink::review);
  }

  /** Dials a peer without delay, because a process that does not count has called. Any thread. */
  void called(String peerId, PeerProcess caller) {
    finder.confirm(peerId, caller);
    withLink(peerId, PeerLink::hurry);
  }

  /** Opens a further connection to a peer, to see whether the caller answers it. Any thread. */
  void probe(String peerId, PeerProcess caller) {
    finder.confirm(peerId, caller);
    if (!caller.isForeign()) {
      withLink(peerId, PeerLink::probe);
    }
  }

  /** Records that a stream of a peer to this node is admitted. Any thread. */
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
   * Returns the address of a connected peer, if it has answered at the one that it advertises.
   *
   * @param orCandidate whether a process without a group identity counts as the peer
   */
  public PeerAddress foundAt(String peerId, boolean orCandidate) {
    PeerAddress reached = reachedAt(peerId);
    return reached != null && reached.equals(advertisedAt(reached, orCandidate)) ? reached : null;
  }

  /** Returns the address that a peer advertises if it is connected at the given one, or null. */
  public PeerAddress advertisedAt(PeerAddress address, boolean orCandidate) {
    String peerId = address.nodeId();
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
    return admits(peerId, process) && address.equals(reachedAt(peerId))
        ? process.advertised()
        : null;
  }

  private PeerAddress reachedAt(String peerId) {
    PeerLink link = links.get(peerId);
    return link == null ? null : link.admission().address();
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

  /** Returns why a peer is unreachable or ignores this process, or null. */
  public String trouble(String peerId) {
    PeerStream stream = stream(peerId, StreamKind.CONTROL);
    return stream == null ? null : stream.trouble();
  }

  /** Returns why a peer ignores this process, or null if none does. */
  public String refusal() {
    return sorted().stream()
        .map(link -> link.stream(StreamKind.CONTROL).refusal())
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Ends the open streams to a peer, which then connect again. */
  public void reconnect(String peerId, String reason) {
    withLink(peerId, link -> link.reconnect(reason));
  }

  /** Makes future connections use the new keys and certificates. */
  public void renewTls() {
    links.values().forEach(link -> link.streams().forEach(PeerStream::renewTls));
  }

  /** Closes the streams to peers that neither the host nor a group lists any more. */
  public Future<Void> closeUnused() {
    List<Future<?>> closing = new ArrayList<>();
    for (String peerId : List.copyOf(links.keySet())) {
      if (!parts.groups().hasPeer(peerId)) {
        links.remove(peerId).streams().forEach(stream -> closing.add(stream.close()));
        admissionListener.accept(peerId);
      }
    }
    return closing.isEmpty() ? Future.succeededFuture() : Future.join(closing).mapEmpty();
  }

  /** Returns the state of all streams, sorted by peer id. */
  public List<PeerStatus> status() {
    return sorted().stream()
        .flatMap(link -> link.streams().stream())
        .map(PeerStream::status)
        .toList();
  }

  private Collection<PeerLink> sorted() {
    return new TreeMap<>(links).values();
  }
}
