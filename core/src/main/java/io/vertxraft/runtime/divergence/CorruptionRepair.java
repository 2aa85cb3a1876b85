package io.vertxraft.runtime.divergence;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.RaftScheduler;
import java.lang.System.Logger;
import java.util.concurrent.TimeUnit;

/**
 * Replaces a state that has a corrupt file: keeps the member isolated, and tries a {@link
 * ReplicaRepair} from the leader until some snapshot is loaded. Confined to the node's context.
 *
 * <p>Nothing of this is durable. After a restart, the storage verifies the snapshots, and recovery
 * treats them like any that are corrupt.
 */
final class CorruptionRepair {
  private static final Logger LOG = Logs.of(CorruptionRepair.class);

  /** Each repair costs the leader a snapshot, so the pause doubles after one that fails. */
  private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  private final MemberContext parts;
  private final Applier applier;
  private final MemberReports reports;
  private final Divergence divergence;
  private final ReplicaRepair repair;

  /** The pause before the next attempt; null unless the state is being replaced. */
  private RaftScheduler.Timer pause;

  private long pauseNanos;

  CorruptionRepair(
      MemberContext parts,
      Applier applier,
      MemberReports reports,
      Divergence divergence,
      ReplicaRepair repair) {
    this.parts = parts;
    this.applier = applier;
    this.reports = reports;
    this.divergence = divergence;
    this.repair = repair;
  }

  /** Begins unless it has; returns false if no other member could ever lead with a state. */
  boolean begin(Throwable cause) {
    String self = parts.core().nodeId();
    if (reports.dataMembers().voters().stream().allMatch(self::equals)) {
      return false;
    }
    if (pause == null) {
      pauseNanos = TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs());
      attemptLater();
      divergence.corrupt(
          format(
              "%s rejects reads and does not lead until it has loaded the leader's state, because %s. Check its disk. If no member with an intact state is left, restart one, or restore a backup",
              self, cause.getMessage()));
    }
    repair.stateLost();
    return true;
  }

  private void attemptLater() {
    pause = parts.scheduler().schedule(pauseNanos, this::attempt);
  }

  private void attempt() {
    RaftScheduler.Timer own = pause;
    String leader = parts.core().witnesses().servingLeader();
    if (leader == null || parts.core().isLeader() || applier.isLoading()) {
      attemptLater();
      return;
    }
    reports
        .of(leader)
        .compose(
            status ->
                pause == own && isSound(status) ? repairFrom(leader) : Future.succeededFuture())
        .onComplete(
            ended -> {
              if (pause == own) {
                attemptLater();
              }
            });
  }

  /** Only an operator may choose a source that differs from others. */
  private static boolean isSound(RaftStatus source) {
    return !source.isIsolated() && !Comparison.differs(source.getReplicaVerdict());
  }

  private Future<String> repairFrom(String leader) {
    return repair
        .run(() -> Future.succeededFuture(leader))
        .onFailure(
            cause -> {
              pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
              LOG.log(
                  Logger.Level.WARNING,
                  "group ''{0}'': {1}",
                  parts.options().getGroupId(),
                  cause.getMessage());
            });
  }

  /** The state machine has loaded a snapshot, by a repair or because the member was behind. */
  void loaded() {
    if (pause != null && !applier.isStateLost()) {
      stop();
      divergence.intact();
    }
  }

  void stop() {
    if (pause != null) {
      pause.cancel();
      pause = null;
    }
  }
}
