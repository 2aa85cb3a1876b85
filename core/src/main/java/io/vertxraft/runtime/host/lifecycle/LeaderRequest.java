package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostCall;
import io.vertxraft.spi.GroupIdentity;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends an operation's requests to the host of a group's leader, wherever that is. It keeps to the
 * group that it finds first, even if the id is reused. Confined to the host's context.
 */
final class LeaderRequest {
  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final String groupId;
  private long identity;

  /** False while the replicas found may be left over from a group that has a successor. */
  private boolean isIdentityFinal;

  private String leader;
  private Holdings found;
  private long deadline;

  /** Whether the operation may have begun. */
  private boolean isSent;

  /** The identity that the registry has for the group, or 0. */
  private long registered;

  private Supplier<Future<?>> decision = Future::succeededFuture;

  LeaderRequest(HostParts parts, LifecycleCalls calls, Inventory inventory, String groupId) {
    this.parts = parts;
    this.calls = calls;
    this.inventory = inventory;
    this.groupId = GroupIdentity.requireId("groupId", groupId);
    progressed();
  }

  /** Keeps to a registered group, or to the one that a forced recovery has made of it. */
  void expect(long group) {
    registered = group;
  }

  /** Keeps to exactly this group. */
  void pin(long group) {
    identity = group;
    isIdentityFinal = true;
  }

  /** Sets a step that must succeed once a leader is found, before it gets a request. */
  void decideBy(Supplier<Future<?>> step) {
    decision = step;
  }

  /** Returns the group's identity, or 0 if no replica has been found. */
  long identity() {
    return identity;
  }

  /** Returns the latest inventory, or null. */
  Holdings found() {
    return found;
  }

  /** Extends the deadline, because a leader is working on the operation. */
  void progressed() {
    deadline = parts.scheduler().nanoTime() + calls.patienceNanos();
  }

  /**
   * Makes one attempt.
   *
   * @param request makes the request for the group that is found
   * @return the leader's answer; null if the attempt is to be repeated
   */
  <Q, R> Future<R> send(HostCall<Q, R> kind, Function<GroupRef, Q> request) {
    if (parts.scheduler().nanoTime() - deadline >= 0) {
      return Future.failedFuture(timeout());
    }
    return (leader == null ? locate() : Future.<Void>succeededFuture())
        .compose(located -> leader == null ? Future.succeededFuture() : call(kind, request));
  }

  private <Q, R> Future<R> call(HostCall<Q, R> kind, Function<GroupRef, Q> request) {
    isSent = true;
    return calls
        .whileUp(leader, kind, request.apply(new GroupRef(groupId, identity)))
        .recover(
            cause -> {
              boolean isLost =
                  LifecycleErrors.is(cause, Rejected.Reason.NOT_LEADER)
                      || LifecycleErrors.is(cause, Rejected.Reason.NODE_UNAVAILABLE)
                      || LifecycleErrors.is(cause, Rejected.Reason.SHUTTING_DOWN);
              leader = null;
              return isLost ? Future.succeededFuture() : Future.failedFuture(cause);
            });
  }

  private Future<Void> locate() {
    // Nodes that seem to be down are asked only if no other node knows the group.
    boolean asksAll = found != null && found.live().isEmpty();
    return inventory
        .take(groupId, identity == 0 ? registered : identity, node -> asksAll)
        .compose(
            holdings -> {
              found = holdings;
              choose(asksAll);
              return leader == null ? Future.succeededFuture() : decision.get().mapEmpty();
            });
  }

