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

  /** Whether a quorum has made promises that have not been invalidated. */
  private boolean promised;

  /** Rounds sent up to this time, relative to the election, are invalid. */
  private long voidUpTo = -1;

  /** Rounds sent up to this time, relative to the election, requested no promise. */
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
    // A leader steps down after its own timeout. A follower that states no promise must share
    // the timeout that this member was started with.
    long timeout =
        Math.min(settings.electionTimeoutNanos(), settings.electionTimeout().initialNanos());
    long stated = follower.promiseNanos();
    return sentSince + settings.leaseNanos(stated == 0 ? timeout : Math.min(stated, timeout));
  }

  /** Disables the lease for this term, because another member may be elected at any time. */
  void giveUp() {
    givenUp = true;
  }

  /**
   * Invalidates all earlier rounds: the clock may have been suspended, so their age is unknown.
   *
   * @param sentSince send time of the latest round, relative to the election
   */
  void clockStoodStill(long sentSince) {
    voidUpTo = sentSince;
    promised = false;
  }

  /**
   * Activates the lease: later rounds request promises.
   *
   * @param sentSince send time of the latest round, relative to the election
   */
  void begin(long sentSince) {
    unpromisedUpTo = sentSince;
  }

  /** Deactivates the lease. After the next {@link #begin}, only newer rounds count. */
  void lapse() {
    unpromisedUpTo = Long.MAX_VALUE;
    promised = false;
  }

  /** Returns whether rounds request promises. */
  boolean isInUse() {
    return unpromisedUpTo != Long.MAX_VALUE;
  }

  /** Returns whether a send time, relative to the election, precedes a clock suspension. */
  boolean isVoid(long sentSince) {
    return sentSince <= voidUpTo;
  }

  boolean isGivenUp() {
    return givenUp;
  }

  /** Returns whether a quorum with trusted clocks had answered at the last renewal. */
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
