package io.vertxraft.runtime.read;

import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.LeaseState;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.recovery.MemberMetadata;
import io.vertxraft.spi.RaftScheduler;

/** Routes a member's reads, and publishes its lease to the threads that read without a turn. */
public final class ReadSubsystem {
  private final MemberContext parts;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final PendingReads pending;
  private final MemberMetadata metadata;
  private final ReadRouter router;

  /** Null unless queries may run on their callers' threads. */
  private final MemberGate gate;

  /** The lease at the end of the last turn. */
  private volatile LeaseState lease;

  /** Whether the application has requested the lease since the core's timer last fired. */
  private volatile boolean isLeaseAskedFor;

  private RaftScheduler.Timer promiseTimer;

  public ReadSubsystem(
      MemberContext parts, PendingReads pending, Applier applier, MemberMetadata metadata) {
    this.parts = parts;
    this.scheduler = parts.scheduler();
    this.core = parts.core();
    this.pending = pending;
    this.metadata = metadata;
    this.gate = MemberGate.of(parts, pending, applier);
    this.router = new ReadRouter(parts, pending, applier, gate);
    this.lease = core.leadership().lease(scheduler.nanoTime());
  }

  public ReadRouter router() {
    return router;
  }

  /** Returns the gate for reads on other threads, or null; may be called on any thread. */
  public ReadGate gate() {
    return gate;
  }

  /** Records a shorter election timeout once the promises made with the longer one have ended. */
  public void start() {
    long recorded = metadata.promiseNanos();
    long promise = parts.electionTimeoutNanos();
    if (promise < recorded) {
      promiseTimer =
          scheduler.schedule(
              recorded, () -> metadata.promiseNanos(promise).onFailure(parts::storageFailed));
    }
  }

  /** Publishes a turn's lease to the other threads; call before any of its messages is sent. */
  public void publishLease() {
    lease = core.leadership().lease(scheduler.nanoTime());
    if (gate != null) {
      gate.publish(lease);
    }
  }

  /** Returns the current lease state; may be called on any thread. */
  public LeaseState lease() {
    // Check the clock first, so that the lease is at least as recent as that check.
    boolean isSteady = parts.host().isClockSteady();
    LeaseState latest = lease;
    return isSteady ? latest : new LeaseState(LeaseState.Kind.EXPIRED, latest.term(), 0);
  }

  /** Records that the application relies on the lease; may be called on any thread. */
  public void useLease() {
    if (!isLeaseAskedFor) {
      isLeaseAskedFor = true;
      scheduler.execute(
          () -> parts.host().step(raft -> raft.leadership().useLease(scheduler.nanoTime())));
    }
  }

  /** Call when the core's timer has fired, which forgets the demand for the lease. */
  public void timerFired() {
    isLeaseAskedFor = false;
    if (gate != null) {
      gate.timerFired();
    }
  }

  /** Closes the gate and expires the lease. */
  public void stop() {
    if (promiseTimer != null) {
      promiseTimer.cancel();
    }
    if (gate != null) {
      gate.close();
    }
    lease = new LeaseState(LeaseState.Kind.EXPIRED, core.term(), 0);
  }

  public void describe(RaftStatus target) {
    target.setReadsInFlight(pending.inFlight());
  }
}
