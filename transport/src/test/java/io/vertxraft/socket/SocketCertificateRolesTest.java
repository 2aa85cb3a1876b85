package io.vertxraft.socket;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.CertificateRolesContract;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

@Tag("long")
class SocketCertificateRolesTest extends CertificateRolesContract {
  @Override
  protected PeerTransport transport(Consumer<PeerTransportOptions<?>> settings) {
    return Sockets.transport(vertx, settings);
  }

  @Override
  protected Class<?> logger() {
    return SocketTransport.class;
  }
}
