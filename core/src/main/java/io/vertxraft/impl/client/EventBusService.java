package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftService;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;

/** Serves event bus clients on behalf of one member. */
public final class EventBusService implements RaftService {
  private final RaftNode node;
  private final ReadStream<RaftEvent> events;
  private final MessageConsumer<Buffer> shared;
  private final MessageConsumer<Buffer> own;

  private volatile Future<Void> unregistered;

  private EventBusService(Vertx vertx, RaftNode node, String clusterId, String groupId) {
    this.node = node;
    this.events = node.events();
    this.shared = vertx.eventBus().consumer(EventBusWire.address(clusterId, groupId), this::handle);
    this.own =
        vertx
            .eventBus()
            .consumer(EventBusWire.address(clusterId, groupId, node.nodeId()), this::handle);
  }

  /** Registers a member; completes when it is reachable. */
  public static Future<RaftService> register(
      Vertx vertx, RaftNode node, String clusterId, String groupId) {
    EventBusService service =
        Contexts.outsideRequest(() -> new EventBusService(vertx, node, clusterId, groupId));
    // A closed member that stayed registered would reject requests that others can serve.
    service.events.endHandler(closed -> service.unregister()).handler(event -> {});
    return CallerFutures.bind(
        Future.all(service.shared.completion(), service.own.completion()).map(service));
  }

  private void handle(Message<Buffer> message) {
    ClientRequest request;
    try {
      request = EventBusWire.request(message.headers(), message.body());
    } catch (IllegalArgumentException e) {
      answer(message, Replies.failed(null, e));
      return;
    }
    node.serve(request).onSuccess(reply -> answer(message, reply));
  }

  private void answer(Message<Buffer> message, ClientReply reply) {
    MultiMap headers = EventBusWire.headers(reply).add(EventBusWire.NODE, node.nodeId());
    message.reply(reply.body(), new DeliveryOptions().setHeaders(headers));
  }

  @Override
  public Future<Void> unregister() {
    if (unregistered == null) {
      unregistered = leave();
    }
    return CallerFutures.bind(unregistered);
  }

  private Future<Void> leave() {
    events.handler(null);
    return Future.all(shared.unregister(), own.unregister()).mapEmpty();
  }
}
