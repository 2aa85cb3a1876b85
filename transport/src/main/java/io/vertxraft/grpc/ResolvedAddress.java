package io.vertxraft.grpc;

import io.vertx.core.net.AddressResolver;
import io.vertx.core.net.SocketAddress;
import java.util.List;

/**
 * An address that the HTTP client connects to as it is. Without {@link #RESOLVER}, the client of
 * Vert.x 5.2 resolves the name again, and keeps that answer for up to five minutes. It sends an
 * authority only for a {@link SocketAddress}.
 *
 * @param server the IP address and port, and the name for the authority and for SNI
 * @param hostAddress distinguishes the addresses of one name in the client's cache
 */
record ResolvedAddress(SocketAddress server, String hostAddress) implements SocketAddress {
  static final AddressResolver<ResolvedAddress> RESOLVER =
      AddressResolver.mappingResolver(address -> List.of(address.server()));

  ResolvedAddress(SocketAddress server) {
    this(server, server.hostAddress());
  }

  @Override
  public String host() {
    return server.host();
  }

  @Override
  public String hostName() {
    return server.hostName();
  }

  @Override
  public int port() {
    return server.port();
  }

  @Override
  public String path() {
    return null;
  }

  @Override
  public boolean isInetSocket() {
    return true;
  }

  @Override
  public boolean isDomainSocket() {
    return false;
  }
}
