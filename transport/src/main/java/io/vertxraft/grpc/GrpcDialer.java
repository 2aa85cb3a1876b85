package io.vertxraft.grpc;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.peer.impl.Dialer;
import io.vertxraft.peer.impl.FrameReader;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TransportParts;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;

/** Opens gRPC streams of one kind to one peer. */
final class GrpcDialer implements Dialer {
  private final Context context;
  private final GrpcTransportOptions options;
  private final GroupIdentity self;
  private final PeerAddress peer;
  private final StreamKind kind;
  private final TransportParts parts;
  private final CallClient client;
  private OutboundCall call;
  private boolean isStale;

  GrpcDialer(
      Context context,
      HttpLayer http,
      GrpcTransportOptions options,
      GroupIdentity self,
      PeerAddress peer,
      StreamKind kind,
      TransportParts parts) {
    this.parts = parts;
    this.context = context;
    this.options = options;
    this.self = self;
    this.peer = peer;
    this.kind = kind;
    this.client = new CallClient(() -> http.createClient(Handshake.peerMessageBytesMax()));
  }

  @Override
  public void dial(FrameReader reader, Listener listener) {
    if (isStale) {
      isStale = false;
      client.close();
    }
    call =
        new OutboundCall(
            context.owner(),
            client,
            options,
            parts.denyList(),
            peer,
            new PeerDialogue(self, parts.groups(), peer.nodeId(), options.isTls(), kind, reader),
            new OutboundCall.Listener() {
              @Override
              public void opened(WriteStream<Buffer> stream, MultiMap said) {
                reader.answered(said);
                listener.opened(new GrpcOutlet(stream, Handshake.messageBytesMax(said)));
              }

              @Override
              public void ended(String reason, Ending ending) {
                call = null;
                listener.ended(reason, ending);
              }
            });
    call.start();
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
    return client.close();
  }
}
