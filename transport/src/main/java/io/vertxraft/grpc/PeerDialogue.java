package io.vertxraft.grpc;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.ServiceMethod;
import io.vertxraft.peer.impl.Dialer.Ending;
import io.vertxraft.peer.impl.FrameReader;
import io.vertxraft.peer.impl.GroupRegistry;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.PeerCertificate;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.spi.GroupIdentity;

/**
 * The dialing side of a gRPC stream between members.
 *
 * @param self the local node
 * @param groups the groups that it has joined
 * @param peerId the expected peer
 * @param tls whether the peer's certificate must be verified
 * @param kind the kind of stream
 * @param reader receives the replies
 */
record PeerDialogue(
    GroupIdentity self,
    GroupRegistry groups,
    String peerId,
    boolean tls,
    StreamKind kind,
    FrameReader reader)
    implements OutboundCall.Dialogue {
  @Override
  public ServiceMethod<Buffer, Buffer> method() {
    return PeerMethod.client(kind);
  }

  @Override
  public void introduce(MultiMap headers) {
    Handshake.putRequest(headers, self, groups, peerId);
  }

  @Override
  public String mismatch(MultiMap headers, HttpConnection connection) {
    String mismatch = Handshake.checkResponse(headers, self, groups, peerId);
    return mismatch == null && tls
        ? PeerCertificate.mismatch(connection::peerCertificates, self.clusterId(), peerId)
        : mismatch;
  }

  @Override
  public Ending whenUnknown() {
    return Ending.REFUSED;
  }

  @Override
  public void read(GrpcMessage message) {
    PeerMethod.read(message, reader);
  }

  @Override
  public void tooLarge() {
    reader.tooLarge();
  }
}
