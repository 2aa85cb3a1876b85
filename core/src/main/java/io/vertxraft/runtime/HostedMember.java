package io.vertxraft.runtime;

import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.WakeCause;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.ReadIndexRequest;
import io.vertxraft.runtime.admin.AdminRequests;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.hosting.Supervision;
import io.vertxraft.runtime.meters.PauseMeter;
import java.util.function.BooleanSupplier;

/**
 * Connects a member with its host: passes node liveness to the core, and stops the runtime's
 * periodic timers while the core is quiescent. Does nothing without a host. Confined to the node's
 * context.
 */
final class HostedMember implements Supervision.Supervised {
  private final MemberContext parts;
  private final Subsystems systems;
  private final RaftCore core;
  private final Supervision supervision;
  private final ViewPublisher views;
  private final CampaignGate gate;

  /** False until the member starts, and without a host. */
  private boolean isAttached;

  private boolean isQuiescent;

  HostedMember(MemberContext parts, Subsystems systems, ViewPublisher views) {
    this.parts = parts;
    this.systems = systems;
    this.core = parts.core();
    this.supervision = parts.shared().supervision();
    this.views = views;
    this.gate = new CampaignGate(parts);
  }

  /**
   * Starts before the first turn.
   *
   * @param isIdle whether nothing in the runtime needs the timers
   */
  void start(BooleanSupplier isIdle) {
    if (parts.shared().isHosted()) {
      isAttached = true;
      core.quiescence().enable(supervision.liveness(), supervision.quiesceAfterNanos(), isIdle);
      core.eligibility().reserve(supervision.reserve());
      parts.host().gate(gate);
      parts.peers().onRequest(this::exchanged);
      supervision.attach(this);
      views.refresh();
    }
  }

  void stop() {
    if (isAttached) {
      gate.release();
      supervision.attach(null);
    }
  }

  void turnEnded() {
    if (!isAttached) {
      return;
    }
    gate.turnEnded(parts.scheduler().nanoTime());
    if (core.quiescence().isQuiescent() != isQuiescent) {
      isQuiescent = !isQuiescent;
      systems.health().quiescent(isQuiescent);
      systems.membership().removal().quiescent(isQuiescent);
      if (!isQuiescent) {
        systems.replicas().woke();
        supervision.woke(core.quiescence().lastCause());
      }
    }
    views.turnEnded();
  }

  /** Reports a batch of commands or reads. */
  void called() {
    if (isAttached) {
      gate.called();
    }
  }

  /** Wakes this member for a request that it sends or receives, unless that only observes. */
  void exchanged(Message message) {
    if (message instanceof ForwardRequest request) {
      if (request.type() == EntryType.CONFIGURATION || AdminRequests.isAdmin(request)) {
        // The core wakes itself for those that change anything.
        core.quiescence().refreshContacts(parts.scheduler().nanoTime());
      } else {
        wake(WakeCause.COMMAND);
      }
    } else if (message instanceof ReadIndexRequest) {
      wake(WakeCause.READ);
    } else if (message instanceof IntroductionRequest) {
      wake(WakeCause.MESSAGE);
    }
  }

  @Override
  public void wake(WakeCause cause) {
    if (core.quiescence().isQuiescent()) {
      parts.host().step(raft -> raft.quiescence().wake(cause, parts.scheduler().nanoTime()));
    }
  }

  @Override
  public boolean isQuiescent() {
    return core.quiescence().isQuiescent();
  }

  @Override
  public boolean dependsOn(String nodeId) {
    if (isQuiescent() && !core.isLeader()) {
      return nodeId.equals(core.leaderId());
    }
    return (isQuiescent() || core.leaderId() == null) && core.configuration().isMember(nodeId);
  }

  @Override
  public void livenessChanged() {
    if (core.quiescence().isQuiescent()) {
      parts.host().step(raft -> raft.quiescence().livenessChanged(parts.scheduler().nanoTime()));
      views.refresh();
    } else if (core.leaderId() == null) {
      parts.host().lookAtDeadline();
    }
  }

  @Override
  public void paused(PauseMeter.Pause pause) {
    systems.health().paused(pause);
  }

  @Override
  public void mayCampaign() {
    parts.host().lookAtDeadline();
  }
}
