package io.vertxraft.cluster.impl.bus;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.impl.context.Deployments;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.impl.context.StopSequence.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The steps of the event bus in the stop sequence. Vert.x drops a consumer before the other nodes
 * know, so they are told first, and the consumer stays until it has answered. Thread-safe.
 *
 * <p>An address that no other node serves is withdrawn last, because work in progress may wait for
 * messages to it.
 */
public final class BusDrain {
  /** The time for other nodes to hear of a withdrawal, and for a message to cross the network. */
  private static final long SETTLE_MS = 200;

  private static final int LOOKUPS_MAX = 64;

  private final Vertx vertx;
  private final CoordinationHost host;
  private final OwnRegistrations own;
  private final BooleanSupplier hasPeers;
  private final StopSequence sequence;
  private final AcceptedRequests requests = new AcceptedRequests(System::nanoTime);

  /** Creates the steps; {@code hasPeers} returns whether the cluster has another node. */
  public BusDrain(
      Vertx vertx, CoordinationHost host, OwnRegistrations own, BooleanSupplier hasPeers) {
    this.vertx = vertx;
    this.host = host;
    this.own = own;
    this.hasPeers = hasPeers;
    this.sequence = StopSequence.of(vertx);
  }

  /** Begins to follow the requests, and adds the steps. */
  public void start() {
    requests.observe(vertx.eventBus());
    sequence.add(Phase.WITHDRAW, limitMs -> withdrawShared(), host.closed());
    sequence.add(Phase.REQUESTS, limitMs -> answered(any -> true, limitMs), host.closed());
    sequence.add(Phase.ADDRESSES, limitMs -> drain(any -> true, limitMs), host.closed());
  }

  /** Withdraws the consumers of a verticle and its children, and waits for their answers. */
  public Future<?> drainVerticle(String deploymentId) {
    Set<String> ids = Deployments.withDescendants(vertx, deploymentId);
    return drain(ids::contains, sequence.limitMs(Phase.REQUESTS));
  }

  private Future<?> withdrawShared() {
    return host.run(
        client -> {
          List<String> addresses = hasPeers.getAsBoolean() ? own.published() : List.of();
          if (addresses.isEmpty()) {
            return Future.succeededFuture();
          }
          Promise<Void> done = Promise.promise();
          withdrawShared(addresses, done);
          return settled(done.future());
        });
  }

  private void withdrawShared(List<String> addresses, Promise<Void> done) {
    int count = Math.min(addresses.size(), LOOKUPS_MAX);
    Future.all(addresses.subList(0, count).stream().map(this::withdrawIfShared).toList())
        .onComplete(
            batch -> {
              if (batch.failed() || count == addresses.size()) {
                done.complete();
              } else {
                withdrawShared(addresses.subList(count, addresses.size()), done);
              }
            });
  }

  private Future<?> withdrawIfShared(String address) {
    Query.Address query = new Query.Address(host.options().getClusterName(), address);
    return host.client()
        .readAll(Consistency.LINEARIZABLE, query)
        .compose(
            page ->
                page.items().stream().allMatch(each -> each.nodeId().equals(host.nodeId()))
                    ? Future.succeededFuture()
                    : Future.join(own.withdraw(address, any -> true)));
  }

  private Future<?> drain(Predicate<String> ofDeployment, long limitMs) {
    return host.run(
            client -> {
              List<Future<Void>> answers = new ArrayList<>();
              own.published().forEach(each -> answers.addAll(own.withdraw(each, ofDeployment)));
              return answers.isEmpty() || !hasPeers.getAsBoolean()
                  ? Future.succeededFuture()
                  : settled(Future.join(answers));
            })
        .compose(withdrawn -> answered(ofDeployment, limitMs));
  }

  /** Does not wait for a group that is silent. */
  private Future<Void> settled(Future<?> withdrawal) {
    return host.client()
        .unlessStopping(withdrawal, true)
        .compose(known -> StopSequence.after(SETTLE_MS));
  }

  /** A reply may still wait for the connection to its node when the handler has sent it. */
  private Future<?> answered(Predicate<String> ofDeployment, long limitMs) {
    Future<?> answers = requests.answered(ofDeployment, limitMs, StopSequence.after(limitMs));
    return answers.isComplete() ? answers : answers.compose(all -> StopSequence.after(SETTLE_MS));
  }
}
