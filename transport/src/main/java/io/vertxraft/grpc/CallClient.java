package io.vertxraft.grpc;

import io.vertx.core.Future;
import io.vertx.core.Promise;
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
  private Promise<Void> released;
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
      released = Promise.promise();
      client = EventLoops.createClosingSoon(factory, released);
    }
    return client;
  }

  /** Closes the client and aborts its calls. The next call creates a new client. */
  Future<Void> close() {
    if (client != null) {
      Promise<Void> ofThisClient = released;
      closed = EventLoops.closedSoon(client.close()).andThen(done -> ofThisClient.tryComplete());
      client = null;
    }
    return closed;
  }
}
