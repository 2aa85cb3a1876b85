package io.vertxraft.impl.quorum;

import java.util.Collection;

/**
 * A count of the available voters of one set.
 *
 * @param up the number of available voters
 * @param voters the size of the set
 */
public record Tally(int up, int voters) {
  static Tally of(Collection<String> voters, Collection<String> up) {
    return new Tally((int) voters.stream().filter(up::contains).count(), voters.size());
  }

  /** Returns the size of a majority. */
  public int required() {
    return majorityOf(voters);
  }

  /** Returns the size of a majority of so many voters. */
  public static int majorityOf(int voters) {
    return voters / 2 + 1;
  }

  /** Returns how many more voters may fail; negative without a majority. */
  public int spare() {
    return up - required();
  }

  /** Returns whether a majority is available. */
  public boolean isQuorum() {
    return spare() >= 0;
  }
}
