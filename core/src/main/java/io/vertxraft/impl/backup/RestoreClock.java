package io.vertxraft.impl.backup;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.text.Words;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.spi.SnapshotManifest;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Compares the clock of a machine that restores with the backup. The first term of the new group
 * follows that clock; see {@link IndexGap}.
 */
public final class RestoreClock {
  /** The machine that took the backup may be this far ahead. */
  private static final long SKEW_MS_MAX = TimeUnit.MINUTES.toMillis(5);

  private static final long USUAL_AGE_MS_MAX = TimeUnit.DAYS.toMillis(366);

  /** The start of 2060, by which the revisions of every restored {@code RaftApp} exceed 2^53. */
  private static final long HORIZON_MS = Instant.parse("2060-01-01T00:00:00Z").toEpochMilli();

  private static final String TOO_HIGH =
      "A clock that is ahead raises the terms of the new group and of its backups permanently";

  private final long nowMs;
  private long savedAtMs;
  private long firstTerm;

  /** The first snapshot whose own term is too high for the clock to take effect, or null. */
  private SnapshotManifest aheadOfClock;

  /**
   * Begins a comparison. Times are in milliseconds since the epoch.
   *
   * @param savedAtMs when the data was saved; 0 if that is unknown
   */
  public RestoreClock(long nowMs, long savedAtMs) {
    this.nowMs = nowMs;
    this.savedAtMs = savedAtMs;
  }

  /** Compares the system clock with the backup of one group. */
  public static RestoreClock of(SnapshotManifest backup) {
    RestoreClock clock = new RestoreClock(System.currentTimeMillis(), 0);
    clock.add(backup);
    return clock;
  }

  /** Includes the snapshot of a group in the comparison. */
  public void add(SnapshotManifest backup) {
    savedAtMs = Math.max(savedAtMs, backup.savedAtMs());
    long term = restoredTerm(backup, nowMs);
    firstTerm = Math.max(firstTerm, term);
    if (aheadOfClock == null && term == restoredTerm(backup, nowMs + 1)) {
      aheadOfClock = backup;
    }
  }

  private static long restoredTerm(SnapshotManifest backup, long atMs) {
    return backup.restoredAs(backup.clusterId(), backup.groupId(), Set.of("any"), atMs).term();
  }

  /** Returns the age of the newest snapshot, which is negative if the clock is behind it. */
  public long ageMs() {
    return nowMs - savedAtMs;
  }

  /** Returns the highest first term of the groups. An import takes its own a little later. */
  public long firstTerm() {
    return firstTerm;
  }

  /** Returns the evidence that a clock is wrong, or null. The age of a backup is no evidence. */
  public String error() {
    if (ageMs() < -SKEW_MS_MAX) {
      return format(
          "this machine's clock shows %s, which is %s before the data was saved at %s. A clock"
              + " that is behind can repeat the terms and fencing tokens of an earlier restore:"
              + " correct it, unless the clock that saved the data was ahead",
          moment(nowMs), Words.duration(-ageMs()), moment(savedAtMs));
    }
    return nowMs < HORIZON_MS
        ? null
        : format("this machine's clock shows %s. %s: correct it", moment(nowMs), TOO_HIGH);
  }

  /** Returns the {@link #error}, or else a risk that a correct clock can have too, or null. */
  public String warning() {
    String error = error();
    if (error != null) {
      return error;
    }
    if (aheadOfClock != null) {
      return format(
          "the backup of group '%s' has term %d, which is beyond this machine's clock (%s), so"
              + " this restore may not continue above an earlier one. Check the clock; if it is"
              + " correct, an earlier restore or recovery used one that was ahead",
          aheadOfClock.groupId(), aheadOfClock.term(), moment(nowMs));
    }
    return ageMs() <= USUAL_AGE_MS_MAX
        ? null
        : format(
            "the backup is %s old by this machine's clock, which shows %s. %s: check it",
            Words.duration(ageMs()), moment(nowMs), TOO_HIGH);
  }

  private static Instant moment(long ms) {
    return Instant.ofEpochSecond(ms / 1_000);
  }
}
