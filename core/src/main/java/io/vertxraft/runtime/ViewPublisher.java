package io.vertxraft.runtime;

import io.vertxraft.NodeState;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.runtime.hosting.Supervision;
import io.vertxraft.runtime.identity.MemberIdentity;
import io.vertxraft.spi.Room;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Publishes a hosted replica's {@link ReplicaView} when it changes. Confined to its context. */
final class ViewPublisher {
  private final MemberContext parts;
  private final RaftCore core;
  private final Supervision supervision;
  private final MemberIdentity identity;
  private final Subsystems systems;
  private boolean hasReportedTimers;
  private ReplicaView view = ReplicaView.STARTING;
  private String failure;
  private String divergence;
  private boolean hasEnded;

  ViewPublisher(MemberContext parts, Subsystems systems) {
    this.parts = parts;
    this.systems = systems;
    this.core = parts.core();
    this.supervision = parts.shared().supervision();
    this.identity = systems.identity().own();
    this.hasEnded = !parts.shared().isHosted();
  }

  /** Publishes changes of leadership, quiescence and configuration without delay. */
  void turnEnded() {
    if (!hasEnded && hasChanged()) {
      refresh();
    }
  }

  private boolean hasChanged() {
    MembershipLog memberships = core.log().memberships();
    return view.term() != core.term()
        || !Objects.equals(view.leaderId(), core.leaderId())
        || view.ready() != core.isReady()
        || view.quiescent() != core.quiescence().isQuiescent()
        || view.configuration() != memberships.inForce()
        || view.committed() != memberships.at(core.commitIndex())
        || (view.shortage() != null) != parts.storage().room().low()
        || view.hasOlderFormat() != systems.writes().versions().hasOlderFormat()
        || view.readOnly() != systems.identity().copy().isReadOnly()
        || view.isolated() != core.eligibility().isIsolated()
        || view.hasConflict() != core.histories().hasConflicts()
        || view.replaying().contains(core.nodeId()) != isReplaying()
        || view.isBehind() != isBehind()
        || view.identity() != identity.origin().groupId();
  }

  /** A replay cannot end without a leader, or after a failure. */
  private boolean isReplaying() {
    return !systems.applier().isRecovered() && core.leaderId() != null && failure == null;
  }

  private List<String> replaying() {
    List<String> followers = core.leadership().replayingFollowers();
    return isReplaying()
        ? Stream.concat(Stream.of(core.nodeId()), followers.stream()).toList()
        : followers;
  }

  /** A corrupt log concerns only its own replica. */
  private boolean isBehind() {
    return core.handshake().isBehind() && !core.eligibility().isDamaged();
  }

  /** Publishes any change, including the progress of replication. */
  void refresh() {
    if (hasEnded) {
      return;
    }
    if (!hasReportedTimers && systems.writes().time().isAwaited()) {
      hasReportedTimers = true;
      parts.shared().fate().hasTimers();
    }
    MembershipLog memberships = core.log().memberships();
    Room room = parts.storage().room();
    ReplicaView next =
        new ReplicaView(
            failure == null ? NodeState.RUNNING : NodeState.FAILED,
            identity.origin().groupId(),
            identity.origin().incarnation(),
            core.term(),
            core.leaderId(),
            core.isLeader(),
            core.isReady(),
            core.quiescence().isQuiescent(),
            memberships.inForce(),
            memberships.at(core.commitIndex()),
            memberships.committedIndex(core.commitIndex()),
            core.commitIndex(),
            core.leadership().laggingFollowers(parts.scheduler().nanoTime()),
            replaying(),
            failure,
            room.low() ? room.reason() : null,
            systems.writes().versions().hasOlderFormat(),
            systems.identity().copy().isReadOnly(),
            core.eligibility().isIsolated(),
            divergence,
            core.log().lineage(),
            core.histories().hasConflicts(),
            isBehind(),
            systems.snapshots().replicaBytes());
    if (!next.equals(view)) {
      supervision.publish(next);
    }
    view = next;
  }

  /** Reports that the state machine has failed, while the member keeps voting. */
  void stuck(String why) {
    failure = why;
    refresh();
  }

  /** Reports how the state differs from that of other members, or null. */
  void diverged(String how) {
    divergence = how;
    if (view.state() != NodeState.STARTING) {
      refresh();
    }
  }

  /** Publishes the last view. */
  void end(boolean hasFailed, String why) {
    if (!hasEnded) {
      hasEnded = true;
      supervision.publish(
          hasFailed ? view.ended(NodeState.FAILED, why) : view.ended(NodeState.STOPPED, null));
    }
  }
}
