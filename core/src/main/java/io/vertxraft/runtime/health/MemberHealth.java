package io.vertxraft.runtime.health;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.PeerTroubles;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.RoleKind;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.MemberEvents;
import io.vertxraft.runtime.context.PauseMeter;
import io.vertxraft.runtime.context.StageMeter;
import io.vertxraft.runtime.context.StateMachineCalls;
import io.vertxraft.runtime.context.Supervision;
import io.vertxraft.runtime.identity.StartupHandshake;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The entry point to a member's health monitoring. Confined to the node's context. */
public final class MemberHealth {
  /** Checks the latency of one stage of the write path. */
  @FunctionalInterface
  public interface Stage {
    void look(long now, StageMeter.PaceListener listener);
  }

  private final RaftCore core;
  private final MemberMonitor monitor;
  private final MemberVitals vitals;
  private final LeaderLoss leaderLoss;
  private final Set<String> votes = new TreeSet<>();
  private long votesTerm;

  public MemberHealth(
      RaftOptions options,
      RaftScheduler scheduler,
      RaftCore core,
      MemberEvents events,
      StateMachine stateMachine,
      ObservedState observed,
      PendingProposals proposals,
      Supervision supervision) {
    this.core = core;
    this.monitor =
        new MemberMonitor(
            options, scheduler, core, events, stateMachine, observed, supervision.liveness());
    monitor.watchBacklog(proposals::backlog);
    this.vitals = new MemberVitals(options, scheduler, events, supervision);
    this.leaderLoss =
        new LeaderLoss(
            scheduler,
            events,
            proposals,
            monitor::heardAgeMs,
            monitor::majorityHeardAgeMs,
            monitor::trouble);
  }

  /** Returns the application's state machine, wrapped so that its calls are monitored. */
  public StateMachineCalls stateMachine() {
    return monitor.stateMachine();
  }

  /** Starts monitoring the peers, as the transport and the handshake report them. */
  public void watchPeers(
      Transport.Endpoint endpoint, StartupHandshake handshake, MemberContext parts) {
    monitor.start(endpoint, handshake, parts.addresses(), parts.bootstrap());
  }

  /** Starts monitoring the disk and the state's size; each source returns an alarm, or null. */
  public void watchSpace(Supplier<String> disk, Supplier<String> state) {
    monitor.watchSpace(disk, state);
  }

  /** Sets the source of the text of the alarm {@code CLOCK_SKEW}, which is null without one. */
  public void watchClock(Supplier<String> skew) {
    monitor.watchClock(skew);
  }

  /** Sets the source of the text of the alarm {@code TASKS_LATE}, which is null without one. */
  public void watchTasks(Supplier<String> lateness) {
    monitor.watchTasks(lateness);
  }

  /** Returns the text of an alarm that concerns no peer, or null; may be called on any thread. */
  public String alarmText(String code) {
    return monitor.alarmText(code);
  }

  /** Sets the source of the time that a write to the log takes, in nanoseconds. */
  public void watchWrites(LongSupplier nanos) {
    monitor.watchWrites(nanos);
  }

  /** Starts the timers that detect pauses of the process and slow stages. */
  public void watchProcess(List<Stage> stages) {
    vitals.start(stages);
  }

  /** Raises and clears alarms; must be called at least once every two election timeouts. */
  public void check() {
    monitor.look();
    vitals.check();
  }

  /** Reports that the member has become quiescent or has woken. */
  public void quiescent(boolean isQuiescent) {
    monitor.quiescent(isQuiescent);
  }

  /** Reports a pause that the host has detected. */
  public void paused(PauseMeter.Pause pause) {
    vitals.paused(pause);
  }

  /** Cancels the timers and drops all alarms. */
  public void stop() {
    monitor.end();
    vitals.stop();
    leaderLoss.stop();
  }

  /** Records an admitted message from a peer. */
  public void heard(String from, Origin origin) {
    monitor.heard(from, origin);
  }

  /** Records that a peer has announced its shutdown, or its start. */
  public void peerStopped(String peer, boolean stopped) {
    monitor.peerStopped(peer, stopped);
  }

  /**
   * Returns whether a peer is reachable, has not announced its shutdown, and has sent a message
   * within the last election timeout.
   */
  public boolean isResponsive(String peer) {
    return monitor.isResponsive(peer);
  }

  /** Records a vote before the consensus core counts it. Votes after the win are ignored. */
  public void voteReceived(String from, VoteReply reply) {
    if (reply.granted() && reply.term() == core.term() && core.roleKind() == RoleKind.CANDIDATE) {
      if (votesTerm != reply.term()) {
        votes.clear();
        votesTerm = reply.term();
      }
      votes.add(from);
    }
  }

  /** Returns the other members whose votes this member received as a candidate in a term. */
  public List<String> votes(long term) {
    return term == votesTerm ? List.copyOf(votes) : List.of();
  }

  /** Returns the ids of non-members that have recently sent messages. */
  public List<String> candidates() {
    return monitor.candidates();
  }

  /**
   * Returns a view of the problems that prevent nodes from becoming members.
   *
   * @param obstacles returns any further reason why a node cannot join, or null
   */
  public PeerTroubles troubles(UnaryOperator<String> obstacles, UnaryOperator<String> failures) {
    return monitor.troubles(obstacles, failures);
  }

  /** Records that this member no longer leads; call before its commands fail. */
  public void leadershipLost() {
    leaderLoss.begin();
  }

  /** Records that no leader is known, and returns the event to publish. */
  public RaftEvent leaderLost(String previousLeader) {
    return vitals.withLastPause(leaderLoss.lost(previousLeader, core.nodeId()));
  }

  /** Records that a leader is known again. */
  public void leaderKnown() {
    leaderLoss.led(core.term());
  }

  /** Raises the alarm of a member of a second group. */
  public void fenced(String advice) {
    monitor.fenced(advice);
  }

  /** Raises the alarm of a diverged state, or clears it if the text is null. */
  public void diverged(String text) {
    monitor.diverged(text);
  }

  /** Raises the alarm of a failed snapshot, or clears it if the text is null. */
  public void snapshotFailing(String text) {
    monitor.snapshotFailing(text);
  }

  /**
   * Raises the alarm of a witness that retains much of the log, or clears it if the text is null.
   */
  public void witnessLog(String text) {
    monitor.witnessLog(text);
  }

  /** Adds the peer contacts, alarms and process figures to a status. */
  public void describe(RaftStatus target, Room room, long now) {
    monitor.describe(target, now);
    target.setProcess(vitals.describe(room, now));
  }
}
