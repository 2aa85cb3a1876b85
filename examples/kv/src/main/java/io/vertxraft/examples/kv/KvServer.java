package io.vertxraft.examples.kv;

import io.vertx.core.Future;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftVerticle;
import io.vertxraft.server.impl.RaftServer;

/**
 * One member of a replicated key-value store: storage, transport, Raft node and HTTP server on a
 * dedicated Vert.x instance. It can be started and stopped once. Its HTTP port has no TLS or
 * credentials; for those, run {@link KvMain}.
 */
public final class KvServer {
  private final RaftServer server;

  private KvServer(RaftServer server) {
    this.server = server;
  }

  /** Creates a server with LevelDB storage and the gRPC transport. */
  public static KvServer create(KvServerOptions options) {
    return new KvServer(RaftServer.create(options.shared(), options.application()));
  }

  /**
   * Opens the data directory, joins the group and listens for HTTP.
   *
   * @return completes when requests are served, possibly before a leader is elected; on failure,
   *     everything has been closed, and the message states the cause and the remedy
   */
  public Future<KvServer> start() {
    return server.start().map(this);
  }

  /**
   * Drains clients, then closes HTTP, node, transport and storage in this order, continuing after
   * failures. A leader transfers leadership first. A component that does not close in time is
   * logged and abandoned. Idempotent.
   *
   * @return completes when everything is closed; fails with the first failure
   */
  public Future<Void> stop() {
    return server.stop();
  }

  /**
   * Returns the HTTP port.
   *
   * @throws IllegalStateException before the server has started
   */
  public int httpPort() {
    return server.httpPort();
  }

  /** Returns the member; see {@link RaftVerticle#node()}. */
  public RaftNode node() {
    return server.node();
  }
}
