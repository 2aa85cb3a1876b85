package io.vertxraft.cluster.impl.bus;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.host.Callers;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.impl.context.Contexts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes the messages to a singleton wait while it moves to another node. Other nodes wait because
 * of the registration {@link AddressCache#MOVING}. This node still sees the consumers, which the
 * singleton itself may need, so the messages of its other code are held until they are gone.
 */
final class SingletonMoves {
  /** How long senders wait for the successor once a singleton has stopped. */
  private static final long SUCCESSOR_MS_MAX = 5_000;

  private static final long POLL_MS = 50;

  private record Hold(Set<String> singleton, List<DeliveryContext<Object>> messages) {}

  private final Vertx vertx;
  private final CoordinationHost host;
  private final OwnRegistrations own;
  private final AddressCache addresses;

  /** Guarded by itself. */
  private final Map<String, Hold> holds = new HashMap<>();

  // Confined to the client's context.
  private final List<Future<?>> moves = new ArrayList<>();

  /** Completes when a singleton's successor is no longer expected, by name. */
  private final Map<String, Future<Void>> waits = new HashMap<>();

  private boolean intercepts;

  SingletonMoves(Vertx vertx, CoordinationHost host, OwnRegistrations own, AddressCache addresses) {
    this.vertx = vertx;
    this.host = host;
    this.own = own;
    this.addresses = addresses;
  }

  /**
   * Withdraws a singleton's consumers of an address, on the client's context.
   *
   * @param singleton the ids of its deployments
   * @return the group's answer for each consumer
   */
  List<Future<Void>> begin(String address, String name, Set<String> singleton) {
    List<RegistrationInfo> consumers = own.select(address, singleton::contains);
    if (consumers.isEmpty()) {
      return List.of();
    }
    hold(address, singleton);
    RegistrationInfo marker = new RegistrationInfo(host.nodeId(), AddressCache.MOVING, false);
    own.add(address, marker, null);
    moves.add(
        Future.join(consumers.stream().map(own::removed).toList())
            .compose(gone -> host.adopt(release(address)))
            .transform(released -> successor(address, name))
            .onComplete(done -> own.remove(address, marker, true)));
    return own.withdraw(address, singleton::contains);
  }

  /** Completes when the moves so far have ended. Call it on the client's context. */
  Future<?> ended() {
    return Future.join(List.copyOf(moves));
  }

  private void hold(String address, Set<String> singleton) {
    synchronized (holds) {
      holds.putIfAbsent(address, new Hold(singleton, new ArrayList<>()));
    }
    if (!intercepts) {
      intercepts = true;
      vertx.eventBus().addOutboundInterceptor(this::intercept);
    }
  }

  private void intercept(DeliveryContext<Object> delivery) {
    Context sender = Vertx.currentContext();
    synchronized (holds) {
      Hold hold = holds.get(delivery.message().address());
      if (hold != null && (sender == null || !hold.singleton().contains(sender.deploymentID()))) {
        hold.messages().add(delivery);
        return;
      }
    }
    Sends.proceed(vertx, delivery);
  }

  /** Sends under the lock, so that no later message overtakes those that were held. */
  private Future<Void> release(String address) {
    return Callers.run(
        Contexts.newEventLoop(vertx),
        () -> {
          synchronized (holds) {
            Hold hold = holds.remove(address);
            if (hold != null) {
              hold.messages().forEach(DeliveryContext::next);
            }
          }
          return Future.succeededFuture();
        });
  }

  /** This node's lookup waits like any other, so it ends when the successor has registered. */
  private Future<Void> successor(String address, String name) {
    Promise<Void> served = Promise.promise();
    waits.computeIfAbsent(name, this::awaitSuccessor).onComplete(done -> served.tryComplete());
    addresses.lookUp(
        address,
        (consumers, cause, delivered) -> {
          host.scheduler().execute(delivered);
          host.scheduler().execute(served::tryComplete);
        });
    return served.future();
  }

  private Future<Void> awaitSuccessor(String name) {
    Promise<Void> over = Promise.promise();
    host.client().after(SUCCESSOR_MS_MAX, over::tryComplete);
    endIfFree(name, over);
    return over.future();
  }

  /** The nodes that waited for the singleton may be stopping too. */
  private void endIfFree(String name, Promise<Void> over) {
    Query.Holders query = new Query.Holders(host.options().getClusterName(), name);
    host.client()
        .readAll(Consistency.LINEARIZABLE, query)
        .onSuccess(
            page -> {
              if (page.items().stream().noneMatch(each -> each.kind() == LockKind.SINGLETON)) {
                over.tryComplete();
              } else if (!over.future().isComplete()) {
                host.client().after(POLL_MS, () -> endIfFree(name, over));
              }
            });
  }
}
