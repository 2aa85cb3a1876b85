package io.vertxraft.consensus;

/**
 * Chooses how long a member waits before a campaign and for its outcome. The waits are randomized
 * to avoid split votes (§5.2).
 */
final class ElectionWaits {
  /** Limits fast campaigns, which would flood the group if elections fail for another reason. */
  private static final int EARLY_CAMPAIGNS_MAX = 6;

  private final CoreSettings settings;
  private final RandomSource random;

  /** Remaining fast campaigns: these use short waits, because the group appears leaderless. */
  private int earlyCampaigns;

  ElectionWaits(CoreSettings settings, RandomSource random) {
    this.settings = settings;
    this.random = random;
  }

  /** Returns how long a follower waits for its leader: 1 to 1.5 election timeouts. */
  long forLeader() {
    long timeout = settings.electionTimeoutNanos();
    if (settings.probe().chooses(Choice.SHORT_ELECTION_TIMEOUT)) {
      return timeout;
    }
    return timeout + random.next((timeout + 1) / 2);
  }

  /** Returns whether members campaign in sequence, without waiting for an election timeout. */
  boolean campaignsEarly() {
    return earlyCampaigns > 0;
  }

  /** Returns the wait before the next pre-vote, and consumes a fast campaign if one remains. */
  long forNextCampaign() {
    if (!campaignsEarly()) {
      return forLeader();
    }
    earlyCampaigns--;
    return earlyWait() + random.next(earlyWait());
  }

  /**
   * Returns how long a member waits for the vote request after granting a pre-vote. This allows for
   * a round trip and an fsync, even between continents and on a busy disk.
   */
  long forRival() {
    return settings.electionTimeoutNanos() / 2;
  }

  /** Returns the base wait of a fast campaign. An election in progress may take longer. */
  long earlyWait() {
    return Math.max(1, settings.electionTimeoutNanos() / 10);
  }

  /**
   * Enables fast campaigns because the group appears leaderless, and returns the wait before the
   * first.
   *
   * @param timeoutsToWait number of higher priority levels, which campaign first
   * @param before number of voters ahead in the {@link CampaignOrder}
   */
  long withoutLeader(long timeoutsToWait, int before) {
    earlyCampaigns = EARLY_CAMPAIGNS_MAX;
    // Peers detect the failure slightly later and refuse until then. The delay is randomized
    // because members may compute the same position during a membership change.
    long moment = earlyWait() / 5 + random.next(earlyWait() / 10 + 1);
    return timeoutsToWait * earlyWait() + before * (earlyWait() / 2) + moment;
  }

  /** Ends fast campaigns. */
  void leaderFound() {
    earlyCampaigns = 0;
  }
}
