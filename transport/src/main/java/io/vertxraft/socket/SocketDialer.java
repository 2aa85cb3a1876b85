package io.vertxraft.socket;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertxraft.peer.impl.Dialer;
import io.vertxraft.peer.impl.EventLoops;
import io.vertxraft.peer.impl.FrameReader;
import io.vertxraft.peer.impl.Outlet;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TransportParts;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import java.util.function.Supplier;

/** Makes connections of one kind to one peer. */
final class SocketDialer implements Dialer {
  private final Vertx vertx;
  private final Supplier<NetClientOptions> netOptions;
  private final TransportParts parts;
  private final boolean upgrades;
  private final GroupIdentity self;
  private final PeerAddress peer;
  private final StreamKind kind;
  private NetClient client;
  private SocketCall call;
  private boolean isStale;

  SocketDialer(
      Vertx vertx,
      Supplier<NetClientOptions> netOptions,
      TransportParts parts,
      boolean upgrades,
      GroupIdentity self,
      PeerAddress peer,
      StreamKind kind) {
    this.vertx = vertx;
    this.netOptions = netOptions;
    this.parts = parts;
    this.upgrades = upgrades;
    this.self = self;
    this.peer = peer;
    this.kind = kind;
  }

  @Override
  public void dial(FrameReader reader, Listener listener) {
    if (isStale && client != null) {
      client.close();
      client = null;
    }
    isStale = false;
    if (client == null) {
      client = vertx.createNetClient(netOptions.get());
    }
    call =
        new SocketCall(
            vertx,
            parts,
            upgrades ? new HttpUpgrade() : null,
            self,
            peer,
            kind,
            reader,
            new Listener() {
              @Override
              public void opened(Outlet outlet) {
                listener.opened(outlet);
              }

              @Override
              public void ended(String reason, Ending ending) {
                call = null;
                listener.ended(reason, ending);
              }
            });
    call.start(client);
  }

  @Override
  public void renewTls() {
    isStale = true;
  }

  @Override
  public Future<Void> hangUp() {
    if (call != null) {
      call.close();
      call = null;
    }
    Future<Void> hungUp =
        client == null ? Future.succeededFuture() : EventLoops.closedSoon(client.close());
    client = null;
    return hungUp;
  }
}
