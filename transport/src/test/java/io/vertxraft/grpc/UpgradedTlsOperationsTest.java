package io.vertxraft.grpc;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.TlsOperationsContract;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

@Tag("long")
class UpgradedTlsOperationsTest extends TlsOperationsContract {
  @Override
  protected PeerTransport transport(Consumer<PeerTransportOptions<?>> settings) {
    return Grpc.upgrading(vertx, settings);
  }

  @Override
  protected Class<?> logger() {
    return GrpcTransport.class;
  }
}
