package io.vertxraft.runtime.host.listing;

import io.vertx.core.Future;
import io.vertxraft.GroupInfo;
import io.vertxraft.NodeState;
import io.vertxraft.RegistryStatus.Gap;
import io.vertxraft.RegistryStatus.Kind;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Compares the groups with what the registry records, on the registry's leader. It wakes no group,
 * and lists the replicas of all nodes only if its own do not suffice. Confined to the host's
 * context.
 */
public final class Gaps {
  private static final int PAUSE_TIMEOUTS = 5;

  /** A comparison takes time on the context that also carries the pings. */
  private static final int GROUPS_PER_FURTHER_TIMEOUT = 1_000;

  /** The rate at which a slow host opens its replicas. */
  private static final int OPENED_PER_TIMEOUT = 20;

  private static final int NAMED_MAX = 5;
  private static final int RECORDS_PER_ROUND_MAX = 1_000;

  /** With fewer voters, a group depends on each of its nodes anyway. */
  private static final int VOTERS_MIN = 3;

  /**
   * A registered group.
   *
   * @param voters its voters once the change in progress has ended; none if they are not known
   * @param wanted the number in the registry, or 0
   * @param mayRecord whether the registry may take that number from the voters
   */
  private record Group(String id, List<String> voters, int wanted, boolean mayRecord) {}

  private final HostParts parts;
  private final Registry registry;
  private final GroupCensus census;
  private List<Gap> found = List.of();
  private Future<?> round = Future.succeededFuture();

  /** The roster of this judge's last comparison; a change may have recorded a store or a zone. */
  private Roster compared = Roster.NONE;

  /** The ticks until the next comparison. */
  private int pause;

  /** The ticks that this host has waited as the judge before its first comparison. */
  private int waited;

  /** The ticks that this host has been the judge since all its replicas last had a leader. */
  private long sinceLed;

  public Gaps(HostParts parts, Registry registry, GroupCensus census) {
    this.parts = parts;
    this.registry = registry;
    this.census = census;
  }

  /** Returns the result of the last comparison; none unless this host leads the registry. */
  public List<Gap> current() {
    return registry.leads() ? found : List.of();
  }

  /** Runs once per election timeout. */
  public void tick() {
    sinceLed++;
    if (!isJudge()) {
      sinceLed = 0;
      found = List.of();
      pause = 0;
      waited = 0;
      compared = Roster.NONE;
    } else if (!compared.isComplete() && waited < firstWait()) {
      waited++;
    } else if (round.isComplete() && (--pause <= 0 || parts.roster().isNewerThan(compared))) {
      compared = parts.roster();
      List<Group> local = localGroups();
      round = local == null ? census.take().compose(this::compareListed) : compare(local);
    }
  }

  /**
   * After a restart or a lost leadership nearly all rows have changed. Fetching them at once delays
   * the pings, which costs the leadership again. The wait is limited, because a replica may never
   * open.
   */
  private int firstWait() {
    return parts.liveness().replicasMax()
        / (parts.liveness().isAnyRestarting() ? OPENED_PER_TIMEOUT : GROUPS_PER_FURTHER_TIMEOUT);
  }

  private boolean isJudge() {
    return registry.leads() && parts.roster().isComplete();
  }

  /**
   * Returns the groups as the local replicas know them, or null if other nodes must be asked. A
   * replica without a leader may have missed a change, so it counts only for as long as a restart
   * may take.
   */
  private List<Group> localGroups() {
    List<Group> groups = new ArrayList<>();
    boolean areLed = true;
    for (String id : registry.groupIds()) {
      Replica replica = parts.replicas().get(id);
      ReplicaView view = replica == null ? null : replica.view();
      int wanted = registry.wanted(id);
      if (view == null || wanted == 0 || !isFollowing(view)) {
        return null;
      }
      areLed &= view.leaderId() != null;
      groups.add(new Group(id, ReplicaRow.nextVoters(view), wanted, false));
    }
    if (areLed) {
      sinceLed = 0;
    }
    return sinceLed <= groups.size() / OPENED_PER_TIMEOUT ? groups : null;
  }

