package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Tombstone;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Creates, destroys, moves and stops groups, and drains nodes, at random. */
final class HostOperator {
  private final HostRun run;
  private final SimHosts hosts;

  /** The random numbers of the current step. */
  private SimRandom random;

  private final boolean losesDisks;

  /** The creations whose outcome is unknown. Only an identical request completes them. */
  private final Map<String, GroupOptions> unfinished = new TreeMap<>();

  /** The replicas whose stop has not completed yet. */
  private final List<SimReplica> stopping = new ArrayList<>();

  /** The former places of moved replicas, by group. */
  private final Map<String, String> vacated = new TreeMap<>();

  /**
   * @param losesDisks whether the faults of this run may wipe disks
   */
  HostOperator(HostRun run, boolean losesDisks) {
    this.run = run;
    this.hosts = run.hosts;
    this.random = hosts.loop().random("host operator");
    this.losesDisks = losesDisks;
  }

  /**
   * A cluster without a registry creates no groups, so it begins with those of an earlier release.
   */
  void storeEarlierGroups(List<String> groupIds) {
    for (String groupId : groupIds) {
      hosts.withEarlierGroup(groupId, founders(3).getReplicas().toArray(String[]::new));
    }
  }

  void create(String groupId, SimRandom step) {
    random = step;
    withHost(host -> create(host, groupId));
  }

  void operate(SimRandom step) {
    random = step;
    withHost(this::operateOn);
  }

  private void withHost(Consumer<SimHost> action) {
    SimHost host = run.anyHost(random);
    if (host != null) {
      action.accept(host);
    }
  }

  private void operateOn(SimHost host) {
    // A few groups get most operations, so that these overlap.
    int among = random.chance(0.6) ? 3 : run.groupIds.size();
    String groupId = run.groupIds.get((int) random.below(Math.min(among, run.groupIds.size())));
    long draw = random.below(100);
    if (groupId.equals(HostRun.MIXED_GROUP)) {
      transfer(groupId);
    } else if (random.chance(0.2)) {
      if (run.hasRegistry) {
        race(groupId);
      } else {
        finalizeUpgrade(host);
      }
    } else if (draw < 20 || live(groupId) == null) {
      create(host, groupId);
    } else if (draw < 35) {
      destroy(host, groupId);
    } else if (draw < 70) {
      move(host, groupId);
    } else if (draw < 83) {
      stop(groupId);
    } else if (draw < 94) {
      transfer(groupId);
    } else {
      drain(host);
    }
  }

  private void finalizeUpgrade(SimHost host) {
    run.note(host.nodeId() + " finalizes the upgrade", host.api().finalizeUpgrade())
        .onSuccess(
            done -> {
              run.hasRegistry = true;
              run.reached(HostMark.UPGRADE_FINALIZED);
            });
  }

  /**
   * Creates a group through several nodes with any options, whether or not it exists, and may
   * destroy it meanwhile.
   */
  private void race(String groupId) {
    for (int i = 0; i < 3; i++) {
      GroupOptions options =
          random.chance(0.5) ? founders((int) random.between(1, 3)) : new GroupOptions();
      withHost(
          host ->
              run.note(describe(host, groupId, options), host.api().createGroup(groupId, options)));
    }
    if (random.chance(0.4)) {
      withHost(
          host ->
              requestDestruction(host, groupId)
                  .onSuccess(done -> run.reached(HostMark.CONCURRENT_CREATION_AND_DESTRUCTION)));
    }
  }

  /**
   * Destroys the groups whose quorum has gone with the lost disks. That includes a destroyed group
   * if those disks had its only tombstones, because its other replicas cannot learn of its end.
   */
  void discardLostGroups() {
    for (GroupHistory group : hosts.oracles().histories()) {
      String groupId = group.groupId();
      List<SimReplica> left =
          hosts.replicas(groupId).stream()
              .filter(replica -> replica.identity() == group.identity())
              .toList();
      if ((group.destroyedAt() == 0 || (!left.isEmpty() && !hasTombstone(group)))
          && !groupId.equals(HostRun.MIXED_GROUP)
          && (left.isEmpty() || left.stream().anyMatch(replica -> lacksQuorum(replica, left)))) {
        boolean isNewest = group == newest(groupId);
        group.discard();
        run.reached(HostMark.LOST_GROUP_DISCARDED);
        if (isNewest) {
          hosts.failureOf(
              run.note("n1 discards " + groupId, hosts.api("n1").forceDestroyGroup(groupId)));
        }
      }
    }
  }

  private boolean hasTombstone(GroupHistory group) {
    return hosts.hosts().stream()
        .flatMap(host -> host.machine().disk().tombstones().stream())
        .map(stored -> Tombstone.decode(stored.record()))
        .anyMatch(tombstone -> tombstone.identity() == group.identity() && tombstone.isDestroyed());
  }