  private void choose(boolean wereAllAsked) {
    if (!isIdentityFinal) {
      // A replica that a forced recovery has left behind has another identity, and no leader.
      identity =
          found.live().values().stream()
              .filter(held -> held.continues(registered))
              .sorted(Comparator.comparing(held -> held.leaderId() == null))
              .mapToLong(Holding.Held::identity)
              .filter(known -> known != 0)
              .findFirst()
              .orElse(0);
      isIdentityFinal = identity != 0 && !found.isDoubtful();
      if (identity == 0 && found.isDestroyed(registered)) {
        identity = registered;
      }
    }
    if (identity != 0 && found.isDestroyed(identity)) {
      throw Rejections.destroyed(groupId);
    }
    if (identity == 0 && found.live().isEmpty()) {
      requireHope(wereAllAsked);
    }
    Map<String, Holding.Held> started = found.started(identity);
    for (Holding.Held held : started.values()) {
      if (!isSent && held.leaderId() != null && parts.endpoint().isOlder(held.leaderId())) {
        throw LifecycleErrors.plainNode(held.leaderId());
      }
    }
    leader =
        started.keySet().stream()
            .filter(node -> identity != 0 && node.equals(started.get(node).leaderId()))
            .max(Comparator.comparingLong(node -> started.get(node).leaderTerm()))
            .orElse(null);
  }

  /** Fails if the group does not exist, or if only nodes that do not answer could hold it. */
  private void requireHope(boolean wereAllAsked) {
    if (registered != 0 && !found.replicas(held -> held.identity() == registered).isEmpty()) {
      return;
    }
    if (registered != 0 && found.unreachable().isEmpty()) {
      throw LifecycleErrors.lost(groupId);
    }
    if (found.unreachable().isEmpty()) {
      throw found.hasDestroyed()
          ? Rejections.destroyed(groupId)
          : LifecycleErrors.notFound(groupId);
    }
    if (wereAllAsked) {
      throw LifecycleErrors.rejected(
          Rejected.Reason.NODE_UNAVAILABLE,
          format(
              "the nodes that answer hold no group '%s'%s, but %s may: start it, and retry",
              groupId,
              found.hasDestroyed() ? " since its destruction" : "",
              String.join(" or ", found.unreachable())));
    }
  }

  /** Returns the failure for the caller. A leader may continue after this host has closed. */
  Throwable outcome(Throwable cause) {
    return isSent && LifecycleErrors.is(cause, Rejected.Reason.SHUTTING_DOWN)
        ? new Unknown(
            Unknown.Reason.NODE_STOPPED,
            format("%s was closed before the outcome was known: repeat the call", parts.nodeId()),
            null)
        : cause;
  }

  private boolean isMember(String nodeId) {
    return found != null
        && found.live().values().stream().anyMatch(held -> held.members().contains(nodeId));
  }

  private RaftException timeout() {
    String fullDisks = parts.conditions().fullDisks(this::isMember);
    String message =
        format(
            "no leader of group '%s' has made progress within %d ms: check that a quorum of its"
                + " replicas is running, and retry; %s",
            groupId,
            TimeUnit.NANOSECONDS.toMillis(calls.patienceNanos()),
            fullDisks != null
                ? fullDisks
                : "if the quorum is permanently lost, first recover the group with 'raftctl storage"
                    + " force-members', or discard it with a forced destruction");
    return isSent
        ? new Unknown(Unknown.Reason.DEADLINE, message, null)
        : LifecycleErrors.rejected(Rejected.Reason.NOT_LEADER, message);
  }

  /**
   * Returns the local replica that a request names.
   *
   * @throws Rejected if it does not lead
   */
  static Replica leading(HostParts parts, GroupRef group) {
    String groupId = group.groupId();
    Replica replica = parts.replicas().get(groupId);
    if (replica == null
        || replica.node() == null
        || replica.identity() != group.identity()
        || !parts.nodeId().equals(replica.view().leaderId())) {
      throw LifecycleErrors.notLeader(parts.nodeId(), groupId);
    }
    return replica;
  }

  /** Returns the refusal of an operation that needs a host on every member, or null. */
  static Rejected plainMember(HostParts parts, MembershipEntry configuration, String except) {
    return configuration.members().stream()
        .map(MembershipEntry.Member::id)
        .filter(id -> !id.equals(except) && parts.endpoint().isOlder(id))
        .findFirst()
        .map(LifecycleErrors::plainNode)
        .orElse(null);
  }
}
