package io.vertxraft.impl.client;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;

/**
 * Routes requests to the last known leader, or to any member if there is none. Every member can
 * serve a request, but the leader saves a hop. Confined to the client's context.
 */
final class ClientRouter implements RequestSender {
  private final ClientChannel channel;
  private final PendingBytes pendingBytes = new PendingBytes();
  private Runnable memberUnavailable = () -> {};
  private String leaderId;

  /**
   * The identity of the first group that served a request. Others of the same name are not used.
   */
  private long group;

  ClientRouter(ClientChannel channel) {
    this.channel = channel;
  }

  @Override
  public PendingBytes pendingBytes() {
    return pendingBytes;
  }

  @Override
  public int commandBytesMax() {
    return channel.requestBytesMax();
  }

  /** Sets what runs when a member answers that it cannot serve a request. */
  void onMemberUnavailable(Runnable handler) {
    memberUnavailable = handler;
  }

  /** Returns the last known leader, or null. */
  String leaderId() {
    return leaderId;
  }

  /** Sets the leader to try first, unless one is known. */
  void assumeLeader(String nodeId) {
    if (leaderId == null) {
      leaderId = nodeId;
    }
  }

  /** Returns the identity of the group that the client is pinned to, or 0. */
  long group() {
    return group;
  }

  @Override
  public Future<Buffer> execute(ClientRequest request) {
    return execute(request, null);
  }

  @Override
  public Future<Buffer> execute(ClientRequest request, String memberId) {
    return execute(request, memberId, CallStages.NONE);
  }

  @Override
  public Future<Buffer> execute(ClientRequest request, String memberId, CallStages stages) {
    Promise<Buffer> promise = Promise.promise();
    String target = memberId == null ? leaderId : memberId;
    channel
        .send(target, request.ofGroup(group), request.timeoutMs())
        .onComplete(answer -> answered(target, answer, stages, promise));
    return promise.future();
  }

  private void answered(
      String target, AsyncResult<ClientReply> answer, CallStages stages, Promise<Buffer> promise) {
    if (answer.failed()) {
      // The target may be down.
      leaderId = null;
      promise.fail(answer.cause());
      return;
    }
    ClientReply reply = answer.result();
    if (reply.isMemberUnavailable()) {
      memberUnavailable.run();
    }
    // A failed leader still reports itself as the leader.
    boolean namesItself = target != null && target.equals(reply.leaderId());
    leaderId = namesItself && reply.isMemberUnavailable() ? null : reply.leaderId();
    if (reply.outcome() == ClientReply.Outcome.OK && !pin(reply.group())) {
      leaderId = null;
      promise.fail(
          new Rejected(
              Rejected.Reason.NOT_LEADER,
              "two different groups with the same name responded: correct the client's member"
                  + " list",
              null));
      return;
    }
    stages.takeFrom(reply.message());
    switch (reply.outcome()) {
      case OK -> promise.complete(reply.body());
      case FAILED -> promise.fail(new VertxException(reply.message(), true));
      case REJECTED, UNKNOWN -> promise.fail(Replies.failureOf(reply));
    }
  }

  /**
   * Pins the client to the first group that serves it. A rejection does not pin, because it may
   * come from a node that was removed from its group.
   *
   * @return false if another group was first, which happens to requests sent before the pinning
   */
  private boolean pin(long identity) {
    if (group == 0) {
      group = identity;
    }
    return identity == 0 || identity == group;
  }
}
