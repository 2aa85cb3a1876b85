package io.vertxraft.testkit.impl.spec;

import java.util.List;
import java.util.function.Predicate;

/**
 * The configuration in a log entry.
 *
 * @param voters the voters, or the target voters during a change
 * @param outgoing the previous voters during joint consensus; otherwise empty
 * @param others the non-voting members
 */
public record TraceMembers(List<String> voters, List<String> outgoing, List<String> others) {
  /** Copies the lists, in the order of the ids. */
  public TraceMembers {
    voters = sorted(voters);
    outgoing = sorted(outgoing);
    others = sorted(others);
  }

  private static List<String> sorted(List<String> ids) {
    return ids.stream().sorted().toList();
  }

  /** Returns the configuration of a group whose log has no configuration entry. */
  static TraceMembers founders(List<String> voters) {
    return new TraceMembers(voters, List.of(), List.of());
  }

  boolean isJoint() {
    return !outgoing.isEmpty();
  }

  /** Returns whether a node takes part in any way. */
  boolean contains(String node) {
    return voters.contains(node) || outgoing.contains(node) || others.contains(node);
  }

  /**
   * Returns whether the members that fulfil the condition are a majority, of both halves if there
   * are two.
   */
  boolean isQuorum(Predicate<String> test) {
    return isMajority(voters, test) && (!isJoint() || isMajority(outgoing, test));
  }

  private static boolean isMajority(List<String> half, Predicate<String> test) {
    return 2 * half.stream().filter(test).count() > half.size();
  }

  /** Returns whether any two majorities, before and after, have a member in common. */
  boolean mayFollow(TraceMembers before) {
    if (before.isJoint()) {
      return !isJoint() && voters.equals(before.voters);
    }
    if (isJoint()) {
      return outgoing.equals(before.voters);
    }
    return distance(voters, before.voters) + distance(before.voters, voters) <= 1;
  }

  private static long distance(List<String> some, List<String> others) {
    return some.stream().filter(id -> !others.contains(id)).count();
  }

  @Override
  public String toString() {
    String halves = isJoint() ? voters + " and " + outgoing : voters.toString();
    return others.isEmpty() ? halves : halves + " with " + others;
  }
}
