package io.vertxraft.testkit.impl.run;

/**
 * Delays a {@link Fault} until the group is in a state of recovery. Such states last milliseconds,
 * so faults at random times rarely hit them. A fault whose state does not occur does nothing.
 *
 * @param state the state to wait for
 * @param afterMs virtual time between the state's occurrence and the fault
 */
public record Trigger(State state, long afterMs) {
  /** States of recovery. Each is about one node, the {@link Fault#SUBJECT}. */
  public enum State {
    /** A node has voted in the first election, and nothing is committed yet. */
    BOOTSTRAP,
    /** An empty node has received a message from its group. */
    FIRST_CONTACT,
    /**
     * A node that lost its disk holds part of the committed log, and more of it than a lagging
     * voter, if there is one.
     */
    REFILL,
    /** A node requests a chunk of a snapshot. */
    SNAPSHOT_INSTALL,
    /** A learner that is to become a voter has the leader's newest configuration entry. */
    PROMOTION,
    /** The leader is in a joint configuration; the subject votes in only one half of it. */
    JOINT
  }

  @Override
  public String toString() {
    return afterMs + " ms after " + state;
  }
}
