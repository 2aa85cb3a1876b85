package io.vertxraft.consensus;

/**
 * Chooses how long a member waits before a campaign and for its outcome. The waits are randomized
 * to avoid split votes (§5.2).
 */
final class ElectionWaits {
  /** Limits fast campaigns, which would flood the group if elections fail for another reason. */
  private static final int EARLY_CAMPAIGNS_MAX = 6;

  /** Limits the wait for an election to 8 to 12 election timeouts. */
  private static final int DOUBLINGS_MAX = 3;

  /** A voter finishes the fsync in progress and then stores its vote; the third is a margin. */
  private static final int WRITES_PER_VOTE = 3;

  private final CoreSettings settings;
  private final RandomSource random;

  /** Remaining fast campaigns: these use short waits, because the group appears leaderless. */
  private int earlyCampaigns;

  /** The recent terms in which this member has seen no leader, including the current one. */
  private int undecidedTerms;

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

  /**
   * Returns how long a candidate or voter waits for the outcome of an election. A vote takes an
   * fsync on each of them, which may outlast an election timeout. The wait therefore doubles with
   * each election that fails; otherwise every campaign would interrupt the one before.
   */
  long forElection() {
    return forLeader() << Math.max(0, undecidedTerms - 1);
  }

  /**
   * Returns how long a member at least waits for an election once its term and vote are durable.
   * The other voters' disks may be as slow as its own. The limit, of 8 to 64 election timeouts,
   * keeps a single long stall from delaying the next campaign.
   */
  long forVoters(long ownWriteNanos) {
    long limit =
        settings.electionTimeoutNanos() << (DOUBLINGS_MAX + Math.max(0, undecidedTerms - 1));
    return Math.min(WRITES_PER_VOTE * ownWriteNanos, limit);
  }

  /** Returns how long a member that has just become a follower waits before it campaigns. */
  long forNewFollower() {
    return campaignsEarly() ? forNextCampaign() : forElection();
  }

  /** Records that this member has entered a later term. */
  void termBegan() {
    undecidedTerms = Math.min(undecidedTerms + 1, DOUBLINGS_MAX + 1);
  }

  /**
   * Halves the wait for an election. A pre-vote needs no fsync, so its failure shows that a quorum
   * is missing, which must not slow the election after the repair.
   */
  void preVoteFailed() {
    undecidedTerms = Math.max(0, undecidedTerms - 1);
  }

  /**
   * Resets the wait for an election, because a leader and a follower are in contact. Winning is not
   * enough: a voter may have begun the next term while its vote was being stored.
   */
  void electionSettled() {
    undecidedTerms = 0;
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
