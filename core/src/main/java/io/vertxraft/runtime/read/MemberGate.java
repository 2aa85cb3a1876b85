package io.vertxraft.runtime.read;

import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.consensus.LeaseState;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.impl.state.PublishedState;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.DirectQueries;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.StateMachineCalls;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Publishes what the {@link ReadRouter} would decide, so that other threads need not ask it. The
 * methods of {@link ReadGate} are thread-safe, and the others run on the node's context.
 *
 * <p>Invariant: the lease and the commit index of a turn are published before any of its messages
 * is sent. While that lease lasts, no member can therefore have applied a later index.
 */
public final class MemberGate implements ReadGate {
  private record Turn(LeaseState lease, long commitIndex) {}

  /** An index that includes every write acknowledged before a time of one clock epoch. */
  private record Fresh(long index, long epoch, long at) {}

  private final MemberContext parts;
  private final RaftScheduler scheduler;
  private final ConsensusHost host;
  private final PublishedState state;
  private final StateMachineCalls calls;
  private final PendingReads reads;
  private final Applier applier;

  /** Null if the queries of clients must pass a wrapper. */
  private final DirectQueries direct;

  /** Null while this member rejects reads. */
  private volatile Turn turn;

  private volatile Fresh fresh;

  /** Whether the core has seen a lease read since its timer last fired. */
  private volatile boolean isLeaseInDemand;

  private boolean isClosed;

  /**
   * Creates a gate that confirms nothing before the first turn, or returns null if queries must run
   * on the state machine's context. Another threading model suggests handlers that block.
   */
  public static MemberGate of(MemberContext parts, PendingReads reads, Applier applier) {
    return parts.options().getStateMachineThreading() == ThreadingModel.EVENT_LOOP
        ? parts
            .features()
            .published()
            .filter(PublishedState::publishes)
            .map(state -> new MemberGate(parts, state, reads, applier))
            .orElse(null)
        : null;
  }

  private MemberGate(
      MemberContext parts, PublishedState state, PendingReads reads, Applier applier) {
    this.parts = parts;
    this.scheduler = parts.scheduler();
    this.host = parts.host();
    this.state = state;
    this.calls = parts.stateMachine();
    this.reads = reads;
    this.applier = applier;
    this.direct =
        parts.features().isWrapped()
            ? null
            : new DirectQueries(parts.options(), scheduler, scheduler::nanoTime, state);
    applier.queries().include(direct);
  }

  /** Publishes the state of the core. */
  public void publish(LeaseState lease) {
    RaftCore core = parts.core();
    boolean serves =
        !isClosed
            && applier.isRecovered()
            && !core.eligibility().isIsolated()
            && !core.witnesses().isLocal()
            && !CurrentMembers.isRemoved(parts.options(), core);
    turn = serves ? new Turn(lease, core.commitIndex()) : null;
  }

  /** Publishes an index for bounded reads. */
  void fresh(long index, long epoch, long at) {
    Fresh known = fresh;
    if (known == null || at - known.at() > 0) {
      fresh = new Fresh(index, epoch, at);
    }
  }

  /** Makes the next lease read reach the core, which lets an unused lease lapse. */
  public void timerFired() {
    isLeaseInDemand = false;
  }

  /** Confirms nothing more, because the member has ended. */
  public void close() {
    isClosed = true;
    turn = null;
  }

  @Override
  public Object published() {
    return state.published();
  }

  @Override
  public boolean isCurrent(Consistency consistency) {
    return reads.isOpen()
        && switch (consistency.getLevel()) {
          case LINEARIZABLE -> false;
          case LEASE -> hasLease();
          case BOUNDED -> turn != null && isFresh(consistency.getMaxAgeMs());
          case LOCAL -> turn != null;
        };
  }

  private boolean hasLease() {
    // Check the clock first, so that the lease is at least as recent as that check.
    Turn latest = host.isClockSteady() ? turn : null;
    if (latest == null
        || latest.lease().kind() != LeaseState.Kind.VALID
        || scheduler.nanoTime() - latest.lease().untilNanos() >= 0) {
      return false;
    }
    if (!isLeaseInDemand) {
      isLeaseInDemand = true;
      // No callback has the id 0.
      scheduler.execute(
          () -> host.step(raft -> raft.leadership().read(0, true, scheduler.nanoTime())));
    }
    // A follower may have applied a commit, and shown it to a reader, before this member has.
    return applier.appliedIndex() >= latest.commitIndex();
  }

  private boolean isFresh(long ageMaxMs) {
    Fresh known = fresh;
    return known != null
        && scheduler.nanoTime() - known.at() <= TimeUnit.MILLISECONDS.toNanos(ageMaxMs)
        && known.epoch() == scheduler.clockEpoch()
        && applier.appliedIndex() >= known.index();
  }

  @Override
  public Future<?> whenCurrent(Consistency consistency) {
    return reads.offerBarrier(consistency);
  }

  @Override
  public Buffer answerNow(Consistency consistency, Buffer query, CallStages stages) {
    Object before = state.published();
    // The confirmation holds for the state of that moment, and not for a snapshot loaded since.
    Buffer reply =
        direct != null && isCurrent(consistency) && state.published() == before
            ? direct.answer(before, query, stages)
            : null;
    parts.shared().traffic().read(reply == null ? 0 : 1);
    return reply;
  }

  @Override
  public <T> T query(Supplier<T> handler) {
    T answer = calls.timeQuery(handler);
    parts.shared().traffic().read(answer == null ? 0 : 1);
    return answer;
  }
}
