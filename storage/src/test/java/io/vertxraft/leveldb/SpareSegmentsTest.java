package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.log.Journal;
import io.vertxraft.leveldb.impl.log.JournalSegment;
import io.vertxraft.leveldb.impl.log.SegmentFiles;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.tools.harness.Await;
import java.io.File;
import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A busy journal overwrites the segments that a compaction has released, if space is ample. */
@Tag("integration")
class SpareSegmentsTest {
  private static final int SEGMENT_BYTES = 256 * 1024;
  private static final int PAYLOAD = 1024;

  /** The entries of a large write, of which a segment holds one. */
  private static final int BATCH = 200;

  private static final int SPARES = 16;

  @TempDir Path directory;
  private final AtomicLong free = new AtomicLong(Long.MAX_VALUE);
  private LevelDbStorage storage;
  private GroupStorage group;
  private long first;
  private long last;

  private static LevelDbOptions options(Path home) {
    return TestLog.options(home).journalSegmentBytes(SEGMENT_BYTES);
  }

  @BeforeEach
  void fillAndCompact() throws Exception {
    storage = LevelDbStorage.create(options(directory.resolve("home")), home -> free.get());
    group = TestLog.open(storage);
    write(SPARES + JournalSegment.RECENT);
    first = last;
    await(group.truncatePrefix(first));
    Await.until(() -> files("spare-") == SPARES);
  }

  @AfterEach
  void close() throws Exception {
    await(storage.close());
  }

  private void write(int segments) throws Exception {
    for (int i = 0; i < segments; i++) {
      await(group.write(TestLog.append(last + 1, last + BATCH, 1, PAYLOAD)));
      last += BATCH;
    }
  }

  private long files(String prefix) {
    String[] names = Journal.in(storage.home().resolve("db")).toFile().list();
    return Stream.of(names).filter(name -> name.startsWith(prefix)).count();
  }

  @Test
  void largeWritesCreateNoFileWhileThereAreSpares() throws Exception {
    long before = files("");
    write(SPARES);
    assertThat(files("")).isEqualTo(before);
  }

  @Test
  void theNumberOfSparesIsLimited() throws Exception {
    write(2 * SegmentFiles.SPARES_MAX);
    await(group.truncatePrefix(last));
    Await.until(() -> files("segment-") == JournalSegment.RECENT);
    assertThat(files("spare-")).isBetween(SPARES + 1L, (long) SegmentFiles.SPARES_MAX);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1_000_000_000})
  void sparesAreDeletedBeforeSpaceIsLowAndWhileWritesWait(long freeBytes) throws Exception {
    free.set(freeBytes);
    Future<Void> written = group.write(TestLog.append(last + 1, last + 1, 1, PAYLOAD));
    Await.until(() -> files("spare-") <= SegmentFiles.IDLE_SPARES_MAX);
    free.set(Long.MAX_VALUE);
    await(written);
  }

  /** Windows neither renames nor deletes a file while such a stream is open. */
  @Test
  void aProgramThatReadsAllSegmentsAndSparesFailsNoWrite() throws Exception {
    List<InputStream> readers = new ArrayList<>();
    try {
      for (File file : Journal.in(storage.home().resolve("db")).toFile().listFiles()) {
        if (file.getName().matches("(segment|spare)-.*")) {
          readers.add(new FileInputStream(file));
        }
      }
      write(SPARES);
      await(group.truncatePrefix(last));
      first = last + 1;
      write(SPARES);
    } finally {
      for (InputStream reader : readers) {
        reader.close();
      }
    }

    close();
    storage = LevelDbStorage.create(options(directory.resolve("home")));
    assertThat(await(TestLog.open(storage).read(first, last, Integer.MAX_VALUE)))
        .isEqualTo(TestLog.entries(first, last, 1, PAYLOAD));
  }

  @Test
  void aClosedStorageKeepsFewSpares() throws Exception {
    close();
    assertThat(files("spare-")).isEqualTo(SegmentFiles.IDLE_SPARES_MAX);
  }

  @Test
  void theSparesOfAKilledProcessDoNotKeepItFromStartingOnAFullDisk() throws Exception {
    Path killed = Damages.copy(storage.home(), directory.resolve("killed"));
    close();
    long floor = DiskSpaceGuard.floorBytes(options(killed).settings());
    storage =
        LevelDbStorage.create(
            options(killed), home -> floor + (SPARES / 2 - files("spare-")) * SEGMENT_BYTES);

    assertThat(TestLog.open(storage).recovered().lastIndex()).isEqualTo(last);
  }

  @Test
  void theOldRecordsOfRecycledSegmentsAreNeverReplayed() throws Exception {
    for (int round = 0; round < SPARES / 2; round++) {
      write(1);
      Path cut = Damages.copy(storage.home(), directory.resolve("cut-" + round));
      Path log = Damages.log(cut);
      Damages.truncate(log, Damages.lastBatch(log));
      LevelDbStorage again = LevelDbStorage.create(options(cut));
      try {
        GroupStorage found = TestLog.open(again);
        assertThat(found.recovered().health().damaged()).isFalse();
        assertThat(found.recovered().lastIndex()).isEqualTo(last);
        assertThat(await(found.read(first, last, Integer.MAX_VALUE)))
            .isEqualTo(TestLog.entries(first, last, 1, PAYLOAD));
      } finally {
        await(again.close());
      }
    }
  }
}
