package io.vertxraft.peer.impl;

import io.vertx.core.Future;

/**
 * Opens the connections for one kind of stream to one peer, one at a time. Confined to the stream's
 * context.
 */
public interface Dialer {
  /**
   * Starts to connect. Only the handshake is sent before the peer has been verified.
   *
   * @param reader receives the peer's messages
   * @param listener receives the events of the connection
   */
  void dial(FrameReader reader, Listener listener);

  /**
   * Aborts the connection or connection attempt without notifying its listener, and releases cached
   * resources. The next {@link #dial} starts from scratch.
   */
  Future<Void> hangUp();

  /**
   * Makes future connections use the new keys and certificates. Open connections are not affected.
   */
  default void renewTls() {}

  /** Receives the events of a connection, on its context. */
  interface Listener {
    /** Reports that the peer has been verified and messages may be written. */
    void opened(Outlet outlet);

    /**
     * Reports that the connection has ended or could not be opened. Called at most once, and last.
     */
    void ended(String reason, Ending ending);
  }

  /** Why a connection has ended. */
  enum Ending {
    /** A transient failure. */
    BROKEN,
    /** The connection was refused: no process listens at the peer's address. */
    NOBODY_LISTENS,
    /** The peer's host name does not exist. A failure of the name server is {@link #BROKEN}. */
    UNRESOLVED,
    /** One end rejected the other in the handshake. */
    REFUSED,
    /** The member does not serve clients. */
    UNKNOWN_KIND,
    /** The peer declined the requested protocol. */
    OTHER_PROTOCOL,
    /** The peer accepted the connection but did not answer the upgrade request. */
    SILENT;

    /**
     * Returns whether the failure may be transient, so that a retry can succeed without
     * intervention.
     */
    public boolean mayPass() {
      return this == BROKEN || this == NOBODY_LISTENS || this == UNRESOLVED || this == SILENT;
    }
  }
}
