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
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The steps of the event bus in the stop sequence. Vert.x drops a consumer before the other nodes
 * know, so they are told first, and the consumer stays until it has answered. Thread-safe.
 *
 * <p>A withdrawn consumer receives no published messages either, so it is withdrawn only when the
 * node has finished its work.
 */
public final class BusDrain {
  /** The time for other nodes to hear of a withdrawal, and for a message to cross the network. */
  private static final long SETTLE_MS = 200;

  /** The same for a singleton, which is the only consumer of its addresses. */
  private static final long SINGLETON_SETTLE_MS = 1_000;

  private static final int LOOKUPS_MAX = 64;

  private final Vertx vertx;
  private final CoordinationHost host;
  private final OwnRegistrations own;
  private final SingletonMoves moves;
  private final BooleanSupplier hasPeers;
  private final StopSequence sequence;
  private final AcceptedRequests requests = new AcceptedRequests(System::nanoTime);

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
    this.moves = new SingletonMoves(vertx, host, own, addresses);
    this.hasPeers = hasPeers;
    this.sequence = StopSequence.of(vertx);
  }

  /** Begins to follow the requests, and adds the steps. */
  public void start() {
    requests.observe(vertx);
    sequence.add(
        Phase.REQUESTS,
        limitMs -> requests.answered(any -> true, true, limitMs, StopSequence.after(limitMs)),
        host.closed());
    sequence.add(Phase.ADDRESSES, this::drainAll, host.closed());
    sequence.add(
        Phase.ADDRESSES, limitMs -> host.run(client -> moves.ended().mapEmpty()), host.closed());
  }

  /**
   * Withdraws the consumers of a singleton and its children, and waits for their answers.
   *
   * @param moving its name if further messages wait for its successor, otherwise null
   */
  public Future<?> drainVerticle(String deploymentId, String moving) {
    Set<String> ids = Deployments.withDescendants(vertx, deploymentId);
    long limitMs = sequence.limitMs(Phase.REQUESTS);
    return withdraw(
            address ->
                moving != null
                    ? moves.begin(address, moving, ids)
                    : own.withdraw(address, ids::contains),
            SINGLETON_SETTLE_MS)
        .compose(isWithdrawn -> answered(ids::contains, isWithdrawn, limitMs));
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
          return settled(done.future(), SETTLE_MS);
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

  /** Vert.x promises that consumers are reachable while their verticles stop in a plain close. */
  private Future<?> drainAll(long limitMs) {
    if (!sequence.isGraceful()) {
      return withdrawShared().compose(shared -> answered(any -> true, false, limitMs));
    }
    return withdraw(address -> own.withdraw(address, any -> true), SETTLE_MS)
        .compose(isWithdrawn -> answered(any -> true, isWithdrawn, limitMs));
  }

  /** Completes with false if the group has not confirmed the withdrawal. */
  private Future<Boolean> withdraw(Function<String, List<Future<Void>>> atAddress, long settleMs) {
    return host.run(
        client -> {
          List<Future<Void>> answers = new ArrayList<>();
          own.addresses().forEach(address -> answers.addAll(atAddress.apply(address)));
          if (answers.isEmpty() || !hasPeers.getAsBoolean()) {
            // A suspended node knows no peers, but they may still send to it.
            return Future.succeededFuture(!client.isSuspended());
          }
          Future<?> withdrawal = Future.join(answers);
          return settled(withdrawal, settleMs).map(over -> withdrawal.succeeded());
        });
  }

  private Future<Void> settled(Future<?> withdrawal, long settleMs) {
    return host.client().whileConnected(withdrawal).compose(known -> StopSequence.after(settleMs));
  }

  /**
   * Withdrawn consumers must have been idle for a while, because a paused consumer with a backlog
   * has no open request between a reply and its next message. The others may never be idle, and
   * would use up the limit, so only the requests that are open now count.
   */
  private Future<?> answered(Predicate<String> ofDeployment, boolean areWithdrawn, long limitMs) {
    Future<?> late = StopSequence.after(limitMs);
    if (areWithdrawn) {
      Promise<Void> idle = Promise.promise();
      awaitIdle(ofDeployment, true, limitMs, late, idle);
      return idle.future();
    }
    Future<?> answers = requests.answered(ofDeployment, true, limitMs, late);
    return answers.isComplete() ? answers : answers.compose(all -> StopSequence.after(SETTLE_MS));
  }

  /**
   * Looks again after a pause, because a consumer receives buffered requests only when it resumes,
   * and a reply may still wait for the connection to its node.
   */
  private void awaitIdle(
      Predicate<String> ofDeployment,
      boolean isFirst,
      long limitMs,
      Future<?> late,
      Promise<Void> done) {
    Future<?> answers = requests.answered(ofDeployment, isFirst, limitMs, late);
    boolean isIdle = answers.isComplete() && !requests.hasAnsweredWithin(ofDeployment, SETTLE_MS);
    if (isIdle || late.isComplete()) {
      done.complete();
    } else {
      answers
          .compose(all -> StopSequence.after(SETTLE_MS))
          .onComplete(settled -> awaitIdle(ofDeployment, false, limitMs, late, done));
    }
  }
}
