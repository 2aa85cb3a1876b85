package io.vertxraft.runtime.host.replica;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.wire.HostCall;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.RaftScheduler;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Requests, waits and retries of the lifecycle's protocols. Confined to the host's context. */
public final class LifecycleCalls {
  /** A node that does not answer is waited for this many election timeouts; it may be starting. */
  private static final int SILENCE_TIMEOUTS = 3;

  /** An operation may go without progress for at least this many election timeouts. */
  private static final int PATIENCE_TIMEOUTS = 10;

  private final HostParts parts;
  private final RaftScheduler scheduler;
  private final Set<Promise<Void>> pauses = new LinkedHashSet<>();
  private boolean isClosed;

  public LifecycleCalls(HostParts parts) {
    this.parts = parts;
    this.scheduler = parts.scheduler();
  }

  public long heartbeatNanos() {
    return TimeUnit.MILLISECONDS.toNanos(
        parts.options().getGroupDefaults().getHeartbeatIntervalMs());
  }

  /** Returns how long an operation may go without progress. */
  public long patienceNanos() {
    return Math.max(
        PATIENCE_TIMEOUTS * parts.electionTimeoutNanos(),
        TimeUnit.MILLISECONDS.toNanos(parts.options().getGroupDefaults().getApplyTimeoutMs()));
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Ends all pauses with a failure, so that no retry loop outlives the host. */
  public void close() {
    isClosed = true;
    List.copyOf(pauses).forEach(pause -> pause.tryFail(LifecycleErrors.closed(parts.nodeId())));
  }

  /** Returns a future that completes on the host's context. */
  public <T> Future<T> here(Future<T> future) {
    return CallerFutures.completeOn(scheduler, future);
  }

  /** Waits for a future of any context until it has completed or the time is over. Never fails. */
  public Future<Void> atMost(long nanos, Future<?> future) {
    Promise<Void> over = Promise.promise();
    RaftScheduler.Timer timer = scheduler.schedule(nanos, over::tryComplete);
    here(future)
        .onComplete(
            done -> {
              timer.cancel();
              over.tryComplete();
            });
    return over.future();
  }

  /** Completes when all futures have. Never fails. */
  public static Future<Void> settled(List<? extends Future<?>> futures) {
    return Future.join(futures).<Void>mapEmpty().otherwiseEmpty();
  }

  /** Completes after a delay, or fails when the host closes. */
  public Future<Void> pause(long nanos) {
    if (isClosed) {
      return Future.failedFuture(LifecycleErrors.closed(parts.nodeId()));
    }
    Promise<Void> pause = Promise.promise();
    RaftScheduler.Timer timer = scheduler.schedule(nanos, pause::tryComplete);
    pauses.add(pause);
    return pause
        .future()
        .andThen(
            done -> {
              timer.cancel();
              pauses.remove(pause);
            });
  }

  /**
   * Repeats an attempt after a random pause of about a heartbeat interval, until it yields a result
   * other than null or fails.
   */
  public <T> Future<T> repeat(Supplier<Future<T>> attempt) {
    Promise<T> result = Promise.promise();
    repeat(attempt, result);
    return result.future();
  }

  private <T> void repeat(Supplier<Future<T>> attempt, Promise<T> result) {
    GuardedCalls.guarded(attempt)
        .onComplete(
            done -> {
              if (done.failed() || done.result() != null) {
                result.handle(done);
                return;
              }
              pause(heartbeatNanos() / 2 + scheduler.random(heartbeatNanos()))
                  .onComplete(over -> repeat(attempt, result), result::fail);
            });
  }

  /**
   * Sends a request that may take long, for example because it waits for a disk.
   *
   * @return fails with {@code NODE_UNAVAILABLE} if the node is down or does not answer. It may have
   *     executed the request even so
   */
  public <Q, R> Future<R> whileUp(String node, HostCall<Q, R> kind, Q request) {
    long timeoutMs = TimeUnit.NANOSECONDS.toMillis(3 * patienceNanos());
    return parts
        .calls()
        .call(node, kind, request, timeoutMs, () -> parts.liveness().isUp(node))
        .recover(cause -> Future.failedFuture(isSilence(cause) ? silent(node, cause) : cause));
  }

  private static boolean isSilence(Throwable cause) {
    return cause instanceof Unknown || LifecycleErrors.is(cause, Rejected.Reason.SHUTTING_DOWN);
  }

  private Rejected silent(String node, Throwable cause) {
    Rejected missing = missing(List.of(node));
    return missing.reason() == Rejected.Reason.NODE_UNAVAILABLE
        ? LifecycleErrors.rejected(
            missing.reason(), format("%s is unavailable: %s", node, cause.getMessage()))
        : missing;
  }

  /** Returns whether a node that is needed since the given instant should have answered by now. */
  public boolean hasWaitedForNode(long since) {
    return scheduler.nanoTime() - since >= SILENCE_TIMEOUTS * parts.electionTimeoutNanos();
  }

  /** Sends a request to several nodes, and waits for those that are up. Never fails. */
  public <Q> Future<Void> toAll(Collection<String> nodes, HostCall<Q, ?> kind, Q request) {
    return settled(nodes.stream().map(node -> whileUp(node, kind, request)).toList());
  }

  /** Returns the refusal for nodes that have not answered. */
  public Rejected missing(List<String> nodes) {
    if (isClosed) {
      return LifecycleErrors.closed(parts.nodeId());
    }
    return nodes.stream()
        .filter(parts.endpoint()::isOlder)
        .findFirst()
        .map(LifecycleErrors::plainNode)
        .orElseGet(() -> LifecycleErrors.unavailable(nodes));
  }

  /** Returns a known node, or throws {@link IllegalArgumentException}. */
  public Member node(String nodeId) {
    Member node = parts.nodes().get(GroupIdentity.requireId("nodeId", nodeId));
    if (node == null) {
      throw LifecycleErrors.unknownNode(
          nodeId, parts.nodes().all().stream().map(Member::getNodeId).toList());
    }
    return node;
  }
}
