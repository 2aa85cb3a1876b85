package io.vertxraft.protocol;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The voters and learners of a group. Immutable.
 *
 * <p>In joint consensus (§6), decisions need separate majorities of the {@link #voters() incoming}
 * and the {@link #outgoing() outgoing} voters. Otherwise the outgoing half is empty. All sets
 * iterate in a fixed order on every JVM.
 */
public final class Configuration {
  private final Set<String> voters;
  private final Set<String> outgoing;
  private final Set<String> learners;

  private Configuration(Set<String> voters, Set<String> outgoing, Set<String> learners) {
    this.voters = sorted(voters);
    this.outgoing = sorted(outgoing);
    this.learners = sorted(learners);
  }

  /** Returns a configuration in which a majority of {@code voters} decides. */
  public static Configuration of(Set<String> voters) {
    return new Configuration(voters, Set.of(), Set.of());
  }

  /** Returns a configuration in transition from {@code outgoing} to {@code incoming} voters. */
  public static Configuration joint(
      Set<String> incoming, Set<String> outgoing, Set<String> learners) {
    return new Configuration(incoming, outgoing, learners);
  }

  /** Returns the voters; in a joint configuration, those of the incoming half. */
  public Set<String> voters() {
    return voters;
  }

  /** Returns the voters of the outgoing half; empty unless {@link #isJoint()}. */
  public Set<String> outgoing() {
    return outgoing;
  }

  /** Returns the members that receive the log but do not vote. */
  public Set<String> learners() {
    return learners;
  }

  /** Returns whether this is a joint configuration. */
  public boolean isJoint() {
    return !outgoing.isEmpty();
  }

  /** Returns whether {@code nodeId} votes in either half. */
  public boolean isVoter(String nodeId) {
    return voters.contains(nodeId) || outgoing.contains(nodeId);
  }

  /** Returns whether {@code nodeId} is a voter or a learner. */
  public boolean isMember(String nodeId) {
    return isVoter(nodeId) || learners.contains(nodeId);
  }

  /** Returns all members: the voters of both halves, then the learners. */
  public Set<String> members() {
    if (outgoing.isEmpty() && learners.isEmpty()) {
      return voters;
    }
    Set<String> all = new LinkedHashSet<>(voters);
    all.addAll(outgoing);
    all.addAll(learners);
    return Collections.unmodifiableSet(all);
  }

  private static Set<String> sorted(Set<String> ids) {
    return Collections.unmodifiableSet(new TreeSet<>(ids));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Configuration that
        && voters.equals(that.voters)
        && outgoing.equals(that.outgoing)
        && learners.equals(that.learners);
  }

  @Override
  public int hashCode() {
    return 31 * (31 * voters.hashCode() + outgoing.hashCode()) + learners.hashCode();
  }

  @Override
  public String toString() {
    String text = isJoint() ? voters + "+" + outgoing : voters.toString();
    return learners.isEmpty() ? text : text + " learners " + learners;
  }
}
