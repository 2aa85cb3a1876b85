package io.vertxraft.socket;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.ContextInternal;
import io.vertxraft.peer.impl.Dialer;
import io.vertxraft.peer.impl.InboundStreams;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TransportParts;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;

/**
 * Plain sockets on an HTTP port, between members that both support the upgrade. Confined to the
 * port's context.
 */
public final class UpgradedSockets {
  private final InboundStreams streams;
  private final InboundConnections visits;

  /** Creates the listener's side, without any connections. */
  public UpgradedSockets(TransportParts parts, InboundStreams streams) {
    this.streams = streams;
    this.visits = new InboundConnections(parts, streams);
  }

  /**
   * Creates a dialer that requests the upgrade. If the peer declines, the attempt ends with {@link
   * Dialer.Ending#OTHER_PROTOCOL}.
   */
  public static Dialer dialer(
      ContextInternal context,
      GroupIdentity self,
      PeerAddress peer,
      StreamKind kind,
      TransportParts parts) {
    return new SocketProtocol(parts, true).dialer(context, self, peer, kind);
  }

  /**
   * Upgrades a request to a plain socket if it asks for one.
   *
   * @return false, without any effect, for any other request
   */
  public boolean accept(HttpServerRequest request) {
    if (!HttpUpgrade.isAskedBy(request)) {
      return false;
    }
    request.toNetSocket().onComplete(visits::begin, streams::badConnection);
    return true;
  }

  /** Closes the sockets of all peers. */
  public void abort() {
    visits.abort();
  }

  /** Closes the sockets whose certificates are on the deny list. */
  public void closeDenied() {
    visits.closeDenied();
  }
}
