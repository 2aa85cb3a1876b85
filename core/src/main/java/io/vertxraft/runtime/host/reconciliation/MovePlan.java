package io.vertxraft.runtime.host.reconciliation;

import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.impl.host.Placement.Condition;
import io.vertxraft.runtime.host.listing.ReplicaRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Plans moves and additions of replicas, to the nodes that a {@link Placement} prefers. */
public final class MovePlan {
  static final String NO_TARGET =
      "every other node is a member already, down, drained, out of disk space or at groupsMax, or would leave only voters of priority 0";

  private static final String NO_ZONE =
      "every node that could take the replica would make the group depend on one zone: add a node in another zone";

  private final Collection<GroupInfo> groups;
  private final Placement placement;
  private final Capacity capacity;
  private final Map<String, List<Step>> begun;

  /** The groups that have a step so far, which a rebalance leaves alone. */
  private final Set<String> claimed = new HashSet<>();

  /**
   * Creates a plan for one use.
   *
   * @param groups all groups, ordered by id
   * @param placement has counted no replicas yet
   * @param capacity likewise
   * @param begun the moves, by group, that count as made whether or not {@code groups} shows them
   */
  public MovePlan(
      Collection<GroupInfo> groups,
      Placement placement,
      Capacity capacity,
      Map<String, List<Step>> begun) {
    this.groups = groups;
    this.placement = placement;
    this.capacity = capacity;
    this.begun = begun;
    claimed.addAll(begun.keySet());
    for (GroupInfo group : groups) {
      Set<String> members = new TreeSet<>(group.voters());
      members.addAll(group.learners());
      Set<String> joining = new TreeSet<>(group.quorum().changing() ? group.learners() : List.of());
      for (Step move : begun.getOrDefault(group.groupId(), List.of())) {
        members.removeIf(id -> id.equals(move.from()));
        members.add(move.to());
        joining.add(move.to());
      }
      joining.forEach(member -> capacity.reserve(member, group.groupId()));
      if (group.leaderId() != null) {
        // A change without a leader copies nothing, and must not hold up the other groups.
        joining.forEach(member -> capacity.arrives(member, group.groupId()));
      }
      members.forEach(member -> placement.addReplicas(member, 1));
    }
  }

  /** Returns the moves that empty a node; a move has no target if no node can take its replica. */
  List<Step> empty(String nodeId) {
    List<Step> steps = new ArrayList<>();
    for (GroupInfo group : groups) {
      if (ReplicaRow.hasMember(group, nodeId) && !begun.containsKey(group.groupId())) {
        String target = target(group, nodeId);
        steps.add(place(group, nodeId, target, target == null ? NO_TARGET : obstacle(group)));
      }
    }
    return steps;
  }

  /**
   * Returns the moves that replace a node that is down. None leaves a group more dependent on a
   * zone than it would be after the node's return.
   */
  List<Step> replace(String nodeId) {
    List<Step> steps = new ArrayList<>();
    for (GroupInfo group : groups) {
      if (ReplicaRow.hasMember(group, nodeId) && !begun.containsKey(group.groupId())) {
        String target = target(group, nodeId);
        if (target == null || crowding(group, nodeId, target) > crowding(group, nodeId, nodeId)) {
          steps.add(place(group, nodeId, null, target == null ? NO_TARGET : NO_ZONE));
        } else {
          steps.add(place(group, nodeId, target, obstacleToRepair(group, nodeId)));
        }
      }
    }
    return steps;
  }

  /** Returns the additions that bring each group to its number of voters. */
  List<Step> fill(ToIntFunction<String> wanted) {
    List<Step> steps = new ArrayList<>();
    for (GroupInfo group : groups) {
      int voters = group.quorum().nextVoters().size();
      int size =
          voters == 0 || claimed.contains(group.groupId()) ? 0 : wanted.applyAsInt(group.groupId());
      if (voters < size) {
        steps.addAll(additions(group, size));
      }
    }
    return steps;
  }

