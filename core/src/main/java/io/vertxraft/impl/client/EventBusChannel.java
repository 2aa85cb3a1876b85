package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;

/** Reaches the members of a group over the event bus. */
public final class EventBusChannel implements ClientChannel {
  private final Vertx vertx;
  private final String clusterId;
  private final String groupId;
  private final EventBusTargets targets = new EventBusTargets(System::nanoTime);

  /** A channel to the members that are registered on {@code vertx}'s event bus. */
  public EventBusChannel(Vertx vertx, String clusterId, String groupId) {
    this.vertx = vertx;
    this.clusterId = clusterId;
    this.groupId = groupId;
  }

  @Override
  public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
    String target = targets.choose(nodeId);
    String address =
        target == null
            ? EventBusWire.address(clusterId, groupId)
            : EventBusWire.address(clusterId, groupId, target);
    DeliveryOptions delivery =
        new DeliveryOptions()
            .setHeaders(EventBusWire.headers(request))
            .setSendTimeout(Math.max(1, timeoutMs));
    return ask(address, request, delivery)
        .recover(
            cause ->
                target != null && isNobody(cause)
                    ? ask(EventBusWire.address(clusterId, groupId), request, delivery)
                    : Future.failedFuture(cause))
        .transform(
            done -> {
              if (done.failed()) {
                targets.failed(target, !isNobody(done.cause()));
                return Future.failedFuture(failure(address, done.cause()));
              }
              String responder = done.result().headers().get(EventBusWire.NODE);
              return read(done.result())
                  .onSuccess(reply -> targets.answered(target, responder, reply));
            });
  }

  private Future<Message<Buffer>> ask(
      String address, ClientRequest request, DeliveryOptions delivery) {
    return vertx.eventBus().request(address, request.body(), delivery);
  }

  private static boolean isNobody(Throwable cause) {
    return cause instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS;
  }

  private static Future<ClientReply> read(Message<Buffer> message) {
    try {
      return Future.succeededFuture(EventBusWire.reply(message.headers(), message.body()));
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(
          new Unknown(Unknown.Reason.FORWARD_LOST, "malformed reply: " + e.getMessage(), null));
    }
  }

  private static Throwable failure(String address, Throwable cause) {
    return isNobody(cause)
        ? new Rejected(
            Rejected.Reason.NOT_LEADER,
            "no handler at '" + address + "': check that a member is registered at this address",
            null)
        : new Unknown(
            Unknown.Reason.FORWARD_LOST,
            "no answer from '" + address + "': " + cause.getMessage(),
            null);
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
