package io.vertxraft.runtime.membership;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Detects that this member was removed while it was down or partitioned. No leader contacts such a
 * member, so it polls its peers. Confined to the node's context.
 */
public final class RemovalWatch {
  /** The polling interval of a member without a leader, in election timeouts. */
  private static final int PAUSE_TIMEOUTS = 5;

  private final MemberContext parts;
  private final RaftCore core;
  private final PeerCalls peerCalls;
  private final Consumer<Rejected> excluded;
  private final long pauseNanos;
  private RaftScheduler.Timer timer;

  private boolean stopped;
  private boolean said;
  private boolean isExcluded;

  /**
   * Creates a watch that has not started.
   *
   * @param excluded receives the reason when the member has been removed and no leader replicates
   *     to it any more, and null when that ends
   */
  RemovalWatch(MemberContext parts, Consumer<Rejected> excluded) {
    this.excluded = excluded;
    this.parts = parts;
    this.core = parts.core();
    this.peerCalls = parts.peers();
    this.pauseNanos =
        TimeUnit.MILLISECONDS.toNanos(PAUSE_TIMEOUTS * parts.options().getElectionTimeoutMs());
  }

  public void start() {
    long nanos = parts.shared().supervision().pollNanos(pauseNanos);
    timer = parts.scheduler().schedule(nanos, this::look);
  }

  public void stop() {
    stopped = true;
    if (timer != null) {
      timer.cancel();
    }
  }

  /** Stops the timer while the member is quiescent, and so has a leader. */
  public void quiescent(boolean isQuiescent) {
    timer.cancel();
    if (!isQuiescent && !stopped) {
      start();
    }
  }

  /** Returns whether the member is running, is waiting to be added, or has been removed. */
  public NodeState state() {
    return CurrentMembers.state(parts.options(), core);
  }

  /**
   * Reports a removal once the member has no leader. A node that is added again replays its former
   * removal while it catches up, and has a leader then.
   */
  public void turnEnded() {
    boolean now = core.leaderId() == null && state() == NodeState.REMOVED;
    if (now != isExcluded && !stopped) {
      isExcluded = now;
      excluded.accept(now ? Rejections.notLeader(parts) : null);
    }
  }

  private void look() {
    if (stopped) {
      return;
    }
    NodeState state = state();
    if (state == NodeState.REMOVED && !said) {
      said = true;
      parts
          .events()
          .publish(
              RaftEventType.MEMBER_REMOVED,
              core.nodeId(),
              format("%s is no longer a member: close it, or add it again", core.nodeId()));
    }
    said &= state == NodeState.REMOVED;
    if (core.leaderId() == null && core.log().memberships().inForce().isKnown() && !areAllHosts()) {
      for (Member member : CurrentMembers.of(parts.options(), core)) {
        if (!member.getNodeId().equals(core.nodeId())) {
          peerCalls
              .members(member.getNodeId(), parts.options().getElectionTimeoutMs())
              .onSuccess(this::heard);
        }
      }
    }
    start();
  }

  /** Hosts ask each other about removals, at a bounded rate. */
  private boolean areAllHosts() {
    NodeLiveness nodes = parts.shared().supervision().liveness();
    return nodes != null
        && core.configuration().members().stream()
            .allMatch(
                id -> id.equals(core.nodeId()) || nodes.state(id) != NodeLiveness.State.NO_HOST);
  }

  private void heard(StatusReply reply) {
    RaftStatus status = new RaftStatus(new JsonObject(new String(reply.json(), UTF_8)));
    boolean isMember =
        status.getMembers().stream().anyMatch(member -> member.getNodeId().equals(core.nodeId()));
    if (!isMember) {
      core.log().memberships().toldToBeGone(status.getMembersIndex());
      turnEnded();
    }
  }
}
