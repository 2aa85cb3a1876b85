package io.vertxraft.peer.impl;

import io.vertx.core.Context;
import io.vertxraft.impl.peer.Admission;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;

/** The outgoing streams to one peer, which all lead to its admitted process. Thread-safe. */
final class PeerLink {
  private final Map<StreamKind, PeerStream> streams = new EnumMap<>(StreamKind.class);
  private final PeerOutage outage = new PeerOutage();
  private final Admission admission;
  private final Runnable admissionChanged;

  /**
   * Opens the streams.
   *
   * @param address the peer's most likely address
   * @param home the transport's own context, on which this must be called
   * @param admissionChanged runs on any thread when a process begins or ceases to count
   */
  PeerLink(
      WireProtocol protocol,
      TransportParts parts,
      PeerFinder finder,
      GroupIdentity self,
      PeerAddress address,
      Context home,
      Runnable admissionChanged) {
    this.admission = new Admission(() -> finder.known(address.nodeId()));
    this.admissionChanged = admissionChanged;
    for (StreamKind kind : StreamKind.values()) {
      // Snapshot chunks are large and not urgent, so they never use a group's event loop. The other
      // kinds share it, or get separate loops so that decoding entries delays no heartbeat.
      Context context =
          parts.options().isOwnEventLoops() || kind == StreamKind.SNAPSHOT
              ? EventLoops.newContextBeside(home)
              : home;
      streams.put(
          kind,
          new PeerStream(
              context,
              peer -> protocol.dialer(EventLoops.internal(context), self, peer, kind),
              self,
              address,
              finder,
              kind,
              parts,
              this));
    }
    streams().forEach(PeerStream::open);
  }

  PeerStream stream(StreamKind kind) {
    return streams.get(kind);
  }

  Collection<PeerStream> streams() {
    return streams.values();
  }

  Admission admission() {
    return admission;
  }

  PeerOutage outage() {
    return outage;
  }

  /** Admits the process that has answered a stream, and leads the other streams to it. */
  void answered(PeerAddress address, PeerProcess process) {
    if (admission.answered(address, process.speaker())) {
      streams().forEach(stream -> stream.follow(address));
      admissionChanged.run();
    }
  }

  /** Leaves the addresses that are no longer the peer's, and those of a foreign node. */
  void review() {
    if (admission.review()) {
      admissionChanged.run();
    }
    streams().forEach(PeerStream::review);
  }

  /** Shortens the pause before the next attempt to connect. */
  void hurry() {
    streams().forEach(PeerStream::hurry);
  }

  /**
   * Checks which process answers now, if the permanent streams are open and so would not show it. A
   * second stream of their kinds would replace them at the peer, so this opens the one for
   * snapshots.
   */
  void probe() {
    if (stream(StreamKind.CONTROL).process() != null) {
      stream(StreamKind.SNAPSHOT).probe();
    }
  }

  /** Disconnects from an address at which a node of another group listens. */
  void leave(PeerAddress foreign) {
    streams().forEach(stream -> stream.leave(foreign));
  }

  /** Ends the connections, which then connect again. */
  void reconnect(String reason) {
    streams().forEach(stream -> stream.reconnect(reason));
  }
}
