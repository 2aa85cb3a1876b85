package io.vertxraft.peer.impl;

import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;

/** The part that differs between transports: how they connect and encode messages. */
public interface WireProtocol {
  /**
   * Creates the dialer for one kind of stream to a peer.
   *
   * @param context the context on which it runs
   * @param self the local node
   */
  Dialer dialer(ContextInternal context, GroupIdentity self, PeerAddress peer, StreamKind kind);

  /** Creates the server for incoming streams, which does not listen yet. */
  Listening listening(ContextInternal context, InboundStreams streams);

  /** Returns the same protocol in plain text, for a node on which TLS is optional. */
  default WireProtocol withoutTls() {
    throw new UnsupportedOperationException("this transport does not support tlsOptional");
  }

  /** A port that peers connect to. Confined to its context. */
  interface Listening {
    /** Starts to listen; fails with the cause if it cannot. */
    Future<Void> listen(String host, int port);

    /**
     * Makes future connections use the new keys and certificates.
     *
     * @return completes when they are in use; fails if they are unusable, and the old ones remain
     */
    default Future<?> renewTls() {
      return Future.succeededFuture();
    }

    /** Returns the port that it listens on. */
    default int port() {
      throw new UnsupportedOperationException("this transport does not support tlsOptional");
    }

    /** Closes the connections whose certificates are on the deny list. */
    default void closeDenied() {}

    /** Stops listening and closes the peers' connections. */
    Future<Void> close();
  }
}
