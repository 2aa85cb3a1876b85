package io.vertxraft.runtime.host.balancing;

import io.vertx.core.Future;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.format.EarlierHosts;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.OperationMessages.Acceptance;
import io.vertxraft.runtime.host.wire.OperationMessages.Offer;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Transfers leaderships to another node after asking it which of the groups it is ready to lead.
 * The target also limits how many it takes, so that several senders cannot overfill it together.
 * Confined to the host's context.
 */
public final class LeaderOffers {
  /** The maximum number of concurrent transfers. */
  static final int BATCH_MAX = 32;

  /** Balancing moves a group's leadership at most once in this time. */
  private static final long REST_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** How far the follower of a busy group may be behind and still count as caught up. */
  private static final int LAG_ENTRIES_MAX = 1_024;

  /**
   * The outcome of an offer.
   *
   * @param moved the groups that the target now leads
   * @param problems why each of the others has not moved; a surplus group has no problem
   */
  record Outcome(List<String> moved, Map<String, String> problems) {}

  private final HostParts parts;

  /** When each recently moved group was accepted or given away, oldest first. */
  private final Map<String, Long> movedAt = new LinkedHashMap<>();

  /** When each group was accepted whose transfer may still be in flight. */
  private final Map<String, Long> awaited = new LinkedHashMap<>();

  private boolean isRefusing;

  LeaderOffers(HostParts parts) {
    this.parts = parts;
  }

  /** Returns whether a group's leadership was moved within the last minute. */
  boolean rests(String groupId) {
    return movedAt.containsKey(groupId);
  }

  void tick(long now) {
    Iterator<Long> oldest = movedAt.values().iterator();
    while (oldest.hasNext() && now - oldest.next() >= REST_NANOS) {
      oldest.remove();
    }
  }

  private void rest(String groupId) {
    movedAt.remove(groupId);
    movedAt.put(groupId, parts.scheduler().nanoTime());
  }

  // --- the sender -------------------------------------------------------------------------------

  /**
   * Offers groups to a node, and transfers those that it accepts. Never fails.
   *
   * @param leaders the number of groups that this node leads, or {@link Offer#DRAIN}
   */
  Future<Outcome> offer(String target, List<Replica> batch, int leaders) {
    Map<String, Long> commits = new LinkedHashMap<>();
    batch.forEach(replica -> commits.put(replica.groupId(), replica.view().commitIndex()));
    Future<Acceptance> answer =
        parts.endpoint().isOlder(target)
            ? Future.succeededFuture(
                new Acceptance(EarlierHosts.accepted(commits.keySet()), Map.of()))
            : parts.calls().call(target, HostProtocol.OFFER, new Offer(leaders, commits));
    Outcome outcome = new Outcome(new ArrayList<>(), new TreeMap<>());
    return answer
        .onFailure(
            cause -> commits.keySet().forEach(id -> outcome.problems().put(id, cause.getMessage())))
        .compose(
            reply -> {
              outcome.problems().putAll(reply.refused());
              List<Future<Void>> transfers = new ArrayList<>();
              reply.accepted().forEach(id -> transfers.add(transfer(id, target, outcome)));
              return Future.join(transfers);
            })
        .transform(done -> Future.succeededFuture(outcome));
  }

  private Future<Void> transfer(String groupId, String target, Outcome outcome) {
    rest(groupId);
    return onReplica(groupId, node -> node.transferLeadership(target))
        .andThen(
            done -> {
              if (done.succeeded()) {
                rest(groupId);
                outcome.moved().add(groupId);
              } else {
                outcome.problems().put(groupId, done.cause().getMessage());
              }
            });
  }

  private <T> Future<T> onReplica(String groupId, Function<RaftNode, Future<T>> call) {
    Replica replica = parts.replicas().get(groupId);
    RaftNode node = replica == null ? null : replica.node();
    return node == null
        ? Future.failedFuture("the replica on " + parts.nodeId() + " is not running")
        : CallerFutures.completeOn(parts.scheduler(), call.apply(node));
  }

  // --- the target -------------------------------------------------------------------------------

  public Future<Acceptance> answer(String from, Offer offer) {
    Map<String, Long> groups = offer.commitIndexes();
    List<String> ready = new ArrayList<>();
    Map<String, String> refused = new LinkedHashMap<>();
    List<Future<RaftStatus>> checks = new ArrayList<>();
    for (String id : groups.keySet()) {
      checks.add(
          onReplica(id, RaftNode::status)
              .andThen(
                  status -> {
                    if (status.failed()) {
                      refused.put(id, status.cause().getMessage());
                    } else if (isCaughtUp(status.result(), from, groups.get(id))) {
                      ready.add(id);
                    } else {
                      refused.put(id, "the replica on " + parts.nodeId() + " has not caught up");
                    }
                  }));
    }
    return Future.join(checks)
        .transform(
            done ->
                Future.succeededFuture(new Acceptance(accept(ready, offer.leaders()), refused)));
  }

  /** Returns whether a follower could serve at once as the leader. */
  private static boolean isCaughtUp(RaftStatus replica, String leaderId, long commitIndex) {
    return leaderId.equals(replica.getLeaderId())
        && !replica.isRecovering()
        && replica.getAppliedIndex() + LAG_ENTRIES_MAX >= commitIndex;
  }

  private List<String> accept(List<String> ready, int senderLeaders) {
    long now = parts.scheduler().nanoTime();
    awaited
        .entrySet()
        .removeIf(
            each -> {
              Replica replica = parts.replicas().get(each.getKey());
              return replica == null
                  || replica.view().leads()
                  || now - each.getValue() > 2 * parts.electionTimeoutNanos();
            });
    // A repeated offer gets the same answer.
    ready.forEach(awaited::remove);
    int own = parts.liveness().leaders() + awaited.size();
    int surplus = isRecovering() ? 0 : (senderLeaders - own) / 2;
    int count = senderLeaders == Offer.DRAIN ? ready.size() : surplus;
    List<String> accepted = new ArrayList<>();
    for (String id : ready) {
      if (accepted.size() < count && !isRefusing && !parts.liveness().isDraining(parts.nodeId())) {
        accepted.add(id);
        awaited.put(id, now);
        rest(id);
      }
    }
    return accepted;
  }

  /** A node that replays logs is too busy to take over leaders for the sake of balance. */
  private boolean isRecovering() {
    return parts.replicas().all().values().stream()
        .anyMatch(each -> each.isRecovering() && each.view().replaying().contains(parts.nodeId()));
  }

  /** Declines all further offers, because this node is about to stop. */
  void refuseAll() {
    isRefusing = true;
  }

  // --- rules for both balancing and draining ----------------------------------------------------

  /** Returns the local leaders, idle groups first. */
  List<Replica> leaders() {
    List<Replica> leaders = new ArrayList<>();
    List<Replica> busy = new ArrayList<>();
    for (Replica replica : parts.replicas().all().values()) {
      ReplicaView view = replica.view();
      if (view.leads()) {
        (view.quiescent() ? leaders : busy).add(replica);
      }
    }
    leaders.addAll(busy);
    return leaders;
  }

  /** Returns a node's election priority in a group; 0 unless it is a voter that stays. */
  int priority(Replica replica, String nodeId) {
    MembershipEntry.Member member = replica.view().configuration().member(nodeId);
    return member == null || !member.votes() || member.isLeaving()
        ? 0
        : parts.liveness().priority(nodeId, member.priority());
  }
}
