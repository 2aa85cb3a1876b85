package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.RaftNode;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/** Carries out the administrative operations of a plan, and checks Backup Completeness (I26). */
final class OperationFaults {
  private static final int PATIENCE_TIMEOUTS = 10;

  private final RunContext run;
  private final SimCluster cluster;
  private final SimLoop loop;
  private final long patienceMs;
  private Archive newestBackup;
  private boolean isFenced;

  OperationFaults(RunContext run) {
    this.run = run;
    this.cluster = run.cluster();
    this.loop = cluster.world().loop();
    this.patienceMs = PATIENCE_TIMEOUTS * run.plan().options().getElectionTimeoutMs();
    if (run.plan().faults().stream().anyMatch(fault -> fault.kind().isOperation())) {
      cluster.afterEachStep(this::observe);
    }
  }

  /**
   * Carries out an operation.
   *
   * @return the passage to a new group if the operation has ended this one, else null
   */
  Succession strike(Fault fault, SimNode node) {
    switch (fault.kind()) {
      case RESTORE_BACKUP -> {
        return newestBackup == null ? null : new Succession(run, fault, newestBackup, null);
      }
      case FORCE_RECOVERY -> {
        boolean hasData =
            node.disk().lastIndex() > 0
                && !node.isStranger()
                && !node.isWitness()
                && !run.plan().fragile().contains(node.nodeId());
        return hasData ? new Succession(run, fault, null, node) : null;
      }
      case RAISE_VERSION -> {
        node.deployment().version(Deployment.RAISED_VERSION);
        if (node.machine().isUp()) {
          node.machine().kill();
          cluster.boot(node);
        }
      }
      case DIVERGE -> node.deployment().diverge();
      case BREAK_STATE_MACHINE -> node.deployment().breakOnce();
      case FORM_SECOND_GROUP -> formSecondGroup();
      case FIGURE_EIGHT -> new FigureEight(run).play();
      case SERVE_UNDER_LOAD, SLOW_ALL_DISKS -> {
        // The liveness phase runs this.
      }
      default -> {
        if (node.machine().isUp() && !node.isStranger()) {
          call(fault, node);
        }
      }
    }
    return null;
  }

  private void call(Fault fault, SimNode node) {
    RaftNode api = node.runtime();
    switch (fault.kind()) {
      case BACKUP -> backUp(api, fault.value() == 1);
      case SET_READ_ONLY ->
          node.runtime()
              .submitReadOnly(fault.value() == 1)
              .onSuccess(
                  done -> {
                    if (cluster.target(node.nodeId()) != null) {
                      run.commands().sendPlain(node);
                    }
                  });
      case RECONFIGURE -> {
        JsonObject changes =
            new JsonObject()
                .put("electionTimeoutMs", fault.value())
                .put("snapshots", new JsonObject().put("entries", 10 + fault.value() % 100));
        mark(
            isRemote(fault, node)
                ? api.admin(fault.nodes().get(1)).reconfigure(changes)
                : api.reconfigure(changes),
            WorldMark.RECONFIGURED);
      }
      case TRIGGER_ELECTION ->
          mark(
              isRemote(fault, node)
                  ? api.admin(fault.nodes().get(1)).triggerElection()
                  : api.triggerElection(),
              WorldMark.ELECTION_TRIGGERED);
      case CHECK_REPLICAS -> mark(api.checkReplicas(), WorldMark.REPLICAS_CHECKED);
      case FINALIZE_UPGRADE -> run.commands().finalizeUpgrade(node);
      case SEND_INVALID -> run.commands().sendInvalid(node);
      case SEND_VERSIONED -> run.commands().sendVersioned(node);
      case SEND_IN_TERM -> run.commands().sendInTerm(node, fault.value());
      case FILL_WINDOW -> run.commands().fillWindow(node);
      default -> throw new IllegalStateException(fault + " is not an operation");
    }
  }

  private static boolean isRemote(Fault fault, SimNode node) {
    return !fault.nodes().get(1).equals(node.nodeId());
  }

  /** Repairs a node from the source that the fault names, if it names one. */
  void repair(Fault fault, SimNode node) {
    boolean isIsolated = node.isRunning() && node.runtime().core().eligibility().isIsolated();
    Future<String> repair =
        fault.nodes().size() > 1
            ? node.runtime().repairReplica(fault.nodes().get(1))
            : node.runtime().repairReplica();
    if (isIsolated) {
      mark(repair, WorldMark.ISOLATED_MEMBER_REPAIRED);
    }
  }

  private void mark(Future<?> outcome, WorldMark mark) {
    outcome.onSuccess(done -> loop.reached(mark));
  }

  private void backUp(RaftNode api, boolean isLocal) {
    long required = isLocal ? 0 : cluster.acknowledgedIndex();
    Buffer bytes = Buffer.buffer();
    (isLocal ? api.backup(Consistency.LOCAL) : api.backup())
        .onSuccess(
            backup ->
                backup
                    .exceptionHandler(interrupted -> {})
                    .endHandler(end -> keep(bytes, required))
                    .handler(bytes::appendBuffer));
  }

  private void keep(Buffer bytes, long requiredIndex) {
    try {
      newestBackup = Archive.unpack(bytes);
    } catch (IOException | IllegalArgumentException e) {
      loop.fail("I26", "a backup ended normally, but cannot be read: " + e, e);
      return;
    }
    loop.reached(WorldMark.BACKUP_COMPLETED);
    long index = newestBackup.manifest().lastIndex();
    if (index < requiredIndex) {
      loop.fail(
          "I26",
          format(
              "a backup ends at %d, but %d was acknowledged before it began", index, requiredIndex),
          null);
    }
  }

  /** Clients avoid the node while it is a stranger, so that it can rejoin without a loss. */
  private void formSecondGroup() {
    SimNode node = cluster.nodes().get(0);
    BooleanSupplier isDispensable =
        () ->
            run.history().newest().isKnown()
                && run.history().isCountingQuorum(other -> other != node);
    if (run.plan().members() == 1
        && run.origin() == null
        && cluster.runUntil(isDispensable, patienceMs)) {
      cluster.network().isolate(node.nodeId());
      node.takeOut();
      node.machine().disk().empty();
      node.bootstrapOnNewDisk(Bootstrap.AUTO);
      node.ofSecondGroup(true);
      cluster.boot(node);
    }
  }

  private void observe(SimNode node) {
    if (!node.isRunning()) {
      return;
    }
    RaftCore core = node.runtime().core();
    if (core.eligibility().isIsolated()) {
      loop.reached(WorldMark.ISOLATED);
    }
    if (node.failure() != null) {
      SimNode leader = cluster.leader();
      MembershipEntry.Member member =
          leader == null ? null : leader.memberships().inForce().member(node.nodeId());
      if (member != null && member.mustCatchUp() && Deployment.explains(node.failure())) {
        loop.reached(WorldMark.NEWCOMER_FAILED);
      }
    }
    if (node.isOfSecondGroup()) {
      observeSecondGroup(node, core);
    }
  }

  private void observeSecondGroup(SimNode node, RaftCore core) {
    if (core.eligibility().isFenced()) {
      isFenced = true;
      loop.reached(WorldMark.FENCED);
    } else if (core.bootstrap().knowsOfGroup() && node.lastIndex() == 0) {
      node.ofSecondGroup(false);
      if (isFenced) {
        loop.reached(WorldMark.FENCED_MEMBER_REJOINED);
      }
    }
  }
}
