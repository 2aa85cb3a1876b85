package io.vertxraft.protocol;

import java.nio.charset.StandardCharsets;

/**
 * The log indexes and terms that a group skips when it continues from a backup or a forced
 * recovery. The former group may have gone on beyond the surviving data, and applications use both
 * numbers as versions and fencing tokens.
 *
 * <p>The size of a gap depends on the new group, so that two successors of one group use different
 * ranges. A restore skips more than seven forced recoveries, which may have followed its backup.
 * Indexes stay exact in a double for at least 255 gaps. The computation is part of the protocol,
 * because the members of a restored group each compute their gap.
 */
public final class IndexGap {
  /** The smallest gap. It equals 35 years of a thousand entries per second. */
  public static final long INDEXES_MIN = 1L << 40;

  private static final int RECOVERY_BITS = 40;
  private static final int RESTORE_BITS = 44;
  private static final int INDEXES_PER_TERM_BITS = 20;

  private IndexGap() {}

  /** Returns the number of indexes that the restored group with the given name skips. */
  public static long afterRestore(String successor) {
    return indexes(successor, RESTORE_BITS);
  }

  /** Returns the number of indexes that the force-recovered group with this identity skips. */
  public static long afterForcedRecovery(long identity) {
    return indexes(Long.toString(identity), RECOVERY_BITS);
  }

  /** Returns a number from {@code 2^bits} to twice that. */
  private static long indexes(String successor, int bits) {
    // FNV-1a, followed by a multiplication that spreads the last bytes over the high bits.
    long hash = 0xcbf29ce484222325L;
    for (byte one : successor.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (one & 0xff)) * 0x100000001b3L;
    }
    return (1L << bits) + (((hash ^ (hash >>> 32)) * 0x9e3779b97f4a7c15L) >>> (64 - bits));
  }

  /** Returns the number of terms that a gap of so many indexes skips; at least a million. */
  public static long terms(long indexes) {
    return indexes >>> INDEXES_PER_TERM_BITS;
  }
}
