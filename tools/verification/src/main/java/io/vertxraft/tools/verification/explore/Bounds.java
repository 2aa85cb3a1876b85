package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

/**
 * The limits of an exploration. Everything within them is tried in every order.
 *
 * <p>Message loss is unbounded and needs no action: a message may stay undelivered, which no safety
 * property can distinguish from a loss.
 *
 * @param nodes members, all voters: 1 to 5
 * @param terms highest term
 * @param entries longest log, including the leaders' no-ops
 * @param values client commands, each proposed to any leader
 * @param timeouts election timeouts
 * @param heartbeats heartbeat intervals of leaders
 * @param restarts crashes, each followed by a restart from the durable state
 * @param duplicates duplicated messages
 * @param slowWrites writes that become durable at any later time, and that a crash may lose
 * @param reprobes times a leader stops waiting for a follower's acknowledgement and probes it again
 * @param entriesPerAppend entries per AppendEntries
 * @param inFlight messages in flight at one time; any excess is dropped in all possible ways
 * @param preVoteMessages whether pre-vote messages are delivered one by one; otherwise a campaign
 *     asks any subset of voters in one step
 * @param symmetry whether states that differ only by renaming members count as one
 * @param states distinct states after which the exploration stops
 */
public record Bounds(
    int nodes,
    int terms,
    int entries,
    int values,
    int timeouts,
    int heartbeats,
    int restarts,
    int duplicates,
    int slowWrites,
    int reprobes,
    int entriesPerAppend,
    int inFlight,
    boolean preVoteMessages,
    boolean symmetry,
    int states) {

  /** Largest value of a bound that counts events. */
  public static final int COUNT_MAX = 15;

  /** Most members; they are called a, b, c, d, e. */
  public static final int NODES_MAX = 5;

  private static final int SYMMETRY_NODES_MAX = 4;
  private static final int TERMS_MAX = 8;

  /**
   * Checks every bound.
   *
   * @throws IllegalArgumentException naming the bound that is out of range, and the range
   */
  public Bounds {
    check("nodes", nodes, 1, NODES_MAX);
    check("terms", terms, 1, TERMS_MAX);
    check("entries", entries, 1, COUNT_MAX);
    check("values", values, 0, COUNT_MAX);
    check("timeouts", timeouts, 0, COUNT_MAX);
    check("heartbeats", heartbeats, 0, COUNT_MAX);
    check("restarts", restarts, 0, COUNT_MAX);
    check("duplicates", duplicates, 0, COUNT_MAX);
    check("slowWrites", slowWrites, 0, COUNT_MAX);
    check("reprobes", reprobes, 0, COUNT_MAX);
    check("entriesPerAppend", entriesPerAppend, 1, COUNT_MAX);
    check("inFlight", inFlight, 1, Integer.MAX_VALUE);
    check("states", states, 1, VisitedStates.MAX);
    if (symmetry && nodes > SYMMETRY_NODES_MAX) {
      throw new IllegalArgumentException(
          format(
              "symmetry compares all orders of the nodes and is for at most %d of them, not %d: turn it off",
              SYMMETRY_NODES_MAX, nodes));
    }
  }

  static void check(String name, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          format("%s is %d, but must be between %d and %d", name, value, min, max));
    }
  }

  /** Three members, four terms, six entries, two values, two elections; no faults but loss. */
  public static Builder builder() {
    return new Builder();
  }

  /** These bounds, to be changed. */
  public Builder toBuilder() {
    return new Builder()
        .nodes(nodes)
        .terms(terms)
        .entries(entries)
        .values(values)
        .timeouts(timeouts)
        .heartbeats(heartbeats)
        .restarts(restarts)
        .duplicates(duplicates)
        .slowWrites(slowWrites)
        .reprobes(reprobes)
        .entriesPerAppend(entriesPerAppend)
        .inFlight(inFlight)
        .preVoteMessages(preVoteMessages)
        .symmetry(symmetry)
        .states(states);
  }

  /** Collects bounds; each method sets the one it is named after. */
  public static final class Builder {
    private int nodes = 3;
    private int terms = 4;
    private int entries = 6;
    private int values = 2;
    private int timeouts = 2;
    private int heartbeats;
    private int restarts;
    private int duplicates;
    private int slowWrites;
    private int reprobes;
    private int entriesPerAppend = 2;
    private int inFlight = 64;
    private boolean preVoteMessages;
    private boolean symmetry = true;
    private int states = 10_000_000;

    private Builder() {}

    /** Members; more than four cannot be combined with {@link #symmetry}. */
    public Builder nodes(int count) {
      nodes = count;
      return this;
    }

    /** Highest term. */
    public Builder terms(int highest) {
      terms = highest;
      return this;
    }

    /** Longest log. */
    public Builder entries(int count) {
      entries = count;
      return this;
    }

    /** Client commands. */
    public Builder values(int count) {
      values = count;
      return this;
    }

    /** Election timeouts. */
    public Builder timeouts(int count) {
      timeouts = count;
      return this;
    }

    /** Heartbeat intervals. */
    public Builder heartbeats(int count) {
      heartbeats = count;
      return this;
    }

    /** Crashes. */
    public Builder restarts(int count) {
      restarts = count;
      return this;
    }

    /** Messages delivered twice. */
    public Builder duplicates(int count) {
      duplicates = count;
      return this;
    }

    /** Writes that take their time. */
    public Builder slowWrites(int count) {
      slowWrites = count;
      return this;
    }

    /** Followers found stuck. */
    public Builder reprobes(int count) {
      reprobes = count;
      return this;
    }

    /** Entries per AppendEntries. */
    public Builder entriesPerAppend(int count) {
      entriesPerAppend = count;
      return this;
    }

    /** Messages in flight at one time. */
    public Builder inFlight(int count) {
      inFlight = count;
      return this;
    }

    /** Whether pre-votes travel as messages. */
    public Builder preVoteMessages(boolean oneByOne) {
      preVoteMessages = oneByOne;
      return this;
    }

    /** Whether to apply symmetry reduction. */
    public Builder symmetry(boolean on) {
      symmetry = on;
      return this;
    }

    /** Distinct states to stop at. */
    public Builder states(int count) {
      states = count;
      return this;
    }

    /**
     * Returns the bounds.
     *
     * @throws IllegalArgumentException naming the bound that is out of range
     */
    public Bounds build() {
      return new Bounds(
          nodes,
          terms,
          entries,
          values,
          timeouts,
          heartbeats,
          restarts,
          duplicates,
          slowWrites,
          reprobes,
          entriesPerAppend,
          inFlight,
          preVoteMessages,
          symmetry,
          states);
    }
  }
}
