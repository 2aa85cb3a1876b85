package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** The lock requests of a client, from their submission until their release. */
final class Locks implements ClientListener {
  private static final long RETRY_MS = 500;

  private final CoordinationClient client;
  private final Map<Long, LockRequest> requests = new LinkedHashMap<>();
  private final Map<Work, LockHolder> holders = new LinkedHashMap<>();
  private long lastRequest;

  /** Identifies the latest resync, so that only its query is retried. */
  private long resyncs;

  private boolean hasUndelivered;

  /** Null until {@link #drain} is called. */
  private Promise<Void> drained;

  /** The deployments that are about to be undeployed. */
  private Predicate<String> ending = any -> false;

  Locks(CoordinationClient client) {
    this.client = client;
  }

  LockRequest request(
      LockKind kind, String name, long timeoutMs, long lockDelayMs, LockHolder holder) {
    Op.Lock op = new Op.Lock(kind, name, ++lastRequest, timeoutMs > 0, lockDelayMs);
    LockRequest request = new LockRequest(this, client, op);
    try {
      op.check();
      client.requireOpen();
      if (!holder.isNested() && isRefused(holder)) {
        throw stopping();
      }
    } catch (CoordinationException e) {
      request.abandon(e);
      return request;
    }
    requests.put(op.request(), request);
    if (kind == LockKind.LOCK) {
      request.result().onSuccess(grant -> held(name, grant, holder));
    }
    request.start(timeoutMs);
    return request;
  }

  private boolean isRefused(LockHolder holder) {
    if (drained != null) {
      return !drained.future().isComplete() || holder.isDeployed();
    }
    return ending.test(holder.deploymentId()) && holder.isDeployed();
  }

  private void held(String name, Grant grant, LockHolder holder) {
    Work work = new Work(client, "the holder of lock", name);
    holders.put(work, holder);
    work.over().onComplete(done -> holders.remove(work));
    // A caller that repeats its action must be refused before its verticle begins to stop.
    grant.onRelease(
        () ->
            (client.isWithdrawn() ? holder.delivered() : Future.succeededFuture())
                .onComplete(done -> work.finished()));
  }

  /** Completes when the locks that are held now are released, or the stop timeout is over. */
  Future<Void> stopHolders() {
    return forHolders(any -> true, Work::stop);
  }

  /** Completes when the actions that run now have ended, or the limit has passed. */
  Future<Void> finishActions(long limitMs) {
    return forHolders(LockHolder::isAction, work -> work.finishWithin(limitMs));
  }

  /** Refuses the requests of some deployments until they stop, and waits for their actions. */
  Future<Void> drain(Predicate<String> deployments) {
    ending = ending.or(deployments);
    return lastActionEnded(deployments);
  }

  private Future<Void> lastActionEnded(Predicate<String> deployments) {
    Future<Void> ended =
        forHolders(each -> each.isAction() && deployments.test(each.deploymentId()), Work::over);
    return ended.isComplete() ? ended : ended.compose(some -> lastActionEnded(deployments));
  }

  /**
   * Refuses new requests other than those of running actions, waits for the work under locks, and
   * then fails the requests that still wait. Without an action, nothing shows whether work is in
   * progress, so such a lock gets the stop timeout. Afterwards it refuses only the verticles that
   * would be undeployed under their locks, because those that stop may need one, on any thread.
   */
  Future<Void> drain(long limitMs) {
    drained = Promise.promise();
    awaitWork(limitMs);
    return drained.future();
  }

  /** A request that was waiting, such as that of a nested lock, may be granted meanwhile. */
  private void awaitWork(long limitMs) {
    if (holders.isEmpty()) {
      abandonAll(stopping());
      drained.tryComplete();
      return;
    }
    Future.join(finishActions(limitMs), forHolders(holder -> !holder.isAction(), Work::stop))
        .onComplete(done -> awaitWork(limitMs));
  }

  private static CoordinationException stopping() {
    return new CoordinationException(Reason.CLOSED, "this node is stopping: use another one");
  }

  private Future<Void> forHolders(
      Predicate<LockHolder> which, Function<Work, Future<Void>> action) {
    return Future.join(
            holders.keySet().stream()
                .filter(work -> which.test(holders.get(work)))
                .map(action)
                .toList())
        .mapEmpty();
  }

  void forget(long request) {
    requests.remove(request);
  }

  /** Notes that a grant has arrived while the session was not trusted. */
  void deliverLater() {
    hasUndelivered = true;
  }

  /** Delivers grants that arrived during a suspension, even one too brief to be noticed. */
  void tick() {
    if (hasUndelivered && !client.isSuspended()) {
      hasUndelivered = false;
      forEach(LockRequest::deliver);
    }
  }

  void abandonAll(Throwable why) {
    forEach(request -> request.abandon(why));
  }

  private void forEach(Consumer<LockRequest> action) {
    List.copyOf(requests.values()).forEach(action);
  }

  @Override
  public void sessionStarted() {
    forEach(LockRequest::send);
  }

  @Override
  public void suspended() {
    forEach(LockRequest::suspended);
  }

  @Override
  public void resumed() {
    tick();
  }

  @Override
  public void sessionLost() {
    resyncs++;
    forEach(LockRequest::sessionLost);
    stopHolders();
  }

  @Override
  public void event(Event event) {
    if (event instanceof Event.Granted granted) {
      granted(granted.grant());
    }
  }

  private void granted(Views.Grant grant) {
    LockRequest request = requests.get(grant.request());
    if (request != null) {
      request.granted(grant.token(), grant.revoking());
    }
  }

  @Override
  public void resync(long revision) {
    readGrants(++resyncs);
  }

  /** Finds the grants and revocations that the feed has skipped. */
  private void readGrants(long resync) {
    if (resync != resyncs || requests.isEmpty()) {
      return;
    }
    client
        .readAll(Consistency.LINEARIZABLE, new Query.Grants(client.sessionId()))
        .onComplete(
            page -> {
              for (Views.Grant grant : page.items()) {
                if (resync == resyncs) {
                  granted(grant);
                }
              }
            },
            cause -> client.after(RETRY_MS, () -> readGrants(resync)));
  }
}
