package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import io.vertxraft.runtime.apply.IncompatibleEntryException;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.testkit.impl.sim.SimContext;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.WorldMark;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A simulated operator. After {@link #begin}, it polls the members, skips commands on which a state
 * machine has failed, and restarts the failed members once the skip is committed.
 */
final class Operator {
  private static final long NANOS_PER_MS = 1_000_000;

  private final SimCluster cluster;
  private final Set<Long> skipped = new TreeSet<>();
  private List<SimNode> members;
  private SimContext context;
  private SimRandom random;
  private long pauseMs;
  private long steps;

  Operator(SimCluster cluster) {
    this.cluster = cluster;
    this.members = cluster.nodes();
  }

  /** Starts polling all members at the given interval. */
  void begin(long newPauseMs) {
    pauseMs = newPauseMs;
    if (context == null) {
      random = cluster.world().loop().random("operator");
      context = cluster.world().clientContext("operator");
      later();
    }
  }

  /** Restricts polling to these members, without starting it. */
  void careFor(List<SimNode> newMembers, long newPauseMs) {
    members = newMembers;
    pauseMs = newPauseMs;
  }

  /** Restarts a member with a newer version. */
  void upgrade(SimNode node) {
    if (!node.isNewer()) {
      node.upgrade();
      if (node.machine().isUp()) {
        node.machine().kill();
        cluster.boot(node);
      }
    }
  }

  /** Returns the number of interventions so far. */
  long steps() {
    return steps;
  }

  private void later() {
    context.after(1 + pauseMs * NANOS_PER_MS, this::look);
  }

  private void look() {
    for (SimNode node : members) {
      if (node.machine().isUp() && node.hasFailed()) {
        NodeRuntime life = node.runtime();
        life.status().onSuccess(status -> mend(node, life, status));
      }
    }
    later();
  }

  private void mend(SimNode node, NodeRuntime life, RaftStatus status) {
    if (!node.machine().isUp() || node.runtime() != life) {
      return;
    }
    IncompatibleEntryException.Reason reason = IncompatibleEntryException.reasonOf(node.failure());
    if (reason == IncompatibleEntryException.Reason.SKIPS_APPLIED_COMMAND) {
      steps++;
      node.machine().database().empty();
      cluster.restart(node);
      return;
    }
    if (reason == IncompatibleEntryException.Reason.NEWER_VERSION) {
      cluster.world().loop().reached(WorldMark.STOPPED_AT_NEWER_ENTRY);
      steps++;
      upgrade(node);
      return;
    }
    long index = status.getStuckIndex();
    if (index == 0 || Deployment.explains(node.failure())) {
      return;
    }
    cluster.world().loop().reached(WorldMark.STATE_MACHINE_FAILED);
    if (skipped.contains(index)) {
      steps++;
      cluster.restart(node);
      return;
    }
    SimNode asked = members.get((int) random.below(members.size()));
    if (asked.machine().isUp()) {
      asked
          .runtime()
          .skipEntry(index, status.getStuckTerm())
          .onSuccess(done -> skipped(index))
          .onFailure(cause -> refused(node, life, cause));
    }
  }

  /** A refused skip means that other members work, so this member needs a restart. */
  private void refused(SimNode node, NodeRuntime life, Throwable cause) {
    boolean startAgain =
        cause instanceof Rejected rejected && rejected.reason() == Rejected.Reason.SKIP_REFUSED;
    if (startAgain && node.machine().isUp() && node.runtime() == life) {
      steps++;
      cluster.restart(node);
    }
  }

  private void skipped(long index) {
    SimLoop loop = cluster.world().loop();
    if (skipped.add(index)) {
      steps++;
      loop.reached(WorldMark.ENTRY_SKIPPED);
    }
    if (!cluster.ledger().isSkipped(index)) {
      loop.fail(
          "I6",
          format("skipEntry reported success for index %d, but the entry is not skipped", index),
          null);
    }
  }
}
