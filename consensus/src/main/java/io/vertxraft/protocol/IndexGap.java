package io.vertxraft.protocol;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * The log indexes and terms that a group skips when it continues from a backup or a forced
 * recovery. The former group may have gone on beyond the surviving data, and applications use both
 * numbers as versions and fencing tokens.
 *
 * <p>All members must skip the same indexes, so that gap follows from the new group's name and
 * data, and two successors of one group use different ranges. A restore skips more than seven
 * forced recoveries, which may have followed its backup. Indexes stay exact in a double for at
 * least 900 gaps.
 *
 * <p>Members need not start in the same term, so each takes its {@linkplain #restoredTerm first}
 * from its own clock. Terms therefore order the successors of a group, and so do counters that
 * follow {@link #counterFloor}. The clock only ever adds to a gap.
 *
 * <p>The order of successors has these limits:
 *
 * <ul>
 *   <li>A backup cannot know of later gaps. Each forced recovery in a restored group's history that
 *       the backup predates puts that group up to 64 days ahead of a new restore, and each further
 *       restore nine months. Restore a newer backup then.
 *   <li>The revisions of {@code RaftApp} stay exact in JavaScript until 2059, less nine months for
 *       each restore in the group's history.
 * </ul>
 */
public final class IndexGap {
  /** The smallest gap. It equals 35 years of a thousand entries per second. */
  public static final long INDEXES_MIN = 1L << 40;

  private static final int RECOVERY_SPREAD_BITS = 37;
  private static final int RESTORE_SPREAD_BITS = 40;
  private static final long RESTORE_INDEXES_MIN = 8 * INDEXES_MIN;
  private static final int INDEXES_PER_TERM_BITS = 20;

  /** The start of 2025 in milliseconds. Only a clock leads to a term beyond it. */
  private static final long CLOCK_TERMS_AFTER = 1_735_689_600_000L;

  private static final long COUNTS_PER_TERM = 512;

  /** Raises the floor of counters by more than a gap of {@link #INDEXES_MIN} adds to them. */
  private static final long TERMS_PER_GAP = TimeUnit.DAYS.toMillis(32);

  private IndexGap() {}

  /**
   * Returns the number of indexes that a restored group skips.
   *
   * @param successor the name of the new group and a description of the backup's content
   */
  public static long afterRestore(String successor) {
    return RESTORE_INDEXES_MIN + hash(successor, RESTORE_SPREAD_BITS);
  }

  /** Returns the number of indexes that the force-recovered group with this identity skips. */
  public static long afterForcedRecovery(long identity) {
    return INDEXES_MIN + hash(Long.toString(identity), RECOVERY_SPREAD_BITS);
  }

  /** Returns a number below {@code 2^bits}. */
  private static long hash(String successor, int bits) {
    // FNV-1a, followed by a multiplication that spreads the last bytes over the high bits.
    long hash = 0xcbf29ce484222325L;
    for (byte one : successor.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (one & 0xff)) * 0x100000001b3L;
    }
    return ((hash ^ (hash >>> 32)) * 0x9e3779b97f4a7c15L) >>> (64 - bits);
  }

  /** Returns the number of terms that a gap of so many indexes skips; at least a million. */
  public static long terms(long indexes) {
    return indexes >>> INDEXES_PER_TERM_BITS;
  }

  /**
   * Returns the lowest term in which a restored group starts.
   *
   * @param backupIndex the last index of the backup
   * @param nowMs the wall-clock time of the import, in milliseconds since the epoch
   */
  public static long restoredTerm(long backupIndex, long nowMs) {
    return clockTerm(backupIndex + RESTORE_INDEXES_MIN, nowMs);
  }

  /**
   * Returns the lowest term in which a force-recovered group starts.
   *
   * @param survivorIndex the last index of the survivor
   * @param nowMs the wall-clock time of the recovery, in milliseconds since the epoch
   */
  public static long recoveredTerm(long survivorIndex, long nowMs) {
    return clockTerm(survivorIndex + INDEXES_MIN, nowMs);
  }

  /** Runs ahead of the clock by the gaps so far, which all backups of one group have in common. */
  private static long clockTerm(long index, long nowMs) {
    return nowMs + (index / INDEXES_MIN + 1) * TERMS_PER_GAP;
  }

  /**
   * Returns the lowest value that a counter of versions or fencing tokens should have in a term. A
   * state machine that raises its counter to this value before each command continues above every
   * earlier restore of its group, provided that the counter rises by less than 512,000 per second
   * on average. The floor is 0 in a group that has never been restored or force-recovered.
   *
   * @param term the term of the command
   */
  public static long counterFloor(long term) {
    return Math.max(0, term - CLOCK_TERMS_AFTER) * COUNTS_PER_TERM;
  }
}
