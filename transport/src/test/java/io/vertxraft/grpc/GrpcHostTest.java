package io.vertxraft.grpc;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.HostContract;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

@Tag("long")
class GrpcHostTest extends HostContract {
  @Override
  protected PeerTransport transport(Consumer<PeerTransportOptions<?>> settings) {
    return Grpc.transport(vertx, settings);
  }

  @Override
  protected Class<?> logger() {
    return GrpcTransport.class;
  }
}
