package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.leveldb.impl.directory.DiskQuota;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.FreeSpace;
import io.vertxraft.leveldb.impl.directory.SnapshotSizes;
import io.vertxraft.spi.DiskBudget;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.Room;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The budget under a quota that the file system does not report, in virtual time. */
class QuotaTest {
  private static final long MIB = 1024 * 1024;
  private static final IOException EXCEEDED = new IOException("Disk quota exceeded");

  @TempDir Path directory;
  private Path reserve;
  private LevelDbOptions options;
  private long reportedBytes = 20_000 * MIB;
  private long nanos;
  private DiskQuota quota;
  private DiskSpaceGuard guard;

  @BeforeEach
  void configure() {
    reserve = directory.resolve("disk-reserve");
    options =
        TestLog.options(directory).setWriteBufferBytes((int) MIB).setFreeSpaceBytesMin(128 * MIB);
  }

  /** Starts as a new process does, without closing the previous one. */
  private void start() throws IOException {
    FreeSpace free = home -> reportedBytes;
    quota = new DiskQuota(directory, options.settings(), free, () -> nanos);
    guard = new DiskSpaceGuard(directory, options.settings(), free, quota, new SnapshotSizes());
    quota.open();
  }

  private void occupy(long mib) throws IOException {
    try (RandomAccessFile log = new RandomAccessFile(directory.resolve("log").toFile(), "rw")) {
      log.setLength(mib * MIB);
    }
  }

  /** Lets time pass, and does what an idle writer does. */
  private Room after(Duration time) throws IOException {
    nanos += time.toNanos();
    do {
      Room unused = guard.look();
    } while (guard.maintainQuota());
    return guard.look();
  }

  private Room soon() throws IOException {
    return after(Duration.ofSeconds(3));
  }

  private void failAt(long mib) throws IOException {
    start();
    occupy(mib);
    quota.writeFailed(EXCEEDED);
  }

  @Test
  void aStatedQuotaDrivesTheBudgetAndStopsAppendsButNoVotes() throws IOException {
    options.setQuotaBytes(300 * MIB);
    start();
    occupy(100);
    assertThat(soon())
        .isEqualTo(
            new Room(
                false,
                200 * MIB,
                "",
                300 * MIB,
                128 * MIB,
                DiskBudget.of(200 * MIB, 128 * MIB, 0, 0)));
    assertThat(reserve).doesNotExist();

    occupy(310);
    assertThat(soon().reason()).contains("314572800 bytes (quotaBytes)", "enlarge the quota");
    assertThat(guard.refusal(100)).isNull();

    occupy(100);
    assertThat(soon().low()).isFalse();
  }

  @Test
  void aFileSystemWithLessSpaceThanTheQuotaStillCounts() throws IOException {
    options.setQuotaBytes(1_000 * MIB);
    reportedBytes = 100 * MIB;
    start();

    assertThat(soon().reason()).contains("104857600 bytes free on disk");
  }

  @Test
  void aQuotaBelowTheUsualThresholdAllowsEntriesInItsFirstHalf() throws IOException {
    options.setFreeSpaceBytesMin(512 * MIB).setQuotaBytes(200 * MIB);
    start();
    occupy(99);
    assertThat(soon().low()).isFalse();
    occupy(101);
    assertThat(soon().low()).isTrue();
  }

  @Test
  void aFailedWriteFreesTheReserveAndLimitsTheBudgetAlsoAfterARestart() throws IOException {
    start();
    occupy(63);
    assertThat(soon().low()).isFalse();
    assertThat(reserve).doesNotExist();
    occupy(236);
    assertThat(soon().usableBytes()).isEqualTo(reportedBytes);
    assertThat(reserve).hasSize(64 * MIB);

    quota.writeFailed(EXCEEDED);

    assertThat(reserve).doesNotExist();
    assertThat(guard.look().usableBytes()).isEqualTo(64 * MIB);
    assertThat(guard.look().budget().headroomBytes()).isNegative();
    assertThat(guard.look().reason()).contains("314572800 bytes at which a write has failed");
    start();
    assertThat(guard.look().totalBytes()).isEqualTo(300 * MIB);
  }

  @Test
  void aStartFreesTheReserveOfAKilledProcess() throws IOException {
    Files.write(reserve, new byte[1]);

    start();

    assertThat(reserve).doesNotExist();
  }

  @Test
  void theReserveYieldsToAShortageThatTheFileSystemReports() throws IOException {
    start();
    occupy(100);
    assertThat(soon().low()).isFalse();
    assertThat(reserve).exists();

    reportedBytes = 255 * MIB;

    assertThat(soon().low()).isFalse();
    assertThat(reserve).doesNotExist();
  }

  @Test
  void neitherAReportedShortageNorAnotherErrorShowsAQuota() throws IOException {
    start();
    quota.writeFailed(new IOException("Input/output error"));
    reportedBytes = MIB;
    quota.writeFailed(new IOException("No space left on device"));

    assertThat(quota.limitBytes()).isEqualTo(DiskQuota.NONE);
  }

  @Test
  void aLearnedLimitThatStopsTheAppendsEndsOnceTheQuotaIsRaised() throws IOException {
    failAt(300);
    assertThat(guard.look().low()).isTrue();

    assertThat(soon().low()).isFalse();

    start();
    assertThat(quota.limitBytes()).isEqualTo(DiskQuota.NONE);
  }

  @Test
  void soDoesOneThatRefusesASnapshot() throws IOException {
    failAt(300);
    occupy(150);
    assertThat(soon().low()).isFalse();
    assertThat(soon().totalBytes()).isEqualTo(300 * MIB);

    quota.snapshotRefused();

    assertThat(soon().usableBytes()).isEqualTo(reportedBytes);
  }

  @Test
  void aLearnedLimitIsNotTestedWhileACompactionProceeds() throws IOException {
    failAt(300);

    for (long mib = 290; mib > 200; mib -= 10) {
      occupy(mib);
      assertThat(soon().low()).isTrue();
    }
  }

  @Test
  void aLearnedLimitThatStopsNothingEndsAfterADay() throws IOException {
    failAt(300);
    occupy(10);

    assertThat(after(Duration.ofHours(23)).usableBytes()).isEqualTo(290 * MIB);
    assertThat(after(Duration.ofHours(2)).usableBytes()).isEqualTo(reportedBytes);
  }

  @Test
  void aStatedQuotaReplacesALearnedLimit() throws IOException {
    failAt(300);
    options.setQuotaBytes(1_000 * MIB);

    start();

    assertThat(soon().totalBytes()).isEqualTo(1_000 * MIB);
  }

  @Test
  void aDirectoryAboveItsQuotaOpensAndReportsLowSpace() throws Exception {
    occupy(200);
    LevelDbStorage storage = LevelDbStorage.create(options.setQuotaBytes(128 * MIB));
    try {
      GroupStorage group = TestLog.open(storage);
      assertThat(group.room().reason()).contains("quotaBytes");

      assertThatThrownBy(() -> LevelDbStorage.create(options.setQuotaBytes(300)))
          .hasMessageContaining("quotaBytes is 300: use at least 134217728");
    } finally {
      TestLog.await(storage.close());
    }
  }
}
