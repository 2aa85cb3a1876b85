package io.vertxraft.testkit.impl.oracle;

import static io.vertxraft.impl.text.Text.format;

/**
 * An invariant was violated in a simulation. The message gives its id and name, the virtual time,
 * and the seed that reproduces the run.
 */
public final class Violation extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final String oracleId;
  private final long seed;
  private final long timeNanos;

  /**
   * Creates the violation.
   *
   * @param oracleId short id of the rule, such as {@code I1}
   * @param detail what was seen
   * @param seed seed of the run
   * @param timeNanos virtual time of the step
   * @param cause what was thrown, or null
   */
  public Violation(String oracleId, String detail, long seed, long timeNanos, Throwable cause) {
    super(
        format(
            "%s: %s [seed 0x%s, virtual time %d.%09d s]",
            InvariantNames.label(oracleId),
            detail,
            Long.toHexString(seed),
            timeNanos / 1_000_000_000L,
            timeNanos % 1_000_000_000L),
        cause);
    this.oracleId = oracleId;
    this.seed = seed;
    this.timeNanos = timeNanos;
  }

  /** Returns the short id of the violated invariant. */
  public String oracleId() {
    return oracleId;
  }

  /** Returns the seed of the run. */
  public long seed() {
    return seed;
  }

  /** Returns the virtual time of the violation, in nanoseconds since the start. */
  public long timeNanos() {
    return timeNanos;
  }
}
