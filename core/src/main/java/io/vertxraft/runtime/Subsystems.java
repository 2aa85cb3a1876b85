package io.vertxraft.runtime;

import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.admin.AdminSubsystem;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.ApplySubsystem;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.command.WriteSubsystem;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.divergence.ReplicaChecks;
import io.vertxraft.runtime.health.MemberMonitor;
import io.vertxraft.runtime.identity.IdentitySubsystem;
import io.vertxraft.runtime.log.LogSubsystem;
import io.vertxraft.runtime.membership.MembershipSubsystem;
import io.vertxraft.runtime.read.ReadSubsystem;
import io.vertxraft.runtime.recovery.MemberRecovery;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;
import io.vertxraft.runtime.snapshot.SnapshotLoader;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The subsystems of a member, in the order of their dependencies. Each is the entry to one package,
 * and builds that package's components.
 */
public record Subsystems(
    ApplySubsystem state,
    SnapshotExecutor snapshots,
    LogSubsystem log,
    ReadSubsystem reads,
    IdentitySubsystem identity,
    WriteSubsystem writes,
    ReplicaChecks replicas,
    MemberMonitor health,
    MembershipSubsystem membership,
    AdminSubsystem admin) {

  /**
   * Builds the subsystems.
   *
   * @param rejoin restarts the member with an empty log
   * @param onDivergence takes the text of the divergence alarm, or null when it is over
   */
  static Subsystems of(
      MemberContext parts,
      MemberRecovery.Opened opened,
      NodeCalls calls,
      Runnable rejoin,
      Consumer<String> onDivergence) {
    PendingProposals proposals = calls.proposals();
    SnapshotLoader loader = new SnapshotLoader(parts, opened.toLoad());
    ApplySubsystem state = new ApplySubsystem(parts, opened.state(), loader);
    Applier applier = state.applier();
    calls.feeds().attach(parts, applier);
    SnapshotExecutor snapshots = new SnapshotExecutor(parts, applier, loader, opened.unreadable());
    LogSubsystem log = new LogSubsystem(parts, opened, applier, snapshots);
    ReadSubsystem reads = new ReadSubsystem(parts, calls.reads(), applier, opened.metadata());
    IdentitySubsystem identity =
        new IdentitySubsystem(parts, opened, state.view(), rejoin, calls::exclude);
    WriteSubsystem writes =
        new WriteSubsystem(
            parts, proposals, state.view(), identity.copy(), log.writer()::writesInFlight);
    ReplicaChecks replicas = new ReplicaChecks(parts, applier, snapshots, proposals, onDivergence);
    MemberMonitor health =
        new MemberMonitor(
            parts,
            proposals,
            identity.handshake()::trouble,
            log.writer()::writeNanos,
            List.of(proposals::look, log.writer()::look, applier::look));
    UnaryOperator<String> obstacles =
        nodeId -> {
          String foreign = identity.obstacle(nodeId);
          String outdated = foreign == null ? writes.versions().obstacle(nodeId) : foreign;
          return outdated == null ? log.obstacle(nodeId) : outdated;
        };
    MembershipSubsystem membership =
        new MembershipSubsystem(
            parts,
            health,
            calls.memberPolls(),
            obstacles,
            identity.own()::reachesOthers,
            calls::exclude);
    AdminSubsystem admin = new AdminSubsystem(parts, opened.state().skips(), snapshots::purge);
    return new Subsystems(
        state, snapshots, log, reads, identity, writes, replicas, health, membership, admin);
  }

  Applier applier() {
    return state.applier();
  }

  /** Returns whether the state machine is operational. */
  boolean serves() {
    return admin.stuckEntry() == null;
  }

  /** Completes a status. The monitor comes first, because the log adds to its process figures. */
  void describe(RaftStatus target, RaftCore core, long now) {
    health.describe(target, now);
    state.describe(target);
    log.describe(target);
    reads.describe(target);
    identity.describe(target);
    writes.describe(target);
    replicas.describe(target);
    membership.describe(target);
    admin.describe(target);
    target
        .setSnapshots(snapshots.describe(now))
        .setStages(
            List.of(
                writes.router().describe(),
                log.writer().describe(core.eligibility().oldestWriteAge(now)),
                applier().describe(now)));
  }
}
