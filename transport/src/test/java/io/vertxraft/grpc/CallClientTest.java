package io.vertxraft.grpc;

import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClient;
import io.vertxraft.peer.impl.EventLoops;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the HTTP client of a link closes with Vert.x. */
@Tag("integration")
class CallClientTest {
  private final Vertx vertx = Vertx.vertx();
  private final Context context = EventLoops.newContext(vertx);
  private final AtomicInteger hookCalls = new AtomicInteger();
  private final Closeable stuckHook = completion -> hookCalls.incrementAndGet();
  private final CallClient client = new CallClient(this::createWithStuckHook);

  @AfterEach
  void stop() {
    get(vertx.close());
  }

  /** Registers a hook that never completes where Vert.x registers the client's own hook. */
  private GrpcClient createWithStuckHook() {
    EventLoops.internal(Vertx.currentContext()).closeFuture().add(stuckHook);
    return new HttpLayer(vertx, new GrpcTransportOptions()).createClient(100_000);
  }

  private <T> T onContext(Supplier<T> task) {
    return get(EventLoops.succeededFuture(context).map(unused -> task.get()));
  }

  @Test
  void vertxClosesAlthoughAClientNeverFinishesClosing() {
    onContext(client::get);

    get(vertx.close());

    assertThat(hookCalls).hasValue(1);
  }

  @Test
  void aClosedClientLeavesNoHookBehind() {
    onContext(client::get);
    Future<Void> closed = onContext(client::close);
    get(closed);

    get(vertx.close());

    assertThat(hookCalls).hasValue(0);
  }
}
