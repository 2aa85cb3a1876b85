package io.vertxraft.runtime.divergence;

import io.vertxraft.ReplicaChecksum;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.protocol.Configuration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Judges the checksums that members have taken at one log index. A pure function of them.
 *
 * @param checksums by node id, of the members that have reported
 * @param diverged members known to have diverged; they neither confirm nor accuse another
 * @param configuration defines the majority
 */
record Comparison(
    Map<String, ReplicaChecksum> checksums, Set<String> diverged, Configuration configuration) {

  /** Returns the verdict on a member's replies and state together. */
  ReplicaVerdict verdict(String id) {
    return graver(judge(id, this::replies), judge(id, Comparison::state));
  }

  /** Returns whether a member agrees in its state too, which disproves any earlier difference. */
  boolean provesEqual(String id) {
    return verdict(id) == ReplicaVerdict.AGREES
        && judge(id, Comparison::state) == ReplicaVerdict.AGREES;
  }

  /** Returns whether a verdict reports a difference. */
  static boolean differs(ReplicaVerdict verdict) {
    return verdict == ReplicaVerdict.DISPUTED || verdict == ReplicaVerdict.DIVERGED;
  }

  /** Returns the verdict that takes precedence. */
  static ReplicaVerdict graver(ReplicaVerdict one, ReplicaVerdict other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  /** A checksum, or null, which may be compared with those that have the same basis. */
  private record Value(int applicationVersion, long afterIndex, String checksum) {
    boolean isComparableTo(Value other) {
      return checksum != null
          && other.checksum != null
          && applicationVersion == other.applicationVersion
          && afterIndex == other.afterIndex;
    }
  }

  /** The wording of a refusal may differ, so a member that reports only that is not compared. */
  private Value replies(ReplicaChecksum taken) {
    boolean hasRefusal =
        checksums.values().stream()
            .anyMatch(
                any -> any.getOutcomes() != null && !any.getOutcomes().equals(any.getReplies()));
    return new Value(
        taken.getApplicationVersion(),
        taken.getRepliesAfterIndex(),
        hasRefusal ? taken.getOutcomes() : taken.getReplies());
  }

  private static Value state(ReplicaChecksum taken) {
    return new Value(taken.getApplicationVersion(), 0, taken.getState());
  }

  private ReplicaVerdict judge(String id, Function<ReplicaChecksum, Value> aspect) {
    if (!checksums.containsKey(id)) {
      return ReplicaVerdict.UNVERIFIED;
    }
    Value own = aspect.apply(checksums.get(id));
    Map<String, Value> reported = new TreeMap<>();
    checksums.forEach(
        (other, taken) -> {
          Value value = aspect.apply(taken);
          boolean counts = other.equals(id) || !diverged.contains(other);
          if (counts && configuration.isVoter(other) && own.isComparableTo(value)) {
            reported.put(other, value);
          }
        });
    for (Value value : reported.values()) {
      if (Quorum.reached(configuration, voter -> value.equals(reported.get(voter)))) {
        return value.equals(own) ? ReplicaVerdict.AGREES : ReplicaVerdict.DIVERGED;
      }
    }
    return reported.values().stream().allMatch(own::equals)
        ? ReplicaVerdict.UNVERIFIED
        : ReplicaVerdict.DISPUTED;
  }
}
