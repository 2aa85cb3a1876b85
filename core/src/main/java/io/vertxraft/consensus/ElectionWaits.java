package io.vertxraft.consensus;

/**
 * How long a member waits before it campaigns, and for the outcome of a campaign: by chance, so
 * that not all do it at once (§5.2).
 */
final class ElectionWaits {
  /** More would be a storm if something else is wrong. */
  private static final int PROMPT_CAMPAIGNS_MAX = 6;

  private final CoreSettings settings;
  private final RandomSource random;

  /**
   * Campaigns that need not wait as long as others, since there is no leader, by all that can be
   * seen.
   */
  private int promptCampaigns;

  ElectionWaits(CoreSettings settings, RandomSource random) {
    this.settings = settings;
    this.random = random;
  }

  /** For how long a follower waits for its leader: one to one and a half election timeouts. */
  long forLeader() {
    long timeout = settings.electionTimeoutNanos();
    if (settings.probe().chooses(Choice.SHORT_ELECTION_TIMEOUT)) {
      return timeout;
    }
    return timeout + random.next((timeout + 1) / 2);
  }

  /** Whether the members campaign one after the other, without waiting for a timeout. */
  boolean isPrompt() {
    return promptCampaigns > 0;
  }

  /** For how long a member waits before it asks for pre-votes, or does so again. */
  long forNextCampaign() {
    if (!isPrompt()) {
      return forLeader();
    }
    promptCampaigns--;
    return prompt() + random.next(prompt());
  }

  /**
   * For how long a member that has granted a pre-vote waits to be asked for its vote: a round trip
   * and a sync, also between continents and on a busy disk.
   */
  long forRival() {
    return settings.electionTimeoutNanos() / 2;
  }

  /** Short beside an election timeout; an election that is under way may take longer. */
  long prompt() {
    return Math.max(1, settings.electionTimeoutNanos() / 10);
  }

  /**
   * There is no leader, by all that can be seen: when this member campaigns.
   *
   * @param timeoutsToWait for how many timeouts it lets preferred members go first
   * @param before how many others come before it
   */
  long withoutLeader(long timeoutsToWait, int before) {
    promptCampaigns = PROMPT_CAMPAIGNS_MAX;
    // Others notice it a moment later, and grant nothing before. By chance, too, for while the
    // voters change, each may count others.
    long moment = prompt() / 5 + random.next(prompt() / 10 + 1);
    return timeoutsToWait * prompt() + before * (prompt() / 2) + moment;
  }

  /** There is a leader: what was quick for want of one is over. */
  void leaderFound() {
    promptCampaigns = 0;
  }
}
