package io.vertxraft.runtime.host.registry;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.host.ShardRegistry;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.Intent;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Rebalance;
import io.vertxraft.runtime.host.model.Registration;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.routing.GroupRouter;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostCall;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.RegistryMessages.Applied;
import io.vertxraft.runtime.host.wire.RegistryMessages.Apply;
import io.vertxraft.runtime.host.wire.RegistryOperation;
import io.vertxraft.runtime.host.wire.RegistryOperation.Advance;
import io.vertxraft.runtime.host.wire.RegistryOperation.Create;
import io.vertxraft.runtime.host.wire.RegistryOperation.Declare;
import io.vertxraft.runtime.host.wire.RegistryOperation.Enrol;
import io.vertxraft.runtime.host.wire.RegistryOperation.OnGroup;
import io.vertxraft.runtime.host.wire.RegistryOperation.Purge;
import io.vertxraft.runtime.host.wire.RegistryOperation.Read;
import io.vertxraft.runtime.host.wire.RegistryOperation.Refresh;
import io.vertxraft.runtime.host.wire.RegistryOperation.Release;
import io.vertxraft.runtime.host.wire.RegistryOperation.Reserve;
import io.vertxraft.runtime.host.wire.RegistryOperation.SetRebalance;
import io.vertxraft.runtime.host.wire.RegistryOperation.SetState;
import io.vertxraft.runtime.host.wire.RegistryOperation.Want;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Sends operations to the registry. Those that wait together share one message and one log entry.
 * An operation that fails with {@code NODE_UNAVAILABLE} may still take effect. Confined to the
 * host's context.
 */
public final class RegistryClient {
  /** Keeps a message below its limit, even with many members and overrides. */
  static final int BATCH_MAX = 32;

  /** How long the registry may take to answer, in election timeouts. */
  private static final int TIMEOUTS = 5;

  /** An operation is valid only for the registry that its caller knew. */
  private record Pending(long registry, RegistryOperation op, Promise<Optional<IdStatus>> result) {}

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final GroupRouter router;
  private final FollowedHistory history;
  private final ArrayDeque<Pending> waiting = new ArrayDeque<>();
  private boolean isBusy;
  private Throwable failure;
  private boolean isRetrying;

  /** The registry's members as of its last answer. */
  private List<String> members = List.of();

  public RegistryClient(HostParts parts, LifecycleCalls calls, GroupRouter router) {
    this.parts = parts;
    this.calls = calls;
    this.router = router;
    this.history = new FollowedHistory(parts.stored());
  }

  /**
   * Returns whether the answer that is being delivered reports an ended group from another history
   * than this host has followed.
   */
  boolean isOfOtherHistory() {
    return history.isContradicted();
  }

  /** Returns why the last request has failed, or null if it has succeeded. */
  public Throwable failure() {
    return failure;
  }

  /** Returns whether the last attempt of a request has failed. */
  public boolean isRetrying() {
    return isRetrying;
  }

  /** Reserves an id for a creation, unless it is occupied or reserved. */
  public Future<IdStatus> reserve(String groupId, long identity) {
    return whenComplete(new Reserve(new GroupRef(groupId, identity)));
  }

  /** Commits a creation if its reservation holds and none of its nodes is decommissioned. */
  public Future<IdStatus> create(String groupId, GroupCharter charter, long ticket) {
    return status(new Create(groupId, charter, ticket));
  }

  /** Aborts a creation unless it is committed. Either outcome is then final. */
  public Future<IdStatus> release(String groupId, long identity) {
    return whenComplete(new Release(new GroupRef(groupId, identity)));
  }

  /** Looks an id up, linearizably. */
  public Future<IdStatus> read(String groupId) {
    return whenComplete(new Read(GroupRef.any(groupId)));
  }

  /**
   * Records that a group has reached a phase.
   *
   * @param former the identities that its forced recoveries have replaced
   */
  public Future<IdStatus> advance(String groupId, Registration group, List<Long> former) {
    return status(new Advance(groupId, group, former));
  }

  /** Records that a group's terminal entry is committed. */
  public Future<IdStatus> ended(String groupId, long identity) {
    return advance(groupId, Registration.ended(identity), List.of());
  }