  /** Returns whether a replica learns of membership changes, or will once it is open. */
  private static boolean isFollowing(ReplicaView view) {
    return view.failure() == null
        && (view.state() == NodeState.STARTING
            || (view.state() == NodeState.RUNNING && view.configuration().isKnown()));
  }

  private Future<?> compareListed(GroupCensus.Result all) {
    if (!isJudge()) {
      return Future.succeededFuture();
    }
    List<Group> groups = new ArrayList<>();
    for (GroupInfo group : all.groups()) {
      String id = group.groupId();
      if (registry.hasGroup(id)) {
        groups.add(
            new Group(id, group.quorum().nextVoters(), registry.wanted(id), mayRecord(group)));
      }
    }
    return compare(groups);
  }

  private Future<?> compare(List<Group> groups) {
    pause = PAUSE_TIMEOUTS + groups.size() / GROUPS_PER_FURTHER_TIMEOUT;
    Map<Kind, List<String>> ids = new EnumMap<>(Kind.class);
    BiConsumer<Kind, String> add =
        (kind, id) -> ids.computeIfAbsent(kind, none -> new ArrayList<>()).add(id);
    missingShards().forEach(id -> add.accept(Kind.MISSING_SHARD, id));
    Placement placement = parts.conditions().placement();
    Map<List<String>, Optional<Kind>> byVoters = new HashMap<>();
    List<Future<?>> records = new ArrayList<>();
    int nodes = candidates(placement).size();
    for (Group group : groups) {
      String id = group.id();
      List<String> voters = group.voters();
      if (voters.isEmpty()) {
        continue;
      }
      if (voters.size() < group.wanted()) {
        add.accept(Kind.FEW_REPLICAS, id);
      } else if (group.wanted() == 0
          && group.mayRecord()
          && records.size() < RECORDS_PER_ROUND_MAX) {
        records.add(registry.wantInitially(id, voters.size()));
      }
      if (voters.size() == 1 && group.wanted() <= 1 && nodes >= VOTERS_MIN) {
        add.accept(Kind.SINGLE_COPY, id);
      }
      byVoters
          .computeIfAbsent(voters, same -> zoneGap(placement, same))
          .ifPresent(kind -> add.accept(kind, id));
    }
    found =
        ids.entrySet().stream()
            .map(
                each ->
                    new Gap(
                        each.getKey(),
                        each.getValue().size(),
                        each.getValue().stream().limit(NAMED_MAX).toList()))
            .toList();
    return Future.join(records);
  }

  private boolean mayRecord(GroupInfo group) {
    return parts.roster().intent().isRecorded()
        && group.leaderId() != null
        && !group.quorum().changing();
  }

  private List<String> missingShards() {
    ShardSet store = parts.roster().intent().store();
    return store == null || !store.isComplete()
        ? List.of()
        : ShardSet.groupIds(store.shards()).stream().filter(id -> !registry.hasGroup(id)).toList();
  }

  /** A node that is down or drained still counts as a better place, because it will be back. */
  private List<String> candidates(Placement placement) {
    return placement.nodes(Placement.Condition.DRAINED).stream()
        .filter(id -> !parts.roster().excludes(id))
        .toList();
  }

  private Optional<Kind> zoneGap(Placement placement, List<String> voters) {
    if (voters.size() < VOTERS_MIN || !placement.dependsOnZone(voters)) {
      return Optional.empty();
    }
    List<String> candidates = candidates(placement);
    Comparator<String> any = Comparator.comparingInt(id -> 0);
    List<String> best = new ArrayList<>();
    while (best.size() < Math.min(voters.size(), candidates.size())) {
      best.add(placement.choose(candidates, best, voters.size(), any, any));
    }
    boolean isAvoidable = best.size() == voters.size() && !placement.dependsOnZone(best);
    return Optional.of(isAvoidable ? Kind.ONE_ZONE : Kind.FEW_ZONES);
  }
}
