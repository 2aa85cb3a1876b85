package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.RestartCheck;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.WorldMark;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * A run in which disks are rolled back, whatever that loses. The usual oracles assume one history,
 * so others take their place:
 *
 * <ul>
 *   <li>No log mixes two histories (I4).
 *   <li>No member discards a command that it knows to be committed, or is part of the quorum of a
 *       command whose history lacks it (I31).
 *   <li>Under the strict restart check there is only one history (I32).
 *   <li>A group without conflicts serves, and an intact majority goes on beside any copies (L2).
 * </ul>
 */
final class RollbackRun {
  private static final long WRITE_INTERVAL_MS = 50;
  private static final long PATIENCE_MS = 120_000;

  /** Long enough for every mark to become durable. */
  private static final long SETTLE_MS = 6_000;

  private record Copy(SimDisk.Copy disk, long known) {}

  private final SimulationPlan plan;
  private final SimCluster cluster;
  private final SimLoop loop;
  private final CommandTree tree;
  private final Map<SimNode, KnownCommits> commits = new LinkedHashMap<>();
  private final Map<SimNode, List<Copy>> copies = new LinkedHashMap<>();
  private long submitted;
  private long acknowledgements;

  /** The last command that was acknowledged, and the one with the highest index. */
  private long acknowledged;

  private long deepest;

  RollbackRun(SimulationPlan plan, SimCluster cluster) {
    this.plan = plan;
    this.cluster = cluster;
    this.loop = cluster.world().loop();
    this.tree = new CommandTree(loop);
    for (SimNode node : cluster.nodes()) {
      commits.put(node, new KnownCommits(node, loop, tree));
      copies.put(node, new ArrayList<>());
    }
  }

