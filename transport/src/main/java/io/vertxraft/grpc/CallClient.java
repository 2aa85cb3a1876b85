package io.vertxraft.grpc;

import io.vertx.core.Future;
import io.vertx.grpc.client.GrpcClient;
import io.vertxraft.peer.impl.EventLoops;
import java.util.function.Supplier;

/**
 * The HTTP client for consecutive calls to one member. It is reused across attempts, because each
 * new client reloads the keys and Vert.x retains some state for every client it creates. Confined
 * to one context.
 */
final class CallClient {
  private final Supplier<GrpcClient> factory;
  private GrpcClient client;
  private Future<Void> closed = Future.succeededFuture();

  /**
   * Creates the holder; the client is created on first use.
   *
   * @param factory creates a client
   */
  CallClient(Supplier<GrpcClient> factory) {
    this.factory = factory;
  }

  GrpcClient get() {
    if (client == null) {
      client = factory.get();
    }
    return client;
  }

  /** Closes the client and aborts its calls. The next call creates a new client. */
  Future<Void> close() {
    if (client != null) {
      closed = EventLoops.closedSoon(client.close());
      client = null;
    }
    return closed;
  }
}
