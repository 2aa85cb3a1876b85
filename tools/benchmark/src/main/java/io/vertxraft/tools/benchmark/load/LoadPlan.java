package io.vertxraft.tools.benchmark.load;

/**
 * The parameters of a load.
 *
 * @param kind the kind of operation
 * @param payloadBytes the size of each command
 * @param inFlight the number of operations in flight; for an open loop, the maximum
 * @param ratePerSecond the rate of an open loop; 0 for a closed loop
 * @param settleMillis how long the load runs before it is measured
 * @param measureMillis how long it is measured
 */
public record LoadPlan(
    Operation kind,
    int payloadBytes,
    int inFlight,
    int ratePerSecond,
    long settleMillis,
    long measureMillis) {
  /** The kind of operation. */
  public enum Operation {
    /** Replicates a command. */
    WRITE,
    /** Replicates a command whose handler computes for 100 microseconds. */
    SLOW_WRITE,
    /** Reads with ReadIndex. */
    READ_INDEX,
    /** Reads by lease. */
    LEASE;

    /** Returns whether it goes through the log. */
    public boolean isWrite() {
      return this == WRITE || this == SLOW_WRITE;
    }
  }

  /** As one word, for the command line of a member. */
  public String encode() {
    return String.join(
        ":",
        kind.name(),
        Integer.toString(payloadBytes),
        Integer.toString(inFlight),
        Integer.toString(ratePerSecond),
        Long.toString(settleMillis),
        Long.toString(measureMillis));
  }

  /** Decodes the output of {@link #encode}. */
  public static LoadPlan decode(String word) {
    String[] parts = word.split(":", -1);
    return new LoadPlan(
        Operation.valueOf(parts[0]),
        Integer.parseInt(parts[1]),
        Integer.parseInt(parts[2]),
        Integer.parseInt(parts[3]),
        Long.parseLong(parts[4]),
        Long.parseLong(parts[5]));
  }
}
