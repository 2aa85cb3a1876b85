package io.vertxraft.consensus;

/**
 * The follower lease: a member that has heard a leader votes for nobody else for an election
 * timeout, unless that leader has asked for it (thesis 6.4.1). So a member that is cut off from the
 * leader only deposes nobody, and a leader knows for how long nobody else can lead.
 *
 * <p>It outlives changes of role and term. A member that comes up may have promised something
 * before, so it begins with a promise, unless it has never taken part in an election.
 *
 * <p>What is owed is kept whatever happens, since a leader's lease rests on it. What is given
 * beyond that only spares the group needless elections, and can be taken back.
 */
final class FollowerLease {
  private boolean given;
  private long until;
  private boolean owed;
  private long owedUntil;

  /** From now on votes wait until {@code instant}, or for as long as is owed. */
  void give(long instant) {
    until = owed && owedUntil - instant > 0 ? owedUntil : instant;
    given = true;
  }

  /** The same, and somebody may rely on it. */
  void owe(long instant) {
    give(instant);
    owed = true;
    owedUntil = until;
  }

  /** Votes wait no longer than is owed. */
  void takeBack() {
    given = owed;
    until = owedUntil;
  }

  /** Whether votes wait. */
  boolean holds(long now) {
    return given && now - until < 0;
  }

  /** Nanoseconds for which votes wait; 0 if they do not. */
  long remaining(long now) {
    return holds(now) ? until - now : 0;
  }
}
