package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.HeartbeatReply;
import java.util.function.BooleanSupplier;

/**
 * The conditions that decide whether this member may vote and lead: its lease promises, the health
 * of its storage and state machine, and its priority.
 */
public final class Eligibility {
  /** A candidate with an outdated log retries within this many election timeouts. */
  private static final int ASKED_TIMEOUTS = 2;

  /**
   * Storage that is silent for this many stall limits is stuck, however slow the other disks are.
   */
  public static final int STUCK_STALLS = 32;

  private final CoreSettings settings;
  private final Priorities priorities;
  private final FollowerLease lease = new FollowerLease();
  private final StallDetector writes = new StallDetector();
  private boolean diskLow;
  private DiskReserve reserve = DiskReserve.NONE;
  private long damagedTerm;
  private boolean leaving;
  private boolean fenced;
  private boolean withoutState;
  private boolean isolated;
  private int applicationVersion;
  private int formatVersion;
  private BooleanSupplier draining = () -> false;
  private boolean isNeededToLead;
  private boolean asked;
  private long askedUntil;

  Eligibility(CoreSettings settings, Priorities priorities, long damagedTerm) {
    this.settings = settings;
    this.priorities = priorities;
    this.damagedTerm = damagedTerm;
  }

  /** Returns the nanoseconds for which this member refuses votes because it has heard a leader. */
  public long promiseRemaining(long now) {
    return lease.remaining(now);
  }

  /** Returns the age of the oldest pending write in nanoseconds; 0 if there is none. */
  public long oldestWriteAge(long now) {
    return writes.oldestAge(now);
  }

  /**
   * Returns whether this member has lost entries that it may have acknowledged. It neither votes
   * nor counts towards a quorum until a leader of a later term has replicated them again.
   */
  public boolean isDamaged() {
    return damagedTerm > 0;
  }

  /** Returns whether disk space is too low to accept entries. */
  public boolean isDiskLow() {
    return diskLow && !(reserve.takesCommands() && reserve.isUsable());
  }

  /** Sets the space that remains while the disk is low. */
  public void reserve(DiskReserve newReserve) {
    reserve = newReserve;
  }

  DiskReserve reserve() {
    return reserve;
  }

  /** Returns whether this member stores only the entries that the reserve is for. */
  boolean usesReserve() {
    return isDiskLow() && reserve.isUsable();
  }

  void diskLow(boolean isDiskLow) {
    diskLow = isDiskLow;
  }

  /** Records that the state machine has failed: this member can lead, but cannot serve requests. */
  void withoutState() {
    withoutState = true;
  }

  /** Returns whether this member serves nothing from its state, which may have diverged. */
  public boolean isIsolated() {
    return isolated;
  }

  void isolated(boolean isIsolated) {
    isolated = isIsolated;
  }

  void versions(int application, int format) {
    applicationVersion = application;
    formatVersion = format;
  }

  /** Returns the {@link HeartbeatReply#features()} that describe this member. */
  int features() {
    return (isDiskLow() ? HeartbeatReply.DISK_FULL : 0)
        | (usesReserve() ? HeartbeatReply.USES_RESERVE : 0)
        | (withoutState || isolated ? HeartbeatReply.NOT_SERVING : 0)
        | (formatVersion << HeartbeatReply.FORMAT_VERSION_SHIFT)
        | (applicationVersion << HeartbeatReply.APPLICATION_VERSION_SHIFT);
  }

  /** Records that the member is closing, so it no longer campaigns. */
  void leave() {
    leaving = true;
  }

  /** Returns whether this member belongs to a second group, and takes no part in it any more. */
  public boolean isFenced() {
    return fenced;
  }

  void fence() {
    fenced = true;
  }

  StallDetector writes() {
    return writes;
  }

  Priorities priorities() {
    return priorities;
  }

  /** Returns the term in which this member started with a corrupt log; 0 if the log is intact. */
  long damagedTerm() {
    return damagedTerm;
  }

  /** Records that the log is repaired. */
  void repaired() {
    damagedTerm = 0;
  }

  /** Refuses votes for an election timeout, unless {@link #releaseLeader} ends that early. */
  void stickToLeader(long now) {
    lease.give(now + settings.electionTimeoutNanos());
  }

  /** Promises irrevocably to refuse votes for an election timeout. */
  void promiseLease(long now) {
    promiseLeaseUntil(now + promiseNanos());
  }

  /** Makes that promise if the leader relies on a lease. */
  void promiseIf(boolean isLeaseInUse, long now) {
    if (isLeaseInUse) {
      promiseLease(now);
    }
  }

  /** Promises irrevocably to refuse votes until {@code instant}. */
  void promiseLeaseUntil(long instant) {
    lease.promise(instant);
  }

  /** Returns the length of the promises that this member makes; constant while it runs. */
  long promiseNanos() {
    return settings.electionTimeout().initialNanos();
  }

  /** Stops refusing votes because the leader has crashed. Promises remain in force. */
  void releaseLeader() {
    lease.revoke();
  }

  /** Returns whether this member currently refuses votes in favour of a leader. */
  boolean hasLeasePromise(long now) {
    return lease.holds(now);
  }

  /** Records a pre-vote request from a candidate with an outdated log. */
  void askedByOutdatedCandidate(long now) {
    asked = true;
    askedUntil = now + ASKED_TIMEOUTS * settings.electionTimeoutNanos();
  }

  /** Returns whether a candidate with an outdated log has recently asked for this member's vote. */
  boolean isAskedByOutdatedCandidate(long now) {
    return asked && now - askedUntil < 0;
  }

  /** Lets this member campaign whatever its priority, because a peer waits for its entries. */
  void neededToLead() {
    isNeededToLead = true;
  }

  /** Records that there is a leader. */
  void leaderFound() {
    isNeededToLead = false;
  }

  /** Returns whether this member's priority and condition allow it to campaign. */
  boolean isElectable() {
    return (priorities.mayLead() || isNeededToLead) && !isDamaged() && !leaving && !fenced;
  }

  /** Sets the condition under which this member's host is drained, so that it campaigns last. */
  void drainsIf(BooleanSupplier isDraining) {
    draining = isDraining;
  }

  /** Returns whether this member has no reason to give up a leadership. */
  boolean isFitToLead() {
    return !isDiskLow() && !withoutState && !isolated && !leaving;
  }

  /** Returns how many election timeouts this member yields to others before it campaigns. */
  int timeoutsToWait(Configuration configuration) {
    return priorities.timeoutsToWait(
        configuration, isDiskLow() || withoutState || isolated || draining.getAsBoolean());
  }

  /** Returns the nanoseconds for which storage has had pending writes and completed none. */
  long storageSilence(long now) {
    return writes.silence(now);
  }

  /** Returns whether storage has exceeded the stall limit. */
  boolean isStorageStalled(long now) {
    return storageSilence(now) >= settings.storageStallNanos();
  }

  boolean isStorageStuck(long now) {
    return storageSilence(now) / STUCK_STALLS >= settings.storageStallNanos();
  }
}