  /** Ends a group without a terminal entry, and lets all hosts check their replicas. */
  public Future<Void> purge(String groupId, long identity) {
    return submit(new Purge(new GroupRef(groupId, identity))).mapEmpty();
  }

  /** Adds this node or updates its address, after it has reported its catalogue. */
  Future<Void> enrol() {
    return submit(new Enrol(calls.node(parts.nodeId()))).mapEmpty();
  }

  /** Fails with {@code VERSION_UNSUPPORTED} unless the record shows a certain format. */
  public Future<Void> require(Predicate<Intent> hasFormat) {
    boolean mayBeStale = parts.roster().exists() && !hasFormat.test(parts.roster().intent());
    return (mayBeStale ? refresh() : Future.succeededFuture(parts.roster()))
        .compose(
            roster ->
                hasFormat.test(roster.intent())
                    ? Future.succeededFuture()
                    : Future.failedFuture(LifecycleErrors.notFinalized()));
  }

  /** Submits an operation of format 1, which a replica of an earlier release could not apply. */
  Future<Optional<IdStatus>> record(RegistryOperation op) {
    return require(Intent::isRecorded).compose(recorded -> submit(op));
  }

  /** Records the cluster's store; see {@link ShardRegistry#recordShards}. */
  public Future<ShardSet> declare(ShardSet store) {
    return record(new Declare(store)).map(done -> parts.roster().intent().store());
  }

  /** Records how many voters a group should have. */
  public Future<Void> want(String groupId, int replicas) {
    return require(Intent::isRecorded)
        .compose(recorded -> read(groupId))
        .compose(
            status -> {
              if (status.groups().isEmpty()) {
                throw LifecycleErrors.notFound(groupId);
              }
              GroupRef group = new GroupRef(groupId, status.groups().get(0).identity());
              return record(new Want(group, replicas, true));
            })
        .mapEmpty();
  }

  /**
   * Begins or cancels the rebalance; needs format 2.
   *
   * @param replicas see {@link SetRebalance}
   */
  public Future<Void> rebalance(Rebalance.State state, int replicas) {
    return refresh()
        .compose(
            roster -> {
              Rebalance known = roster.intent().rebalance();
              if (known.isRunning() == (state == Rebalance.State.RUNNING) && replicas == 0) {
                return Future.succeededFuture();
              }
              Rebalance next = known.next(state, parts.nodeId());
              return submit(new SetRebalance(next, replicas))
                  .compose(
                      done -> requireOwn(next),
                      cause ->
                          Future.failedFuture(
                              LifecycleErrors.undecided("the rebalance may have changed", cause)));
            });
  }

  private Future<Void> requireOwn(Rebalance submitted) {
    Rebalance now = parts.roster().intent().rebalance();
    // It may have finished before the reply has arrived.
    return now.equals(submitted) || now.equals(submitted.next(Rebalance.State.FINISHED, null))
        ? Future.succeededFuture()
        : Future.failedFuture(LifecycleErrors.busy("another call has changed the rebalance"));
  }

  /** Records that a rebalance has finished, unless there has been a further request. */
  public Future<Void> finish(Rebalance running) {
    return submit(new SetRebalance(running.next(Rebalance.State.FINISHED, null), 0)).mapEmpty();
  }

  /** Makes one attempt to call the host of the registry's leader. */
  public <Q, R> Future<R> ask(HostCall<Q, R> kind, Q request) {
    return locate()
        .compose(node -> calls.whileUp(node, kind, request))
        .onFailure(cause -> router.forget(Roster.REGISTRY));
  }

  /** Calls the host of the registry's leader, and retries for as long as an operation would. */
  public <Q, R> Future<R> call(HostCall<Q, R> kind, Q request) {
    long since = parts.scheduler().nanoTime();
    return calls.repeat(
        () ->
            ask(kind, request)
                .recover(
                    cause -> {
                      if (LifecycleErrors.is(cause, Rejected.Reason.MEMBERSHIP_REFUSED)) {
                        return Future.failedFuture(cause);
                      }
                      return isOverdue(since)
                          ? Future.failedFuture(unavailable(cause.getMessage()))
                          : Future.succeededFuture();
                    }));
  }

