package io.vertxraft.testkit.impl.spec;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A member's knowledge in one term of one life; most of it only grows. */
final class SpecTerm {
  /** The leader of the term that contacted it, or null. */
  private String leader;

  /** Its log is known to equal that leader's up to here. */
  private long verified;

  /** That leader's highest commit index heard of. */
  private long leaderCommit;

  /** Previous indexes of entries that did not fit its log. */
  private final Set<Long> refused = new HashSet<>();

  /** The members that voted for it in this term. */
  private final Set<String> votes = new HashSet<>();

  /** The members that granted it a pre-vote for the next term. */
  private final Set<String> preVotes = new HashSet<>();

  /** As a leader: what each follower acknowledged. */
  private final Map<String, Long> matches = new HashMap<>();

  void heard(String from) {
    leader = from;
  }

  String leader() {
    return leader;
  }

  void verify(long index) {
    verified = Math.max(verified, index);
  }

  long verified() {
    return verified;
  }

  void leaderCommits(long index) {
    leaderCommit = Math.max(leaderCommit, index);
  }

  /** The leader's commit index, as far as this log is known to match. */
  long committed() {
    return Math.min(leaderCommit, verified);
  }

  Set<Long> refused() {
    return refused;
  }

  Set<String> votes() {
    return votes;
  }

  Set<String> preVotes() {
    return preVotes;
  }

  void acknowledged(String follower, long index) {
    matches.merge(follower, index, Math::max);
  }

  long match(String follower) {
    return matches.getOrDefault(follower, 0L);
  }
}
