package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.backup.ChunkReader;
import io.vertxraft.impl.host.ReplicaCounts;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.host.link.Throttle;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Serves {@code createGroup}: chooses the founders, and makes attempts until the outcome is final.
 * Those go through the {@linkplain RegisteredCreation registry}. Until the cluster has one, only
 * the creation of an existing group succeeds. Confined to the host's context.
 *
 * <p>A host runs up to 64 creations at a time, fewer while they are slow, and queues the others.
 */
public final class GroupCreation {
  /** A call that has left the queue. */
  private final class Request implements RegisteredCreation.Call {
    private final String groupId;
    private final GroupOptions options;

    /** When the call began, or stopped waiting for a new cluster. */
    private long since;

    private List<Member> founders = List.of();

    /** Whether the registry was asked to commit the creation, whose outcome is not known. */
    private boolean isConfirmed;

    Request(String groupId, GroupOptions options, long since) {
      this.groupId = groupId;
      this.options = options;
      this.since = since;
    }

    @Override
    public boolean isEarly() {
      return !calls.hasWaitedForNode(since);
    }

    @Override
    public List<Member> place() {
      List<String> named = options.getReplicas();
      List<String> nodeIds =
          named.isEmpty() ? placement.choose(count(options.getReplicaCount())) : named;
      List<Member> chosen = nodeIds.stream().sorted().map(calls::node).toList();
      parts.options().forGroup(groupId, chosen, options);
      founders = chosen;
      return founders;
    }

    @Override
    public void committing() {
      isConfirmed = true;
    }
  }

  private static final int IN_FLIGHT_MAX = 64;
  private static final int WAITING_MAX = 100_000;
  private static final int REPLICAS_BY_DEFAULT = 3;

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final ReplicaPlacement placement;
  private final Throttle throttle;
  private final RegisteredCreation.Services services;
  private final RegistryFounding founding;

  GroupCreation(RegisteredCreation.Services services, RegistryFounding founding) {
    this.services = services;
    this.founding = founding;
    this.parts = services.parts();
    this.calls = services.calls();
    this.inventory = services.inventory();
    this.placement = new ReplicaPlacement(parts);
    this.throttle = new Throttle(parts.scheduler(), IN_FLIGHT_MAX, parts.electionTimeoutNanos());
  }

  Future<Void> create(String groupId, GroupOptions given) {
    GroupOptions options = checked(groupId, given);
    if (throttle.waiting() >= WAITING_MAX) {
      throw LifecycleErrors.rejected(
          Rejected.Reason.OVERLOADED,
          format("%d groups wait to be created: retry with backoff", WAITING_MAX));
    }
    return throttle.run(() -> run(groupId, options));
  }

  /** Creates a group from an upload, which takes too long to hold a place in the queue. */
  Future<Void> restore(String groupId, GroupOptions given, ChunkReader content) {
    GroupOptions options = checked(groupId, given);
    GroupRestore restore =
        new GroupRestore(parts, calls, groupId, new Request(groupId, options, 0)::place, content);
    return founding
        .hasRegistry()
        .compose(
            has ->
                has
                    ? restore.run(
                        () -> new RegisteredCreation(services, groupId, options, restore).run())
                    : Future.failedFuture(LifecycleErrors.notFinalized()));
  }

  private GroupOptions checked(String groupId, GroupOptions given) {
    // The overrides are compared with stored ones, so they must have the form that JSON gives them.
    GroupOptions options =
        given.validate().getOverrides().isEmpty()
            ? given
            : new GroupOptions(new JsonObject(given.toJson().encode()));
    int count = Math.max(options.getReplicaCount(), options.getReplicas().size());
    if (count > ReplicaCounts.MAX) {
      throw new IllegalArgumentException(
          format(
              "%d replicas exceed the maximum of %d voters: choose fewer",
              count, ReplicaCounts.MAX));
    }
    // The founders are checked once they are chosen.
    parts
        .options()
        .forGroup(
            groupId,
            List.of(calls.node(parts.nodeId()).withPriority(Member.DEFAULT_PRIORITY)),
            options);
    return options;
  }

  private Future<Void> run(String groupId, GroupOptions options) {
    Request request = new Request(groupId, options, parts.scheduler().nanoTime());
    return calls
        .repeat(
            () ->
                GuardedCalls.guarded(() -> attempt(request))
                    .map(true)
                    .recover(cause -> retryOrFail(request, cause)))
        .<Void>mapEmpty()
        .recover(cause -> Future.failedFuture(outcome(request, cause)));
  }

