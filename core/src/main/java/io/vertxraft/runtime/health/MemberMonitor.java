package io.vertxraft.runtime.health;

import io.vertx.core.Future;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.meters.PauseMeter;
import io.vertxraft.runtime.meters.StageMeter;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * A member's health subsystem: watches its leader, its peers and its process, and runs the periodic
 * checks of all {@link Alarms}. Confined to the node's context.
 */
public final class MemberMonitor {
  /** Checks the latency of one stage of the write path. */
  @FunctionalInterface
  public interface Stage {
    void look(long now, StageMeter.PaceListener listener);
  }

  private final MemberContext parts;
  private final RaftCore core;
  private final PeerContacts contacts;
  private final LeaderAlarm leader;
  private final PeerAlarms peers;
  private final MemberVitals vitals;
  private final LeaderLoss leaderLoss;
  private long checkedAt;
  private boolean hasStarted;
  private boolean hasStopped;

  /**
   * Creates a monitor that has not started.
   *
   * @param dropped returns why a member's messages are dropped, or null
   * @param writeNanos the time that a write to the log takes
   */
  public MemberMonitor(
      MemberContext parts,
      PendingProposals proposals,
      UnaryOperator<String> dropped,
      LongSupplier writeNanos,
      List<Stage> stages) {
    this.parts = parts;
    this.core = parts.core();
    this.contacts = new PeerContacts(parts, dropped);
    this.leader = new LeaderAlarm(parts, contacts, writeNanos);
    this.peers = new PeerAlarms(parts, contacts);
    this.vitals = new MemberVitals(parts, stages);
    this.leaderLoss = new LeaderLoss(parts, proposals, contacts);
    this.checkedAt = parts.scheduler().nanoTime();
  }

  public PeerContacts contacts() {
    return contacts;
  }

  /** Starts the timers that detect pauses of the process and slow stages. */
  public void start() {
    hasStarted = true;
    vitals.start();
  }

  /** Cancels the timers and drops all alarms. */
  public void stop() {
    hasStopped = true;
    parts.alarms().stop();
    vitals.stop();
    leaderLoss.stop();
  }

  /** Raises and clears alarms; must be called at least once every two election timeouts. */
  public void check() {
    checkAlarmsIfDue();
    vitals.check();
  }

  /** On a leader, this is called with every heartbeat. */
  private void checkAlarmsIfDue() {
    long now = parts.scheduler().nanoTime();
    if (now - checkedAt >= parts.electionTimeoutNanos() / 2) {
      checkAlarms(now);
    }
  }

  private void checkAlarms(long now) {
    checkedAt = now;
    leader.check(now);
    peers.check(now);
    parts.alarms().check();
  }

  /** Checks once more before the timers stop, or accounts for the time without messages. */
  public void quiescent(boolean isQuiescent) {
    long now = parts.scheduler().nanoTime();
    leader.led(now);
    if (isQuiescent) {
      checkAlarms(now);
    } else {
      contacts.countPings(now);
    }
  }

  /** Reports a pause that the host has detected. */
  public void paused(PauseMeter.Pause pause) {
    vitals.paused(pause);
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

  /** Requests a peer's status, and keeps the events that it reports. */
  public Future<RaftStatus> askStatus(String peer) {
    return parts
        .peers()
        .decodedStatus(peer, parts.options().getElectionTimeoutMs())
        .onSuccess(told -> parts.events().history().heard(told.getRecentEvents()));
  }

  /** Runs the checks that no timer runs, and adds the contacts and the process to a status. */
  public void describe(RaftStatus target, long now) {
    boolean isRunning = hasStarted && !hasStopped;
    if (core.quiescence().isQuiescent()) {
      contacts.countPings(now);
      if (isRunning) {
        parts.alarms().checkWhileQuiescent();
      }
    } else if (isRunning && parts.shared().isHosted() && core.leaderId() == null) {
      // A host delays the timers of a leaderless replica.
      checkAlarmsIfDue();
    }
    target
        .setContacts(contacts.describe())
        .setProcess(vitals.describe(parts.storage().room(), now));
    target.setBootstrapAdvice(isRunning ? leader.bootstrapAdvice() : null);
  }
}
