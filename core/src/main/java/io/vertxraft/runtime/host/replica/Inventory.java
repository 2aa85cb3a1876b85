package io.vertxraft.runtime.host.replica;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Member;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.Tombstone;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Answers;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Questions;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Asks the nodes what they hold under a group id, and answers such requests. Concurrent requests to
 * one node share a message. Confined to the host's context.
 */
public final class Inventory {
  private record Question(String groupId, long identity, Promise<Holding> answer) {}

  /** The questions for one node. */
  private static final class Queue {
    private final ArrayDeque<Question> waiting = new ArrayDeque<>();
    private int inFlight;
  }

  /** Keeps an answer below the message limit, even with many members and overrides. */
  private static final int QUESTIONS_MAX = 32;

  private static final int MESSAGES_IN_FLIGHT_MAX = 4;

  /** An answer lists this many of an id's newest tombstones, and those that were asked for. */
  private static final int TOMBSTONES_MAX = 8;

  private final HostParts parts;
  private final LocalReplicas replicas;

  /** Identifies this process in its answers. */
  private final long epoch;

  private final Map<String, Queue> queues = new HashMap<>();

  /** The creation ids on which this host is deciding, by group id. */
  private final Map<String, Long> deciding = new HashMap<>();

  public Inventory(HostParts parts, LocalReplicas replicas) {
    this.parts = parts;
    this.replicas = replicas;
    this.epoch = 1 + parts.scheduler().random(Long.MAX_VALUE - 1);
  }

  /** Announces a creation in this host's answers until it is {@linkplain #decided decided}. */
  public void deciding(String groupId, long identity) {
    deciding.put(groupId, identity);
  }

  public void decided(String groupId) {
    deciding.remove(groupId);
  }

  public boolean isDeciding(String groupId) {
    return deciding.containsKey(groupId);
  }

  /**
   * Asks all hosts that are up, including this one. Never fails.
   *
   * @param identity the group whose tombstones are reported however old they are, or 0
   * @param isNeeded selects the nodes that are asked even if they seem to be down
   */
  public Future<Holdings> take(String groupId, long identity, Predicate<String> isNeeded) {
    return askAll(groupId, identity, isNeeded)
        .compose(
            found -> {
              long suspect = identity == 0 ? suspect(found) : 0;
              return suspect == 0
                  ? Future.succeededFuture(found)
                  : askAll(groupId, suspect, isNeeded);
            });
  }

  /** Returns the identity of a replica whose tombstones may be too old to be listed, or 0. */
  private static long suspect(Holdings found) {
    if (found.byNode().values().stream().allMatch(each -> each.tombstones() <= TOMBSTONES_MAX)) {
      return 0;
    }
    return found.live().values().stream()
        .min(Comparator.comparing(held -> held.leaderId() != null))
        .map(Holding.Held::identity)
        .orElse(0L);
  }

  private Future<Holdings> askAll(String groupId, long identity, Predicate<String> isNeeded) {
    Map<String, Future<Holding>> answers = new TreeMap<>();
    for (Member node : parts.nodes().all()) {
      String id = node.getNodeId();
      if (parts.liveness().isUp(id) || (isNeeded.test(id) && !parts.endpoint().isOlder(id))) {
        answers.put(id, ask(id, new Question(groupId, identity, Promise.promise())));
      } else if (!parts.endpoint().isOlder(id)) {
        answers.put(id, Future.succeededFuture());
      }
    }
    return LifecycleCalls.settled(List.copyOf(answers.values())).map(done -> collect(answers));
  }

  private static Holdings collect(Map<String, Future<Holding>> answers) {
    Map<String, Holding> byNode = new TreeMap<>();
    List<String> unreachable = new ArrayList<>();
    answers.forEach(
        (node, answer) -> {
          if (answer.result() == null) {
            unreachable.add(node);
          } else {
            byNode.put(node, answer.result());
          }
        });
    return new Holdings(byNode, unreachable);
  }

