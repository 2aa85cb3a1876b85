package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.DiskFiles;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.recovery.BadSectors;
import io.vertxraft.protocol.HardState;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.RecoveredLog.Health;
import io.vertxraft.spi.StorageWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A sector that the disk cannot read any more is damage that the group heals, wherever it is; what
 * the system merely refuses is none.
 */
class BadSectorsTest {
  private static final int COUNT = 4_000;
  private static final HardState PROMISE = new HardState(2, "n2");

  @TempDir static Path shared;
  private static Path healthy;

  @TempDir Path scratch;

  @BeforeAll
  static void writeTablesLogsAndLongRuns() throws Exception {
    healthy = shared.resolve("healthy");
    LevelDbStorage storage = LevelDbStorage.create(options(healthy));
    GroupStorage group = TestLog.open(storage);
    for (int from = 1; from <= COUNT; from += 20) {
      // Every fifth write is long: its entries stay in the journal.
      TestLog.await(group.write(TestLog.append(from, from + 19, 1, from % 100 == 1 ? 200 : 20)));
      assertThat(TestLog.await(group.read(from, from + 19, 1))).isNotEmpty();
    }
    TestLog.await(group.write(new StorageWrite(PROMISE, 0, List.of())));
    TestLog.await(storage.close());
    assertThat(Damages.files(healthy, "sst")).isNotEmpty();
  }

  private static LevelDbOptions options(Path directory) {
    return TestLog.options(directory).setWriteBufferBytes(64 * 1024).settleBytes(1);
  }

  @ParameterizedTest(name = "{0}, {1} to {2}")
  @CsvSource({
    "segment-\\d+, 0, 4096",
    "segment-\\d+, 20480, 24576",
    "\\d+\\.sst, 4096, 8192",
    "\\d+\\.log, 0, 4096",
    "MANIFEST-\\d+, 0, 4096",
    "CURRENT, 0, 4096",
    "watermark, 0, 4096",
    "segment-\\d+, 0, 9000000"
  })
  void aSectorThatCannotBeReadIsCorruptionThatTheGroupRepairs(String name, long from, long to)
      throws Exception {
    Path directory = Damages.copy(healthy, scratch.resolve("copy"));
    FileCalls disk = new FailingReads(name, from, to, FailingReads.BAD_SECTOR);
    new BadSectors(disk).replace(directory);

    LevelDbStorage storage = LevelDbStorage.create(options(directory));
    GroupStorage group = TestLog.open(storage);
    RecoveredLog found = group.recovered();
    assertThat(found.hardState()).isEqualTo(PROMISE);
    if (found.health().state() != Health.State.DAMAGED) {
      assertThat(found.lastIndex()).as("nothing is lost in silence").isEqualTo(COUNT);
    }
    long next = found.lastIndex() + 1;
    TestLog.await(group.write(TestLog.append(next, next + 9, 2, 40)));
    TestLog.await(storage.close());
    assertThat(new BadSectors(new DiskFiles()).find(directory)).isEmpty();
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .as("the file as it was")
          .anyMatch(file -> file.matches("aside-\\d+-" + name));
    }
  }

  @Test
  void onlyWhatTheDiskCannotReadIsLost() throws Exception {
    Path directory = Files.createDirectory(scratch.resolve("few"));
    byte[] content = new byte[3 * 1024 * 1024 + 100];
    for (int i = 0; i < content.length; i++) {
      content[i] = (byte) (i * 7);
    }
    Path watermark = Files.write(directory.resolve("watermark"), content);
    long bad = 1024 * 1024 + 8_192;
    new BadSectors(new FailingReads("watermark", bad, bad + 4_096, FailingReads.BAD_SECTOR))
        .replace(directory);
    byte[] after = Files.readAllBytes(watermark);
    assertThat(after).hasSameSizeAs(content);
    List<Integer> differing = new ArrayList<>();
    for (int i = 0; i < content.length; i++) {
      if (after[i] != content[i]) {
        differing.add(i);
      }
    }
    assertThat(differing).isNotEmpty().allMatch(i -> i >= bad && i < bad + 4_096);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Permission denied", "Too many open files", "Cannot allocate memory"})
  void anOperatingSystemRefusalIsNotCorruptionAndChangesNothing(String reason) throws Exception {
    Path directory = Damages.copy(healthy, scratch.resolve("copy"));
    List<String> before = listing(directory);
    FileCalls disk = new FailingReads(".*\\.sst", 0, Long.MAX_VALUE, reason);
    assertThatThrownBy(() -> new BadSectors(disk).replace(directory))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(reason);
    assertThat(listing(directory)).isEqualTo(before);
  }

  private static List<String> listing(Path directory) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path path : all.filter(Files::isRegularFile).sorted().toList()) {
        lines.add(path + " " + Files.size(path) + " " + Files.getLastModifiedTime(path));
      }
    }
    return lines;
  }

  @Test
  void aCorruptIdentityIsRestoredFromItsCopy() throws Exception {
    Path directory = Damages.copy(healthy, scratch.resolve("copy"));
    Path identity = directory.resolve("identity.json");
    String whole = Files.readString(identity);
    for (String damaged : List.of("", whole.substring(0, 40), "\u0000\u0000")) {
      Files.writeString(identity, damaged);
      DataDirectory.open(directory, "c", "n1").close();
      assertThat(identity).hasContent(whole);
    }
  }
}