  private Future<Void> requireExisting(String groupId, GroupOptions options, boolean isEarly) {
    return inventory
        .take(groupId, 0, options.getReplicas()::contains)
        .map(
            found -> {
              if (found.hasGroup(groupId, options, isEarly)) {
                return null;
              }
              // A silent node may hold the group, and a finalization needs it too.
              throw found.unreachable().isEmpty()
                  ? LifecycleErrors.notFinalized()
                  : calls.missing(found.unreachable());
            });
  }

  private Future<Void> attempt(Request request) {
    if (calls.isClosed()) {
      throw LifecycleErrors.closed(parts.nodeId());
    }
    return parts.cluster().isRestored() && !parts.roster().exists()
        ? unlessFound(request, () -> dispatch(request))
        : dispatch(request);
  }

  private Future<Void> dispatch(Request request) {
    boolean isNew = !parts.roster().exists() && !founding.awaitsFinalization();
    return founding
        .hasRegistry()
        .onSuccess(
            has -> {
              if (isNew && has) {
                request.since = parts.scheduler().nanoTime();
              }
            })
        .compose(
            has ->
                has
                    ? register(request)
                    : requireExisting(request.groupId, request.options, request.isEarly()),
            cause -> unlessFound(request, () -> Future.failedFuture(cause)));
  }

  private Future<Void> register(Request request) {
    RegisteredCreation attempt =
        new RegisteredCreation(services, request.groupId, request.options, request);
    return isRegistryReady()
        ? attempt
            .run()
            .recover(
                cause ->
                    isRegistryReady() || !(cause instanceof Rejected)
                        ? Future.failedFuture(cause)
                        : unlessFound(request, () -> Future.failedFuture(cause)))
        : unlessFound(request, attempt::run);
  }

  private boolean isRegistryReady() {
    return services.registry().failure() == null && parts.roster().isComplete();
  }

  /** Applications repeat their creations at every start, which must not depend on the registry. */
  private Future<Void> unlessFound(Request request, Supplier<Future<Void>> otherwise) {
    return inventory
        .take(request.groupId, 0, node -> false)
        .compose(
            found ->
                found.hasGroup(request.groupId, request.options, request.isEarly())
                    ? Future.succeededFuture()
                    : otherwise.get());
  }

  private int count(int wanted) {
    int known = parts.nodes().all().size();
    int count = wanted == 0 ? Math.min(REPLICAS_BY_DEFAULT, known) : wanted;
    if (count > known) {
      throw new IllegalArgumentException(
          format(
              "replicaCount is %d, but there are %d nodes: lower it, or add nodes", count, known));
    }
    return count;
  }

  /** Returns whether founders have only missed pings lately, as overloaded nodes do. */
  private boolean areFoundersSlow(Request request) {
    List<PeerHost> peers =
        request.founders.stream()
            .map(founder -> parts.liveness().peer(founder.getNodeId()))
            .filter(Objects::nonNull)
            .toList();
    return peers.stream().anyMatch(peer -> !calls.hasWaitedForNode(peer.since()))
        && peers.stream().noneMatch(peer -> calls.hasWaitedForNode(peer.lastContact()));
  }

  /** Yields null if the attempt is to be repeated. */
  private Future<Boolean> retryOrFail(Request request, Throwable cause) {
    long elapsed = parts.scheduler().nanoTime() - request.since;
    boolean retries =
        LifecycleErrors.is(cause, Rejected.Reason.NODE_UNAVAILABLE)
            ? request.isEarly() || (elapsed < 3 * calls.patienceNanos() && areFoundersSlow(request))
            : LifecycleErrors.is(cause, Rejected.Reason.MEMBERSHIP_BUSY)
                && elapsed < calls.patienceNanos();
    return retries ? Future.succeededFuture() : Future.failedFuture(cause);
  }

  /** A rejection promises that nothing was created, which is not known after a confirmation. */
  private static Throwable outcome(Request request, Throwable cause) {
    if (!request.isConfirmed
        || !(cause instanceof Rejected)
        || LifecycleErrors.is(cause, Rejected.Reason.GROUP_EXISTS)
        || LifecycleErrors.is(cause, Rejected.Reason.HOST_FULL)) {
      return cause;
    }
    return LifecycleErrors.undecided(
        format("group '%s' may have been created", request.groupId), cause);
  }
}
