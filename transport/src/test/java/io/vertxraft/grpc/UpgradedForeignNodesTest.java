package io.vertxraft.grpc;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.ForeignNodesContract;
import java.util.function.Consumer;

class UpgradedForeignNodesTest extends ForeignNodesContract {
  @Override
  protected PeerTransport transport(Consumer<PeerTransportOptions<?>> settings) {
    return Grpc.upgrading(vertx, settings);
  }

  @Override
  protected Class<?> logger() {
    return GrpcTransport.class;
  }
}
