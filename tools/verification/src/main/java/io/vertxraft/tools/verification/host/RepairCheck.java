package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.runtime.host.model.Roster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks what hosts with {@code replaceAfterMs} do while one node is lost, and no operator acts.
 */
final class RepairCheck {
  /**
   * A repair replaces only the lost node, keeps the number of voters, makes no group more dependent
   * on a zone, and spares a drained node.
   */
  static final String SAFE_REPAIR = "I33";

  private static final int REPAIR_TIMEOUTS = 300;

  /** How long a spared node is watched after its time is up, in election timeouts. */
  private static final int WATCH_TIMEOUTS = 15;

  private final HostRun run;
  private final SimHosts hosts;
  private final SimHost victim;
  private final boolean isDrained;
  private final Map<GroupHistory, Set<String>> before = new LinkedHashMap<>();

  /** Notes the voters of groups that survive the loss of a node, and may drain that node. */
  RepairCheck(HostRun run, SimHost victim, List<GroupHistory> survivors, boolean drains) {
    this.run = run;
    this.hosts = run.hosts;
    this.victim = victim;
    this.isDrained = drains;
    survivors.stream()
        .filter(group -> !group.groupId().equals(HostRun.MIXED_GROUP))
        .filter(group -> voters(group).size() >= run.replicasRecorded)
        .forEach(group -> before.put(group, voters(group)));
    if (drains) {
      hosts.await(run.note(victim.nodeId() + " is drained", victim.api().drain()));
    }
  }

  private static Set<String> voters(GroupHistory group) {
    return group.membership().configuration().voters();
  }

  /** Waits for the repairs that are possible, after the node is lost. */
  void await() {
    hosts.run(victim.options().getReplaceAfterMs() + WATCH_TIMEOUTS * run.electionTimeoutMs);
    if (!isDrained && hasRegistryWithout()) {
      hosts.require(
          () -> before.keySet().stream().noneMatch(this::awaitsRepair),
          REPAIR_TIMEOUTS * run.electionTimeoutMs,
          "the replicas of " + victim.nodeId() + " are rebuilt");
    }
    before.keySet().removeIf(group -> !group.isLive());
    before.forEach(this::requireSafe);
  }

  private boolean hasRegistryWithout() {
    SimReplica leader = hosts.leader(Roster.REGISTRY);
    return leader != null
        && leader.host() != victim
        && leader.host().api().parts().roster().intent().isRecorded();
  }

  private boolean awaitsRepair(GroupHistory group) {
    Set<String> voters = voters(group);
    return group.isLive()
        && voters.contains(victim.nodeId())
        && HostRun.NODES.stream()
            .filter(id -> !voters.contains(id))
            .anyMatch(id -> crowding(id, voters) <= crowding(victim.nodeId(), voters));
  }

  /** Returns how many of the voters, apart from the lost one, share a zone with a node. */
  private long crowding(String nodeId, Set<String> voters) {
    String zone = hosts.host(nodeId).options().getZone();
    return voters.stream()
        .filter(id -> !id.equals(nodeId) && !id.equals(victim.nodeId()))
        .filter(id -> zone != null && zone.equals(hosts.host(id).options().getZone()))
        .count();
  }

  private void requireSafe(GroupHistory group, Set<String> former) {
    Set<String> now = voters(group);
    List<String> added = now.stream().filter(id -> !former.contains(id)).toList();
    boolean isReplaced =
        !isDrained
            && added.size() == 1
            && now.size() == former.size()
            && former.contains(victim.nodeId())
            && !now.contains(victim.nodeId())
            && crowding(added.get(0), former) <= crowding(victim.nodeId(), former);
    if (!isReplaced && !now.equals(former)) {
      throw hosts.violation(
          SAFE_REPAIR,
          format(
              "%s has changed from %s to %s after the loss of %s%s",
              group, former, now, victim.nodeId(), isDrained ? ", which was drained" : ""));
    }
    run.reachedIf(isReplaced, HostMark.REPLICA_REPAIRED);
    run.reachedIf(isDrained && former.contains(victim.nodeId()), HostMark.DRAINED_NODE_SPARED);
  }
}