  /** Brings this host's roster up to date. */
  Future<Roster> refresh() {
    return submit(new Refresh()).map(done -> parts.roster());
  }

  /**
   * Raises the version of a roster by some of the given steps, each of which sets a node to its
   * present state. A concurrent change of that node voids the rest.
   */
  Future<?> raiseVersion(Roster roster, long steps) {
    Roster.Node node =
        Collections.min(roster.nodes().values(), Comparator.comparing(Roster.Node::state));
    return Future.join(
        LongStream.range(0, Math.min(steps, BATCH_MAX))
            .mapToObj(i -> submit(new SetState(node.member(), node.state(), node.changes() + i)))
            .toList());
  }

  /** Begins or cancels the decommission of a node. */
  public Future<Void> exclude(String nodeId, boolean isExcluded) {
    Roster.State state = isExcluded ? Roster.State.LEAVING : Roster.State.ACTIVE;
    return refresh()
        .compose(
            roster ->
                roster.excludes(nodeId) == isExcluded
                    ? Future.succeededFuture()
                    : setState(nodeId, state))
        .compose(
            done ->
                parts.roster().excludes(nodeId) == isExcluded
                    ? Future.succeededFuture()
                    : Future.failedFuture(
                        LifecycleErrors.busy(
                            "another operation is changing the state of " + nodeId)));
  }

  /**
   * Finishes the decommission of an empty node once the registry has left it too, unless it is
   * cancelled.
   *
   * @param leaving the node's record when it was found empty; null without a registry
   */
  public Future<Void> retire(String nodeId, Roster.Node leaving) {
    return calls
        .repeat(
            () ->
                !isStill(parts.roster(), leaving)
                    ? Future.succeededFuture(true)
                    : refresh()
                        .compose(
                            roster ->
                                isStill(roster, leaving) && mayLeave(roster, nodeId)
                                    ? setState(nodeId, Roster.State.LEFT)
                                    : calls.pause(parts.electionTimeoutNanos()))
                        .<Boolean>mapEmpty()
                        .otherwiseEmpty())
        .mapEmpty();
  }

  private static boolean isStill(Roster roster, Roster.Node leaving) {
    Roster.Node now = leaving == null ? null : roster.nodes().get(leaving.member().getNodeId());
    return now != null && now.state() == Roster.State.LEAVING && now.changes() == leaving.changes();
  }

  private boolean mayLeave(Roster roster, String nodeId) {
    return !members.contains(nodeId) || roster.nodes().keySet().stream().allMatch(roster::excludes);
  }

  private Future<Void> setState(String nodeId, Roster.State state) {
    Roster.Node node = parts.roster().nodes().get(nodeId);
    return submit(
            new SetState(
                node == null ? calls.node(nodeId) : node.member(),
                state,
                node == null ? 0 : node.changes()))
        .recover(
            cause ->
                Future.failedFuture(
                    LifecycleErrors.undecided(
                        "the state of " + nodeId + " may have changed", cause)))
        .mapEmpty();
  }

  /** Repeats an operation while the registry is being built. */
  private Future<IdStatus> whenComplete(OnGroup op) {
    long since = parts.scheduler().nanoTime();
    return calls.repeat(
        () ->
            status(op)
                .map(
                    status -> {
                      if (!status.isComplete() && isOverdue(since)) {
                        throw LifecycleErrors.rejected(
                            Rejected.Reason.NODE_UNAVAILABLE,
                            format(
                                "the registry is being built, and waits for the groups of %s: start those nodes, or rebuild the registry without them if they are lost",
                                parts.roster().awaited()));
                      }
                      return status.isComplete() ? status : null;
                    }));
  }

  /** While all nodes answer, the registry is only slow or being rebuilt, and gets more time. */
  private boolean isOverdue(long since) {
    boolean lacksNode =
        parts.liveness().peers().stream()
            .anyMatch(peer -> !peer.isUp() && calls.hasWaitedForNode(peer.lastContact()));
    return parts.scheduler().nanoTime() - since
        >= (lacksNode ? TIMEOUTS * parts.electionTimeoutNanos() : calls.patienceNanos());
  }

