package io.vertxraft.consensus;

/**
 * The follower's side of the lease: after hearing a leader, a member refuses votes for an election
 * timeout, except in a leadership transfer (thesis 6.4.1). A member that is partitioned only from
 * the leader therefore cannot depose it, and the leader knows how long no other leader can be
 * elected.
 *
 * <p>The refusal survives changes of role and term. A restarted member may have made a promise
 * before it stopped, so it starts with one unless it has never taken part in an election.
 *
 * <p>The <em>promised</em> period is irrevocable, because a leader's lease depends on it. Any
 * period <em>given</em> beyond that only avoids needless elections, and can be revoked.
 */
final class FollowerLease {
  private boolean given;
  private long until;
  private boolean promised;
  private long promisedUntil;

  /** Refuses votes until {@code instant}, or until the promised period ends if that is later. */
  void give(long instant) {
    until = promised && promisedUntil - instant > 0 ? promisedUntil : instant;
    given = true;
  }

  /** Like {@link #give}, but irrevocable. */
  void promise(long instant) {
    give(instant);
    promised = true;
    promisedUntil = until;
  }

  /** Shortens the refusal to the promised period. */
  void revoke() {
    given = promised;
    until = promisedUntil;
  }

  /** Returns whether votes are refused. */
  boolean holds(long now) {
    return given && now - until < 0;
  }

  /** Returns the nanoseconds for which votes are still refused, or 0. */
  long remaining(long now) {
    return holds(now) ? until - now : 0;
  }
}
