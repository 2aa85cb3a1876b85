package io.vertxraft.consensus;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.RaftMessage;
import java.util.function.BooleanSupplier;

/**
 * Stops the timers of an idle group, and restarts them. To Raft, quiescence is only a late timer:
 * nothing here counts as a reply, a vote or a promise. Like those of {@link RaftCore}, the calls
 * belong to a turn.
 */
public final class Quiescence {
  private final MemberState state;

  /** Null unless this member belongs to a host. */
  private NodeLiveness liveness;

  private long afterNanos;
  private BooleanSupplier isOwnerIdle;

  /** A fault can end quiescence by changing the role, which records no cause. */
  private WakeCause cause = WakeCause.FAULT;

  Quiescence(MemberState state) {
    this.state = state;
  }

  /**
   * Makes this member a replica of a host.
   *
   * @param idleNanos how long a leader waits without commands or reads; 0 never to quiesce
   * @param ownerIdle whether no work outside the core needs the timers
   */
  public void enable(NodeLiveness nodes, long idleNanos, BooleanSupplier ownerIdle) {
    liveness = nodes;
    afterNanos = idleNanos;
    isOwnerIdle = ownerIdle;
    state.eligibility().drainsIf(() -> nodes.isDraining(state.nodeId()));
    state.eligibility().priorities().follow(nodes);
  }

  /** Returns whether the timers are stopped, so that {@link RaftCore#tick} is never due. */
  public boolean isQuiescent() {
    return state.role().isQuiescent();
  }

  /** Returns why this member has last woken; never null. */
  public WakeCause lastCause() {
    return cause;
  }

  /**
   * Restarts the timers if they are stopped. After a command or read, a leader stays awake for a
   * whole idle period.
   */
  public void wake(WakeCause why, long now) {
    if (liveness != null) {
      state.role().wake(why, now);
    }
  }

  /** Wakes this member if the current {@link NodeLiveness} requires it. */
  public void livenessChanged(long now) {
    if (isQuiescent()) {
      state.role().livenessChanged(now);
      state.stepped(Probe.Step.TICK);
    }
  }

  /** Updates a quiescent leader's {@link Progress#lastSeen()} from pings. Needs no turn. */
  public void refreshContacts(long now) {
    if (state.role() instanceof Leader leader && leader.isQuiescent()) {
      leader.quiescence().refreshContacts(now);
    }
  }

  /** Defers a leader's check quorum, because replies may be queued after a local pause. */
  public void resumed(long graceNanos, long now) {
    if (state.role() instanceof Leader leader) {
      long seen = now + graceNanos - state.settings().electionTimeoutNanos();
      leader.followers().forEach(follower -> follower.presumeAlive(seen));
    }
  }

  /** Returns false if pings show that too many voters are down for an election to succeed. */
  public boolean mayHaveQuorum() {
    return liveness == null
        || state.configuration().voters().isEmpty()
        || Quorum.reached(state.configuration(), id -> id.equals(state.nodeId()) || mayRun(id));
  }

  /** A restarting node takes long to open its replicas, and each one then introduces itself. */
  private boolean mayRun(String peer) {
    Handshake handshake = state.handshake();
    return liveness.state(peer) != NodeLiveness.State.DOWN
        && (!liveness.isRestarting(peer) || handshake.isSkipped() || handshake.hasAnswered(peer));
  }

  /** Wakes this member for any message except its own term's heartbeats and their replies. */
  void received(RaftMessage message, long now) {
    boolean isRound = message instanceof Heartbeat || message instanceof HeartbeatReply;
    // A follower reports its waking by a pre-vote reply, which also withdraws a pending request.
    boolean mayWake = liveness != null && (isQuiescent() || message instanceof PreVoteReply);
    if (mayWake && !(isRound && message.term() == state.term())) {
      wake(WakeCause.MESSAGE, now);
    }
  }

  void woke(WakeCause why) {
    cause = why;
  }

  /** Returns whether this member may stop its timers, as far as its owner is concerned. */
  boolean isAllowed() {
    return liveness != null && afterNanos > 0 && isOwnerIdle.getAsBoolean();
  }

  long afterNanos() {
    return afterNanos;
  }

  NodeLiveness liveness() {
    return liveness;
  }

  boolean isUp(String nodeId) {
    return liveness.state(nodeId) == NodeLiveness.State.UP;
  }

  boolean hasOtherTiming(String nodeId) {
    return liveness != null && liveness.state(nodeId) == NodeLiveness.State.OTHER_TIMING;
  }

  boolean isDraining(String nodeId) {
    return liveness != null && liveness.isDraining(nodeId);
  }

  int features() {
    return liveness == null ? 0 : HeartbeatReply.HOSTED;
  }
}