  private static boolean lacksQuorum(SimReplica replica, List<SimReplica> left) {
    MembershipEntry members = replica.core().log().memberships().inForce();
    return !members.isKnown()
        ? left.stream().noneMatch(other -> other.core().log().memberships().inForce().isKnown())
        : !Quorum.reached(
            members.configuration(),
            id ->
                left.stream()
                    .anyMatch(
                        other ->
                            other.nodeId().equals(id) && members.counts(id, other.incarnation())));
  }

  /** Returns the newest group with an id, or null. */
  private GroupHistory newest(String groupId) {
    List<GroupHistory> all = hosts.oracles().histories(groupId);
    return all.isEmpty() ? null : all.get(all.size() - 1);
  }

  /** Returns the newest group with an id unless it is destroyed, or null. */
  private GroupHistory live(String groupId) {
    GroupHistory last = newest(groupId);
    return last == null || last.destroyedAt() != 0 ? null : last;
  }

  private void create(SimHost host, String groupId) {
    GroupHistory existing = live(groupId);
    if (unfinished.containsKey(groupId)) {
      resume(host, groupId).onSuccess(done -> run.reached(HostMark.CREATION_RESUMED));
    } else if (existing == null) {
      boolean reused = !hosts.oracles().histories(groupId).isEmpty();
      int size = random.chance(0.8) ? 3 : !losesDisks && random.chance(0.5) ? 1 : 5;
      unfinished.put(groupId, founders(size));
      resume(host, groupId).onSuccess(done -> run.reachedIf(reused, HostMark.ID_REUSED));
    } else if (existing.membership().configuration().voters().size() >= 3) {
      // Any three of the five nodes include a voter, which must refuse other options. Without a
      // registry only the founders must answer, and a voter that has lost its disk cannot refuse.
      int size = losesDisks && !run.hasRegistry ? HostRun.NODES.size() : 3;
      GroupOptions other = founders(size).setOverrides(new JsonObject().put("applyEntriesMax", 7));
      run.note(describe(host, groupId, other), host.api().createGroup(groupId, other))
          .onFailure(refused -> run.reached(HostMark.CONFLICTING_CREATION_REFUSED));
    }
  }

  private Future<Void> resume(SimHost host, String groupId) {
    GroupOptions options = unfinished.get(groupId);
    return run.note(describe(host, groupId, options), host.api().createGroup(groupId, options))
        .onSuccess(
            done -> {
              run.reached(HostMark.GROUP_CREATED);
              run.reachedIf(
                  live(groupId) != null
                      && live(groupId).membership().members().stream()
                          .anyMatch(MembershipEntry.Member::isAbsent),
                  HostMark.CREATED_WHILE_A_MEMBER_IS_DOWN);
              run.created.add(live(groupId));
            })
        .andThen(
            outcome -> {
              if (outcome.succeeded() || isFinal(outcome.cause())) {
                unfinished.remove(groupId, options);
              }
            });
  }

  /** Returns whether another group has the id, or the upgrade is not finalized. */
  private static boolean isFinal(Throwable cause) {
    return LifecycleErrors.is(cause, Rejected.Reason.GROUP_EXISTS)
        || LifecycleErrors.is(cause, Rejected.Reason.VERSION_UNSUPPORTED);
  }

  private static String describe(SimHost host, String groupId, GroupOptions options) {
    return format(
        "%s creates %s on %s %s",
        host.nodeId(), groupId, options.getReplicas(), options.getOverrides());
  }

  private GroupOptions founders(int count) {
    List<String> nodes = new ArrayList<>(HostRun.NODES);
    while (nodes.size() > count) {
      nodes.remove((int) random.below(nodes.size()));
    }
    return new GroupOptions().setReplicas(nodes);
  }

  private void destroy(SimHost host, String groupId) {
    GroupHistory target = live(groupId);
    boolean certain = !unfinished.containsKey(groupId) && target.membership().isKnown();
    requestDestruction(host, groupId)
        .onSuccess(done -> hosts.oracles().afterThisStep(() -> destroyed(target, certain)));
  }

  private Future<Void> requestDestruction(SimHost host, String groupId) {
    return run.note(host.nodeId() + " destroys " + groupId, hosts.destroy(host.nodeId(), groupId));
  }

  private void destroyed(GroupHistory target, boolean certain) {
    if (target.destroyedAt() != 0) {
      run.destroyed.add(target);
      run.reached(HostMark.GROUP_DESTROYED);
      run.reachedIf(
          hosts.hosts().stream().anyMatch(host -> !host.isUp() && host.stores(target.groupId())),
          HostMark.DESTROYED_WHILE_A_REPLICA_IS_DOWN);
    } else if (certain
        && hosts.hosts().stream()
            .anyMatch(host -> hosts.deletions().groupOf(host, target.groupId()) == target)) {
      throw hosts.violation(
          DeletionOracle.DESTROYED,
          "the destruction of " + target + " was acknowledged, but is not committed");
    }
  }