  /** Returns whether a plan needs this kind of run. */
  static boolean plays(SimulationPlan plan) {
    return plan.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.ROLL_BACK);
  }

  /** Returns the number of acknowledged commands. */
  long acknowledgements() {
    return acknowledgements;
  }

  void run() {
    loop.onStep(owner -> {});
    cluster.stateMachines(id -> tree.newStateMachine(id, commits.get(cluster.node(id))::changed));
    cluster.bootAll();
    write();
    long now = 0;
    for (Fault fault : plan.faults()) {
      cluster.run(fault.atMs() - now);
      now = fault.atMs();
      strike(fault);
    }
    cluster.run(Math.max(0, plan.ms() - now));
    if (servesAgain()) {
      mountBesideMajority();
    }
  }

  private void write() {
    commits.values().forEach(KnownCommits::look);
    long command = ++submitted;
    SimNode node = cluster.nodes().get((int) (command % cluster.nodes().size()));
    if (node.isRunning() && node.isLeader()) {
      List<Integer> disks = cluster.nodes().stream().map(SimNode::disks).toList();
      node.runtime()
          .apply(Buffer.buffer().appendLong(command))
          .onSuccess(reply -> acknowledged(command, disks));
    }
    loop.after(WRITE_INTERVAL_MS * 1_000_000, this::write);
  }

  /** Checks a command, given the number of each node's disk at its submission. */
  private void acknowledged(long command, List<Integer> disks) {
    long helpers =
        cluster.nodes().stream()
            .filter(
                node ->
                    node.disks() != disks.get(cluster.nodes().indexOf(node))
                        || tree.agree(command, commits.get(node).known()))
            .count();
    if (helpers < Quorum.majority(disks.size())) {
      loop.fail(
          "I31",
          format("command %d is committed by a member that knows another history", command),
          null);
    }
    if (isStrict() && !tree.agree(command, deepest)) {
      loop.fail(
          "I32", format("command %d is committed without command %d", command, deepest), null);
    }
    acknowledgements++;
    acknowledged = command;
    deepest = tree.indexOf(command) > tree.indexOf(deepest) ? command : deepest;
  }

  private boolean isStrict() {
    return plan.options().getRestartCheck() == RestartCheck.STRICT;
  }

  private void strike(Fault fault) {
    switch (fault.kind()) {
      case HEAL -> cluster.network().healAll();
      case PARTITION -> cluster.network().partition(new TreeSet<>(fault.nodes()));
      default -> {
        for (String id : fault.nodes()) {
          if (!id.equals(Fault.LEADER)) {
            strike(fault, cluster.node(id));
          } else if (fault.kind() == FaultKind.RESTART) {
            cluster.bootAll();
          } else if (cluster.leader() != null) {
            strike(fault, cluster.leader());
          }
        }
      }
    }
  }

  private void strike(Fault fault, SimNode node) {
    KnownCommits known = commits.get(node);
    switch (fault.kind()) {
      case COPY_DISK ->
          copies.get(node).add(new Copy(node.machine().disk().copy(), known.onDisk()));
      case ROLL_BACK -> rollBack(node, fault.value());
      case RESTART -> {
        if (node.hasFailed()) {
          kill(node);
        }
        cluster.restart(node);
      }
      case KILL -> kill(node);
      case CRASH -> {
        if (node.machine().isUp()) {
          node.machine().crash();
          known.mounted(known.onDisk());
        }
      }
      case FREEZE -> {
        if (node.machine().isUp()) {
          known.paused();
          node.machine().freeze(fault.value() * 1_000_000);
        }
      }
      case TRANSFER -> node.runtime().transferLeadership();
      default ->
          throw new IllegalArgumentException(
              format("a plan with ROLL_BACK cannot have the fault %s: remove it", fault.kind()));
    }
  }

  private void kill(SimNode node) {
    if (node.machine().isUp()) {
      node.machine().kill();
      commits.get(node).killed();
    }
  }

  private void rollBack(SimNode node, long which) {
    List<Copy> saved = copies.get(node);
    if (!saved.isEmpty()) {
      Copy copy = saved.get((int) (which % saved.size()));
      node.takeOut();
      node.machine().disk().restore(copy.disk());
      commits.get(node).mounted(copy.known());
    }
  }

  /**
   * Restarts all members, and returns whether they serve. If not, they must report a conflict, or
   * have no log left of a group that one of them knows to exist.
   */
  private boolean servesAgain() {
    cluster.network().healAll();
    cluster.nodes().forEach(this::kill);
    cluster.bootAll();
    long before = submitted;
    boolean serves = cluster.runUntil(() -> acknowledged > before, PATIENCE_MS);
    boolean hasConflict = cluster.nodes().stream().anyMatch(RollbackRun::hasConflict);
    if (hasConflict) {
      loop.reached(WorldMark.DISK_OF_ANOTHER_HISTORY_MOUNTED);
    }
    if (isStrict() ? !serves || hasConflict : !serves && !hasConflict && !isGroupLost()) {
      throw cluster.violation(serves ? "I32" : "L2", "after the restart of all: " + describe());
    }
    return serves;
  }

  private boolean isGroupLost() {
    return cluster.nodes().stream().allMatch(node -> node.log().lastIndex() == 0)
        && cluster.nodes().stream()
            .anyMatch(node -> node.isRunning() && node.runtime().core().bootstrap().knowsOfGroup());
  }

  private static boolean hasConflict(SimNode node) {
    return node.isRunning() && node.runtime().core().histories().hasConflicts();
  }

  /** Mounts any copies on the members that the group can do without, and restarts the others. */
  private void mountBesideMajority() {
    long served = acknowledged;
    int quorum = Quorum.majority(cluster.nodes().size());
    require(() -> holders(served).size() >= quorum, "no quorum applies the writes");
    cluster.run(SETTLE_MS);
    SimRandom draw = loop.random("copies beside a majority");
    List<SimNode> intact = holders(served).subList(0, quorum);
    for (SimNode node : cluster.nodes()) {
      if (!intact.contains(node) && !isStrict()) {
        rollBack(node, draw.below(Integer.MAX_VALUE));
      } else if (draw.chance(0.5)) {
        kill(node);
      }
    }
    cluster.bootAll();
    cluster.run(SETTLE_MS);
    long before = submitted;
    require(() -> acknowledged > before, "an intact majority does not serve");
    if (!tree.includes(acknowledged, served) || intact.stream().anyMatch(SimNode::hasFailed)) {
      throw cluster.violation("I31", "copies have displaced an intact majority: " + describe());
    }
  }

  private List<SimNode> holders(long command) {
    return cluster.nodes().stream()
        .filter(node -> !node.hasFailed() && tree.includes(commits.get(node).known(), command))
        .toList();
  }

  private void require(BooleanSupplier condition, String problem) {
    if (!cluster.runUntil(condition, PATIENCE_MS)) {
      throw cluster.violation("L2", problem + ": " + describe());
    }
  }

  private String describe() {
    return String.join("; ", cluster.nodes().stream().map(SimNode::describe).toList());
  }
}