  private Future<Holding> ask(String node, Question question) {
    Queue queue = queues.computeIfAbsent(node, id -> new Queue());
    if (queue.waiting.isEmpty()) {
      parts.scheduler().execute(() -> send(node, queue));
    }
    queue.waiting.add(question);
    return question.answer().future();
  }

  private void send(String node, Queue queue) {
    while (queue.inFlight < MESSAGES_IN_FLIGHT_MAX && !queue.waiting.isEmpty()) {
      List<Question> batch = new ArrayList<>();
      List<GroupRef> groups = new ArrayList<>();
      while (batch.size() < QUESTIONS_MAX && !queue.waiting.isEmpty()) {
        Question question = queue.waiting.poll();
        batch.add(question);
        groups.add(new GroupRef(question.groupId(), question.identity()));
      }
      queue.inFlight++;
      long timeoutMs = parts.options().getGroupDefaults().getElectionTimeoutMs();
      parts
          .calls()
          .call(node, HostProtocol.INVENTORY, new Questions(groups), timeoutMs)
          .map(Answers::holdings)
          .onComplete(done -> answered(node, queue, batch, done.result()));
    }
  }

  /** A node that has not answered is unreachable for the waiting questions too. */
  private void answered(String node, Queue queue, List<Question> batch, List<Holding> holdings) {
    queue.inFlight--;
    boolean isComplete = holdings != null && holdings.size() == batch.size();
    if (!isComplete) {
      batch.addAll(queue.waiting);
      queue.waiting.clear();
    }
    send(node, queue);
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).answer().complete(isComplete ? holdings.get(i) : null);
    }
  }

  /** Returns what this node holds. */
  public Future<Answers> answer(String from, Questions request) {
    return Future.succeededFuture(
        new Answers(
            request.groups().stream()
                .map(group -> holding(from, group.groupId(), group.identity()))
                .toList()));
  }

  private Holding holding(String from, String groupId, long identity) {
    parts.replicas().need(groupId, ReplicaTable.Need.PEER);
    List<Tombstone> tombstones = parts.replicas().tombstones(groupId);
    List<Long> destroyed = new ArrayList<>();
    List<Long> moved = new ArrayList<>();
    for (int i = 0; i < tombstones.size(); i++) {
      Tombstone tombstone = tombstones.get(i);
      List<Long> list = tombstone.isDestroyed() ? destroyed : moved;
      boolean isListed =
          i >= tombstones.size() - TOMBSTONES_MAX || tombstone.identity() == identity;
      if (isListed && !list.contains(tombstone.identity())) {
        list.add(tombstone.identity());
      }
      if (tombstone.isDestroyed() && tombstone.isRestored() && !destroyed.contains(0L)) {
        destroyed.add(0L);
      }
    }
    Replica replica = parts.replicas().get(groupId);
    return new Holding(
        epoch,
        replicas.count(),
        parts.options().getGroupsMax(),
        parts.liveness().isDraining(parts.nodeId()),
        deciding.getOrDefault(groupId, 0L),
        replica == null ? null : held(replica, from),
        replicas.isDeleting(groupId),
        tombstones.size(),
        destroyed,
        moved,
        parts.replicas().ending(groupId, identity));
  }

  private static Holding.Held held(Replica replica, String from) {
    ReplicaView view = replica.view();
    MembershipEntry proof = view.committed();
    List<String> members =
        proof.members().stream()
            .filter(member -> !proof.hasLeft(member))
            .map(MembershipEntry.Member::id)
            .toList();
    return new Holding.Held(
        replica.identity(),
        replica.record().charter(),
        replica.isPrepared(),
        view.ready() ? view.term() : 0,
        view.leaderId(),
        view.committedIndex(),
        members,
        proof.ancestry().formerIds(),
        replica.isStopped(),
        replica.isRestored(),
        members.contains(from) ? Lineage.NONE : view.lineage().upTo(view.committedIndex()));
  }
}
