package io.vertxraft.impl.host;

import static io.vertxraft.impl.text.Text.format;

/** The number of voters that a hosted group can have. */
public final class ReplicaCounts {
  public static final int MAX = 9;

  private ReplicaCounts() {}

  /**
   * Returns the count.
   *
   * @throws IllegalArgumentException if it is out of range
   */
  public static int require(long count) {
    if (count < 1 || count > MAX) {
      throw new IllegalArgumentException(
          format("the number of replicas is %d; expected 1 to %d", count, MAX));
    }
    return (int) count;
  }
}
