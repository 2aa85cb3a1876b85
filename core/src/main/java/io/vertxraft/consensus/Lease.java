package io.vertxraft.consensus;

import java.util.Map;

/**
 * The leader's lease: no other leader can be elected while the promises of a quorum last (thesis
 * 6.4.1). Each promise is counted from when its heartbeat was sent, and is shortened by the bound
 * on clock drift.
 */
final class Lease {
  private final CoreSettings settings;
  private boolean held;

  /** Whether a quorum has answered rounds that obliged it, and that are not void. */
  private boolean promised;

  /** What was sent up to here, counted from the election, proves nothing. */
  private long voidUpTo = -1;

  /** What was sent up to here asked nobody to keep silent. */
  private long unpromisedUpTo = Long.MAX_VALUE;

  private boolean givenUp;
  private long until;

  Lease(CoreSettings settings) {
    this.settings = settings;
  }

  /** Computes the lease again, after a reply or a change of the configuration. */
  void renew(Voters voters, Map<String, Progress> followers, long startedAt, long now) {
    // Times are relative to the election, because clocks may be negative.
    long own = now - startedAt;
    held =
        voters.reachedValue(own, followers, follower -> follower.trustedContactSince(startedAt))
            >= 0;
    long end =
        voters.reachedValue(
            own + settings.leaseNanos(settings.electionTimeoutNanos()),
            followers,
            follower -> promiseEnd(follower, startedAt));
    promised = end >= 0;
    until = startedAt + end;
  }

  private long promiseEnd(Progress follower, long startedAt) {
    long sentSince = follower.trustedContactSince(startedAt);
    if (sentSince < 0 || sentSince <= unpromisedUpTo || isVoid(sentSince)) {
      return Voters.NOTHING;
    }
    // A leader steps down after its own timeout. Earlier versions state nothing and must share it.
    long timeout = settings.electionTimeoutNanos();
    long stated = follower.promiseNanos();
    return sentSince + settings.leaseNanos(stated == 0 ? timeout : Math.min(stated, timeout));
  }

  /** From now on there is no lease in this term: another member may be elected at any time. */
  void giveUp() {
    givenUp = true;
  }

  /**
   * The clock may have stood still: nobody knows how long ago anything was sent before.
   *
   * @param sentSince from the election to the sending of the newest round
   */
  void clockStoodStill(long sentSince) {
    voidUpTo = sentSince;
    promised = false;
  }

  /**
   * What is sent from now on obliges its receivers.
   *
   * @param sentSince from the election to the sending of the newest round
   */
  void begin(long sentSince) {
    unpromisedUpTo = sentSince;
  }

  /** Whether rounds oblige their receivers. */
  boolean isInUse() {
    return unpromisedUpTo != Long.MAX_VALUE;
  }

  /** Whether what was sent so long after the election was sent before the clock stood still. */
  boolean isVoid(long sentSince) {
    return sentSince <= voidUpTo;
  }

  boolean isGivenUp() {
    return givenUp;
  }

  /** Whether a quorum with known clocks has ever answered. */
  boolean isHeld() {
    return held;
  }

  boolean isValid(long now) {
    return promised && !givenUp && now - until < 0;
  }

  long until() {
    return until;
  }
}
