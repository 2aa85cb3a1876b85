package io.vertxraft.grpc;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.ServiceMethod;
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
  private Future<Void> connected = Future.succeededFuture();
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

  /** Connects, and returns the request of a call. */
  Future<GrpcClientRequest<Buffer, Buffer>> request(
      SocketAddress address, ServiceMethod<Buffer, Buffer> method) {
    Future<GrpcClientRequest<Buffer, Buffer>> request =
        get().request(new ResolvedAddress(address), method);
    connected = request.mapEmpty();
    return request;
  }

  /**
   * Closes the client and aborts its calls. The next call creates a new client.
   *
   * <p>A pending connection attempt first gets a short time to end, because Vert.x logs the warning
   * "Connection evicted" if it closes a connection before the peer's settings have arrived.
   */
  Future<Void> close() {
    if (client != null) {
      GrpcClient closing = client;
      Promise<Void> ofThisClient = released;
      Future<Void> done =
          connected.isComplete()
              ? closing.close()
              : EventLoops.closedSoon(connected).compose(ended -> closing.close());
      closed = EventLoops.closedSoon(done).andThen(ended -> ofThisClient.tryComplete());
      connected = Future.succeededFuture();
      client = null;
    }
    return closed;
  }
}
