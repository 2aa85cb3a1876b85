package io.vertxraft.socket;

import io.vertx.core.net.NetSocket;
import io.vertxraft.peer.impl.InboundStreams;
import io.vertxraft.peer.impl.TransportParts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The connections that peers have made to a port of this node. Confined to the port's context. */
final class InboundConnections {
  private final TransportParts parts;
  private final InboundStreams streams;
  private final Set<InboundConnection> visits = new HashSet<>();

  InboundConnections(TransportParts parts, InboundStreams streams) {
    this.parts = parts;
    this.streams = streams;
  }

  /** Registers a new connection and waits for its greeting. */
  void begin(NetSocket socket) {
    InboundConnection visit = new InboundConnection(socket, parts, streams);
    visits.add(visit);
    visit.start(() -> visits.remove(visit));
  }

  /** Closes all connections immediately. */
  void abort() {
    List.copyOf(visits).forEach(InboundConnection::abort);
  }

  /** Closes the connections whose certificates are on the deny list. */
  void closeDenied() {
    List.copyOf(visits).forEach(InboundConnection::abortIfDenied);
  }
}
