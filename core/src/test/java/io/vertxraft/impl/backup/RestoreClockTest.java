package io.vertxraft.impl.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.spi.SnapshotManifest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which clocks fit a backup. */
class RestoreClockTest {
  private static final long SAVED_MS = Instant.parse("2026-06-01T12:00:00Z").toEpochMilli();
  private static final Set<String> VOTERS = Set.of("n1");
  private static final SnapshotManifest BACKUP =
      new SnapshotManifest(
          "c", "g", 42, 3, 3, Configuration.of(VOTERS), Buffer.buffer(), SAVED_MS, List.of());

  private static RestoreClock after(Duration age, SnapshotManifest... groups) {
    RestoreClock clock = new RestoreClock(SAVED_MS + age.toMillis(), 0);
    List.of(groups).forEach(clock::add);
    return clock;
  }

  private static SnapshotManifest restoredAfter(Duration age) {
    return BACKUP.restoredAs("new", "restored", VOTERS, SAVED_MS + age.toMillis());
  }

  @Test
  void aCorrectClockIsAcceptedDespiteSomeSkew() {
    RestoreClock clock = after(Duration.ofDays(366), BACKUP);
    assertThat(clock.warning()).isNull();
    assertThat(clock.firstTerm()).isEqualTo(restoredAfter(Duration.ofDays(366)).term());
    assertThat(after(Duration.ofMinutes(-5), BACKUP).warning()).isNull();
    assertThat(after(Duration.ZERO, restoredAfter(Duration.ZERO)).warning()).isNull();
  }

  @Test
  void aClockBeforeTheBackupIsWrong() {
    RestoreClock clock = after(Duration.ofMinutes(-6), BACKUP);
    assertThat(clock.error())
        .contains("shows 2026-06-01T11:54:00Z", "6 min before", "2026-06-01T12:00:00Z")
        .isEqualTo(clock.warning());
  }

  @Test
  void aClockThatIsFortyYearsAheadIsWrong() {
    assertThat(after(Duration.ofDays(40 * 365), BACKUP).error()).contains("shows 2066-");
  }

  @Test
  void anOldBackupIsNoError() {
    RestoreClock clock = after(Duration.ofDays(20 * 365), BACKUP);
    assertThat(clock.error()).isNull();
    assertThat(clock.warning()).contains("7300 d old");
  }

  @Test
  void aGroupWhoseTermIsBeyondTheClockIsNamed() {
    SnapshotManifest ahead = restoredAfter(Duration.ofDays(40 * 365));
    RestoreClock clock = after(Duration.ofHours(1), BACKUP, ahead, BACKUP);
    assertThat(clock.error()).isNull();
    assertThat(clock.warning()).contains("group 'restored' has term " + ahead.term());
    assertThat(clock.firstTerm()).isGreaterThan(ahead.term());
  }
}
