package io.vertxraft.socket;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.SnapshotStreamContract;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

/** The stream that is there only while snapshots are fetched. */
@Tag("long")
class SocketSnapshotStreamTest extends SnapshotStreamContract {

  @Override
  protected PeerTransport transport(Consumer<PeerTransportOptions<?>> settings) {
    return Sockets.transport(vertx, settings);
  }

  @Override
  protected Class<?> logger() {
    return SocketTransport.class;
  }
}
