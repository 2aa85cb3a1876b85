package io.vertxraft.socket;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.PeerTrafficContract;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

/** Large, many, damaged and unanswered messages. */
@Tag("long")
class SocketPeerTrafficTest extends PeerTrafficContract {

  @Override
  protected PeerTransport transport(Consumer<PeerTransportOptions<?>> settings) {
    return Sockets.transport(vertx, settings);
  }

  @Override
  protected Class<?> logger() {
    return SocketTransport.class;
  }
}