  private List<Step> additions(GroupInfo group, int size) {
    List<String> voters = new ArrayList<>(group.quorum().nextVoters());
    int present = voters.size();
    List<Step> steps = new ArrayList<>();
    while (present + steps.size() < size) {
      String target = choose(group, id -> true, voters, size);
      String better = target == null ? null : inBetterZone(group, target, voters, size);
      if (target == null || better != null) {
        String problem =
            better == null
                ? NO_TARGET
                : better
                    + " is in a better zone, but takes no replica now: start it or free its disk, or decommission it";
        steps.add(place(group, null, null, problem));
      } else {
        voters.add(target);
        steps.add(place(group, null, target, obstacle(group)));
      }
    }
    if (present == 1
        && size > 2
        && steps.stream().filter(step -> step.problem() == null).count() == 1) {
      // Two voters fail twice as often as one.
      String problem =
          steps.stream().map(Step::problem).filter(Objects::nonNull).findFirst().orElseThrow();
      steps.replaceAll(step -> new Step(step.groupId(), null, step.to(), problem));
    }
    return steps;
  }

  /** Returns a node that is worth waiting for, or null. */
  private String inBetterZone(GroupInfo group, String target, List<String> voters, int size) {
    return placement.nodes(Condition.DOWN).stream()
        .filter(id -> !ReplicaRow.hasMember(group, id) && !voters.contains(id))
        .filter(
            id -> placement.crowding(id, voters, size) < placement.crowding(target, voters, size))
        .findFirst()
        .orElse(null);
  }

  /** Counts a step. One that would exhaust its target gets that problem, and reserves nothing. */
  private Step place(GroupInfo group, String from, String to, String problem) {
    String id = group.groupId();
    claimed.add(id);
    if (to != null) {
      placement.addReplicas(to, 1);
      if (!capacity.fits(to, id)) {
        return new Step(id, from, to, capacity.shortage(to, id));
      }
      if (problem == null) {
        capacity.reserve(to, id);
      }
    }
    return new Step(id, from, to, problem);
  }

  private static String obstacleToRepair(GroupInfo group, String nodeId) {
    // A listing has a condition for a node that has not answered only if the group misses it too.
    boolean isReached =
        nodeId.equals(group.leaderId()) || !group.quorum().conditions().containsKey(nodeId);
    return obstacle(group) == null && isReached
        ? "the group still reaches " + nodeId + ": check the network"
        : obstacle(group);
  }

  /** Returns the best node for a member's replica, or null. */
  private String target(GroupInfo group, String from) {
    return choose(
        group,
        id -> keepsLeader(group, from, id, List.of()),
        fellowVoters(group, from),
        group.voters().size());
  }

  /** Zones matter more than capacity, which an operator can add later. */
  private String choose(GroupInfo group, Predicate<String> suits, List<String> voters, int size) {
    List<String> candidates =
        placement.nodes(Condition.READY).stream()
            .filter(id -> !ReplicaRow.hasMember(group, id) && suits.test(id))
            .toList();
    Comparator<String> preference =
        Comparator.comparing((String id) -> !capacity.fits(id, group.groupId()))
            .thenComparing(placement.byLoad());
    return placement.choose(
        candidates, voters, size, Comparator.comparing(placement::condition), preference);
  }

  /** Returns whether a move leaves a voter that may lead, in any order with the planned ones. */
  private boolean keepsLeader(GroupInfo group, String from, String to, List<Step> planned) {
    return placement.mayLead(to)
        || !placement.mayLead(from)
        || !group.voters().contains(from)
        || fellowVoters(group, from).stream()
            .filter(id -> planned.stream().noneMatch(step -> step.from().equals(id)))
            .anyMatch(placement::mayLead);
  }

  /** Returns the other voters; none for a learner, whose zone does not matter. */
  private static List<String> fellowVoters(GroupInfo group, String member) {
    return group.voters().contains(member)
        ? group.voters().stream().filter(id -> !id.equals(member)).toList()
        : List.of();
  }

  /** Returns how crowded the zone of a member's replica would be on a node. */
  private int crowding(GroupInfo group, String member, String nodeId) {
    return placement.crowding(nodeId, fellowVoters(group, member), group.voters().size());
  }