  private void move(SimHost host, String groupId) {
    Set<String> voters = live(groupId).membership().configuration().voters();
    String from = HostRun.pick(random, List.copyOf(new TreeSet<>(voters)));
    List<String> free = HostRun.NODES.stream().filter(node -> !voters.contains(node)).toList();
    String former = vacated.getOrDefault(groupId, "");
    String to = free.contains(former) && random.chance(0.7) ? former : HostRun.pick(random, free);
    if (from == null || to == null) {
      return;
    }
    String text = format("%s moves %s from %s to %s", host.nodeId(), groupId, from, to);
    run.note(text, host.api().moveReplica(groupId, from, to))
        .onFailure(cause -> run.reachedIf(cause instanceof Unknown, HostMark.MOVE_INTERRUPTED))
        .onSuccess(
            done -> {
              run.reached(HostMark.REPLICA_MOVED);
              run.reachedIf(to.equals(former), HostMark.REPLICA_MOVED_BACK);
              vacated.put(groupId, from);
            });
  }

  private void stop(String groupId) {
    SimReplica leader = hosts.leader(groupId);
    SimReplica replica =
        random.chance(0.5) ? leader : HostRun.pick(random, hosts.replicas(groupId));
    if (replica == null) {
      return;
    }
    SimHost host = replica.host();
    run.reachedIf(replica == leader && replica.isQuiescent(), HostMark.QUIESCENT_LEADER_STOPPED);
    stopping.add(replica);
    run.note(host.nodeId() + " stops " + groupId, host.api().stopReplica(groupId))
        .onComplete(done -> stopping.remove(replica));
    run.later(
        random.exponential(3 * run.electionTimeoutMs),
        () -> {
          if (host.isHost()) {
            run.note(host.nodeId() + " starts " + groupId, host.api().startReplica(groupId))
                .onSuccess(done -> run.reached(HostMark.REPLICA_RESTARTED));
          }
        });
  }

  private void transfer(String groupId) {
    SimReplica leader = hosts.leader(groupId);
    NodeRuntime node = leader == null ? null : leader.host().node(groupId);
    if (node != null) {
      run.note(leader.nodeId() + " transfers " + groupId, node.transferLeadership())
          .onSuccess(done -> run.reached(HostMark.LEADERSHIP_TRANSFERRED));
    }
  }

  private void drain(SimHost host) {
    String nodeId = HostRun.pick(random, HostRun.NODES);
    DrainOptions options = new DrainOptions().setNodeId(nodeId);
    long draw = random.below(10);
    if (draw < 6) {
      run.note(host.nodeId() + " drains " + nodeId, host.api().drain(options))
          .onSuccess(report -> run.reached(HostMark.NODE_DRAINED));
    } else if (draw < 8) {
      run.note(host.nodeId() + " decommissions " + nodeId, host.api().decommission(options))
          .onSuccess(report -> run.reached(HostMark.NODE_DECOMMISSIONED));
    } else {
      int replicas = draw == 8 ? 0 : HostRun.RAISED_REPLICAS;
      run.replicasRecorded = Math.max(run.replicasRecorded, replicas);
      run.note(
          host.nodeId() + " rebalances with replicaCount = " + replicas,
          host.api().rebalance(new DrainOptions().setReplicaCount(replicas)));
    }
    run.later(
        random.exponential(10 * run.electionTimeoutMs),
        () -> withHost(h -> run.note(h.nodeId() + " undrains " + nodeId, h.api().undrain(nodeId))));
  }

  /** Ends drains and starts stopped replicas, on healthy nodes. */
  void restore() {
    for (String nodeId : HostRun.NODES) {
      SimHost host = hosts.host(nodeId);
      hosts.failureOf(host.api().undrain());
      hosts.failureOf(host.api().cancelRebalance());
    }
    for (String nodeId : HostRun.NODES) {
      SimHost host = hosts.host(nodeId);
      for (String groupId : run.groupIds) {
        SimReplica replica = host.replica(groupId);
        if (host.stores(groupId) && (replica == null || stopping.contains(replica))) {
          run.note(nodeId + " starts " + groupId, host.api().startReplica(groupId));
        }
      }
    }
  }

  /** Retries unfinished creations. */
  void finish() {
    for (int attempt = 0; attempt < 10 && !unfinished.isEmpty(); attempt++) {
      List<Future<Void>> retries =
          List.copyOf(unfinished.keySet()).stream()
              .map(groupId -> resume(hosts.host("n1"), groupId))
              .toList();
      hosts.failureOf(Future.join(retries));
      hosts.run(2 * run.electionTimeoutMs);
    }
    if (!unfinished.isEmpty()) {
      throw hosts.violation(
          SimHosts.PROGRESS, "retries do not complete the creation of " + unfinished.keySet());
    }
  }
}