  private Future<IdStatus> status(OnGroup op) {
    return submit(op).map(Optional::orElseThrow);
  }

  private Future<Optional<IdStatus>> submit(RegistryOperation op) {
    Pending pending = new Pending(parts.roster().registry(), op, Promise.promise());
    waiting.add(pending);
    if (!isBusy) {
      isBusy = true;
      parts.scheduler().execute(this::flush);
    }
    return pending.result().future();
  }

  private void flush() {
    isBusy = !waiting.isEmpty();
    if (!isBusy) {
      return;
    }
    long registry = waiting.peek().registry();
    List<Pending> batch = new ArrayList<>();
    while (batch.size() < BATCH_MAX
        && !waiting.isEmpty()
        && waiting.peek().registry() == registry) {
      batch.add(waiting.poll());
    }
    Apply request =
        new Apply(registry, parts.roster().version(), batch.stream().map(Pending::op).toList());
    long since = parts.scheduler().nanoTime();
    calls
        .repeat(() -> attempt(request, since))
        .onComplete(
            (reply, cause) -> {
              failure = cause;
              if (cause != null) {
                // The failure says nothing about a registry that has replaced this one.
                while (!waiting.isEmpty() && waiting.peek().registry() == registry) {
                  batch.add(waiting.poll());
                }
              } else {
                members = reply.members();
                history.see(registry, reply.lineage());
              }
              parts.scheduler().execute(this::flush);
              for (int i = 0; i < batch.size(); i++) {
                batch
                    .get(i)
                    .result()
                    .complete(cause == null ? reply.results().get(i) : null, cause);
              }
            });
  }

  /** Yields null if the request is to be repeated. */
  private Future<Applied> attempt(Apply request, long since) {
    long timeoutMs = TimeUnit.NANOSECONDS.toMillis(TIMEOUTS * parts.electionTimeoutNanos());
    return locate()
        .compose(
            node ->
                parts
                    .calls()
                    .call(
                        node,
                        HostProtocol.APPLY,
                        request,
                        timeoutMs,
                        () -> parts.liveness().isUp(node)))
        .compose(reply -> parts.cluster().adopt(reply.roster()).map(reply))
        .transform(
            done -> {
              if (request.registry() != parts.roster().registry()) {
                return Future.failedFuture(LifecycleErrors.rebuilding());
              }
              isRetrying = done.failed();
              if (done.failed()) {
                router.forget(Roster.REGISTRY);
              }
              return done.failed() && isOverdue(since)
                  ? Future.failedFuture(unavailable(done.cause().getMessage()))
                  : Future.succeededFuture(done.result());
            });
  }

  private Future<String> locate() {
    Replica own = parts.replicas().get(Roster.REGISTRY);
    String leaderId = own == null ? null : own.view().leaderId();
    if (leaderId != null && own.identity() == parts.roster().registry()) {
      // A command wakes a follower whose leader is down.
      return Future.succeededFuture(parts.liveness().isUp(leaderId) ? leaderId : parts.nodeId());
    }
    return router
        .locate(Roster.REGISTRY)
        .map(
            route ->
                route.nodes().stream()
                    .filter(parts.liveness()::isUp)
                    .findFirst()
                    .orElse(route.nodes().get(0)))
        .recover(cause -> Future.failedFuture("none of its replicas answers"));
  }

  /** Returns the refusal of a change that needs the registry. */
  private Rejected unavailable(String cause) {
    String fullDisks = parts.conditions().fullDisks(id -> true);
    List<String> down =
        parts.liveness().peers().stream()
            .filter(peer -> !peer.isUp())
            .map(PeerHost::nodeId)
            .toList();
    return LifecycleErrors.rejected(
        Rejected.Reason.NODE_UNAVAILABLE,
        format(
            "the cluster's registry has no working quorum (%s), so groups cannot be created or destroyed and nodes cannot be decommissioned; existing groups do not need it: %s",
            fullDisks == null ? cause : cause + "; " + fullDisks,
            down.isEmpty()
                ? "check the nodes' disks and logs, and retry"
                : format(
                    "start %s, or rebuild the registry without the nodes that are lost",
                    String.join(", ", down))));
  }
}
