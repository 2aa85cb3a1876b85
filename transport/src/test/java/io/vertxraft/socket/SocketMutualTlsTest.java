package io.vertxraft.socket;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.MutualTlsContract;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

/** Certificates on both sides, each bound to its node's id. */
@Tag("long")
class SocketMutualTlsTest extends MutualTlsContract {

  @Override
  protected PeerTransport transport(Consumer<PeerTransportOptions<?>> settings) {
    return Sockets.transport(vertx, settings);
  }

  @Override
  protected Class<?> logger() {
    return SocketTransport.class;
  }
}