  private static String obstacle(GroupInfo group) {
    if (group.leaderId() == null) {
      return "the group has no leader: start its other replicas";
    }
    return group.state() == GroupState.MOVING ? "the members are changing" : null;
  }

  /**
   * Returns the moves that spread quorums over the zones and even out the nodes. Healthy groups are
   * preferred.
   */
  public List<Step> even() {
    List<GroupInfo> movable =
        groups.stream()
            .filter(group -> !claimed.contains(group.groupId()))
            .sorted(Comparator.comparing(group -> !isSteady(group)))
            .toList();
    List<Step> steps = new ArrayList<>();
    Map<String, List<Step>> planned = new TreeMap<>();
    Consumer<Step> add =
        step -> {
          steps.add(step);
          planned.computeIfAbsent(step.groupId(), id -> new ArrayList<>()).add(step);
          placement.addReplicas(step.from(), -1);
        };
    movable.forEach(group -> spread(group).ifPresent(add));
    // A group that does not suit a pair of nodes never will, so each pair passes over it once.
    Map<String, Iterator<GroupInfo>> unseen = new TreeMap<>();
    BiFunction<String, String, Step> find =
        (from, to) -> {
          Iterator<GroupInfo> rest =
              unseen.computeIfAbsent(from + " " + to, pair -> movable.iterator());
          while (rest.hasNext()) {
            GroupInfo group = rest.next();
            if (suits(group, from, to, planned.getOrDefault(group.groupId(), List.of()))) {
              return step(group, from, to);
            }
          }
          return null;
        };
    for (Step step = widest(find); step != null; step = widest(find)) {
      add.accept(step);
    }
    return steps;
  }

  /** Returns a move out of a zone whose loss would cost the group its quorum. */
  private Optional<Step> spread(GroupInfo group) {
    return group.voters().stream()
        .filter(from -> crowding(group, from, from) > 0)
        .sorted(placement.byLoad().reversed())
        .map(from -> new Step(group.groupId(), from, target(group, from), null))
        .filter(
            step ->
                step.to() != null
                    && crowding(group, step.from(), step.to())
                        < crowding(group, step.from(), step.from()))
        .findFirst()
        .map(found -> step(group, found.from(), found.to()));
  }

  /**
   * The moves of one group can run in any order: they involve distinct nodes, and only the first
   * changes a zone.
   */
  private boolean suits(GroupInfo group, String from, String to, List<Step> planned) {
    return ReplicaRow.hasMember(group, from)
        && !ReplicaRow.hasMember(group, to)
        && planned.stream().noneMatch(step -> step.from().equals(from) || step.to().equals(to))
        && keepsLeader(group, from, to, planned)
        && (placement.haveSameLabel(from, to)
            || (planned.isEmpty() && crowding(group, from, to) <= crowding(group, from, from)));
  }

  private Step step(GroupInfo group, String from, String to) {
    return place(group, from, to, isSteady(group) ? null : group.detail());
  }

  private static boolean isSteady(GroupInfo group) {
    return group.state() == GroupState.ACTIVE || group.state() == GroupState.QUIESCENT;
  }

  /** Returns a move from the fullest node to the emptiest for which there is one, or null. */
  private Step widest(BiFunction<String, String, Step> find) {
    List<String> nodes =
        placement.nodes(Condition.AT_LIMIT).stream()
            .sorted(Comparator.comparing(placement::replicas))
            .toList();
    for (String to :
        placement.nodes(Condition.READY).stream().sorted(placement.byLoad()).toList()) {
      for (int i = nodes.size() - 1;
          placement.replicas(nodes.get(i)) - placement.replicas(to) >= 2;
          i--) {
        Step step = find.apply(nodes.get(i), to);
        if (step != null) {
          return step;
        }
      }
    }
    return null;
  }

  /** Returns the steps for a {@link DrainReport}. */
  public static List<Step> shown(List<Step> steps) {
    return steps.stream()
        .sorted(Comparator.comparing(step -> step.problem() == null))
        .limit(DrainReport.STEPS_MAX)
        .toList();
  }
}
