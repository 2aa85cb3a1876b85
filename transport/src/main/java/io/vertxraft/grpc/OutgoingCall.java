package io.vertxraft.grpc;

import io.vertx.core.Promise;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;

/** A client's pending call to a member. Confined to the channel's context. */
final class OutgoingCall {
  final String preferredId;

  /** The group that a host client has named; null for the group of the channel's options. */
  final String groupId;

  final ClientRequest request;
  final long timeoutMs;
  final long bytes;
  final Promise<ClientReply> promise;
  long timer;

  /** The link that it is assigned to; null while no member is connected. */
  MemberLink link;

  /** Its id on the link once it may have been delivered; 0 before. */
  long sentAs;

  OutgoingCall(
      String preferredId,
      String groupId,
      ClientRequest request,
      long timeoutMs,
      Promise<ClientReply> promise) {
    this.preferredId = preferredId;
    this.groupId = groupId;
    this.request = request;
    this.timeoutMs = timeoutMs;
    this.bytes = ClientCodec.bytesMax(request);
    this.promise = promise;
  }

  boolean isRouted() {
    return groupId != null;
  }

  boolean isMemberPoll() {
    return request.kind() == ClientRequest.Kind.MEMBERS;
  }

  /** Returns whether the call bypasses queues and limits. A session has at most one in flight. */
  boolean isKeepAlive() {
    return request.kind() == ClientRequest.Kind.KEEP_ALIVE;
  }
}
