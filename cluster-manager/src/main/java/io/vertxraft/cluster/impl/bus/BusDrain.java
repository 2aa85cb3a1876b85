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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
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

  /** How long senders wait for the successor of a singleton that has answered its requests. */
  private static final long MOVE_MS_MAX = 5_000;

  private static final int LOOKUPS_MAX = 64;

  private final Vertx vertx;
  private final CoordinationHost host;
  private final OwnRegistrations own;
  private final AddressCache addresses;
  private final BooleanSupplier hasPeers;
  private final StopSequence sequence;
  private final AcceptedRequests requests = new AcceptedRequests(System::nanoTime);
  private final List<Future<?>> moves = new CopyOnWriteArrayList<>();

  /** Creates the steps; {@code hasPeers} returns whether the cluster has another node. */
  public BusDrain(
      Vertx vertx,
      CoordinationHost host,
      OwnRegistrations own,
      AddressCache addresses,
      BooleanSupplier hasPeers) {
    this.vertx = vertx;
    this.host = host;
    this.own = own;
    this.addresses = addresses;
    this.hasPeers = hasPeers;
    this.sequence = StopSequence.of(vertx);
  }

  /** Begins to follow the requests, and adds the steps. */
  public void start() {
    requests.observe(vertx.eventBus());
    sequence.add(Phase.WITHDRAW, limitMs -> withdrawShared(), host.closed());
    sequence.add(
        Phase.REQUESTS,
        limitMs -> requests.answered(any -> true, true, limitMs, StopSequence.after(limitMs)),
        host.closed());
    sequence.add(Phase.ADDRESSES, limitMs -> drain(any -> true, limitMs), host.closed());
    sequence.add(Phase.ADDRESSES, limitMs -> Future.join(List.copyOf(moves)), host.closed());
  }

  /**
   * Withdraws the consumers of a singleton and its children, and waits for their answers.
   *
   * @param isMoving whether further messages wait for its successor
   */
  public Future<?> drainVerticle(String deploymentId, boolean isMoving) {
    Set<String> ids = Deployments.withDescendants(vertx, deploymentId);
    long limitMs = sequence.limitMs(Phase.REQUESTS);
    if (!isMoving) {
      return drain(ids::contains, limitMs);
    }
    Promise<Void> late = Promise.promise();
    return withdraw(address -> move(address, ids::contains, late.future()))
        .compose(withdrawn -> answered(ids::contains, limitMs))
        .onComplete(
            done ->
                host.run(
                    client -> Future.succeededFuture(client.after(MOVE_MS_MAX, late::complete))));
  }

  /** This node's own lookup waits like any other, so it ends when the successor has registered. */
  private List<Future<Void>> move(String address, Predicate<String> ofDeployment, Future<?> late) {
    List<Future<Void>> answers = own.beginMove(address, ofDeployment);
    if (!answers.isEmpty()) {
      Promise<Void> served = Promise.promise();
      addresses.lookUp(
          address,
          (consumers, cause, delivered) -> {
            served.complete();
            host.scheduler().execute(delivered);
          });
      moves.add(Future.any(served.future(), late).onComplete(done -> own.endMove(address)));
    }
    return answers;
  }

  private Future<?> withdrawShared() {
    return host.run(
        client -> {
          List<String> published = own.addresses().stream().filter(own::isPublished).toList();
          if (published.isEmpty() || !hasPeers.getAsBoolean()) {
            return Future.succeededFuture();
          }
          Promise<Void> done = Promise.promise();
          withdrawShared(published, done);
          return settled(done.future());
        });
  }

  private void withdrawShared(List<String> left, Promise<Void> done) {
    int count = Math.min(left.size(), LOOKUPS_MAX);
    Future.all(left.subList(0, count).stream().map(this::withdrawIfShared).toList())
        .onComplete(
            batch -> {
              if (batch.failed() || count == left.size()) {
                done.complete();
              } else {
                withdrawShared(left.subList(count, left.size()), done);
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
    return withdraw(address -> own.withdraw(address, ofDeployment))
        .compose(withdrawn -> answered(ofDeployment, limitMs));
  }

  private Future<Void> withdraw(Function<String, List<Future<Void>>> atAddress) {
    return host.run(
        client -> {
          List<Future<Void>> answers = new ArrayList<>();
          own.addresses().forEach(address -> answers.addAll(atAddress.apply(address)));
          return answers.isEmpty() || !hasPeers.getAsBoolean()
              ? Future.succeededFuture()
              : settled(Future.join(answers));
        });
  }

  private Future<Void> settled(Future<?> withdrawal) {
    return host.client().whileConnected(withdrawal).compose(known -> StopSequence.after(SETTLE_MS));
  }

  /** Waits for the requests of withdrawn consumers. */
  private Future<?> answered(Predicate<String> ofDeployment, long limitMs) {
    Promise<Void> done = Promise.promise();
    awaitAnswers(ofDeployment, true, limitMs, StopSequence.after(limitMs), done);
    return done.future();
  }

  /**
   * Looks again after a pause, because a consumer receives buffered requests only when it resumes,
   * and a reply may still wait for the connection to its node.
   */
  private void awaitAnswers(
      Predicate<String> ofDeployment,
      boolean isFirst,
      long limitMs,
      Future<?> late,
      Promise<Void> done) {
    Future<?> answers = requests.answered(ofDeployment, isFirst, limitMs, late);
    if (answers.isComplete() || late.isComplete()) {
      done.complete();
    } else {
      answers
          .compose(all -> StopSequence.after(SETTLE_MS))
          .onComplete(settled -> awaitAnswers(ofDeployment, false, limitMs, late, done));
    }
  }
}
