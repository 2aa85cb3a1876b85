package io.vertxraft.impl.quorum;

import io.vertxraft.ConfigurationStatus;
import io.vertxraft.Member;
import io.vertxraft.RaftStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The voters of a configuration. A quorum needs a majority of each set.
 *
 * @param sets one set, or the outgoing and the incoming voters during joint consensus
 * @param target the voters once pending changes and recoveries have finished
 */
public record VoterSets(List<List<String>> sets, List<String> target) {
  /** Reads a report. Releases that report no configuration are assumed to have a single set. */
  static VoterSets of(RaftStatus status) {
    ConfigurationStatus reported = status.getConfiguration();
    if (reported == null) {
      return of(
          status.getMembers().stream()
              .map(Member::getNodeId)
              .filter(id -> !status.getLearners().contains(id))
              .toList());
    }
    return new VoterSets(
        reported.getOutgoingVoters().isEmpty()
            ? List.of(reported.getVoters())
            : List.of(reported.getOutgoingVoters(), reported.getVoters()),
        reported.getNextVoters());
  }

  static VoterSets of(List<String> voters) {
    return new VoterSets(List.of(voters), voters);
  }

  /** Returns whether this is a joint configuration. */
  public boolean isJoint() {
    return sets.size() > 1;
  }

  /** Returns the voters of all sets. */
  public List<String> voters() {
    return sets.stream().flatMap(List::stream).distinct().toList();
  }

  /** Returns the count of the set in which {@code up} has the smallest margin. */
  public Tally tally(Collection<String> up) {
    return sets.stream()
        .map(set -> Tally.of(set, up))
        .min(Comparator.comparingInt(Tally::spare))
        .orElseThrow();
  }
}
