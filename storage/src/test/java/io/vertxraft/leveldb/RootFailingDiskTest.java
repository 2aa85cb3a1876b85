package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.spi.GroupStorage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks whose syncs fail, and disks that cannot read what they hold. */
@Tag("root")
class RootFailingDiskTest {
  @TempDir Path directory;

  /** A sector of the journal that cannot be read costs what it held, and no start. */
  @Test
  void aBadSectorOfTheJournalIsCorruptionThatTheGroupRepairs() throws Exception {
    Shell.assumeRoot("gcc");
    Path library = FaultyDisk.library(directory);
    Path data = directory.resolve("data");
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(data));
    GroupStorage group = TestLog.open(storage);
    for (int from = 1; from <= 2_000; from += 100) {
      TestLog.await(group.write(TestLog.append(from, from + 99, 1, 200)));
    }
    TestLog.await(storage.close());
    Path segment = data.resolve("db/journal/segment-1");

    Process start =
        TestLog.jvm(OpenedLog.class, List.of())
            .environment(
                Map.of(
                    "LD_PRELOAD",
                    library.toString(),
                    "BAD_INODE",
                    Files.getAttribute(segment, "unix:ino").toString()))
            .arguments(data.toString())
            .startUnmanaged();
    String found = new String(start.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(found).as("health, last entry, and the one written behind it").startsWith("DAMAGED");
    assertThat(start.waitFor()).isZero();
    try (Stream<Path> files = Files.list(data)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .anyMatch(name -> name.matches("aside-\\d+-segment-1"));
    }
  }

  /** After a failed sync nothing is acknowledged any more, and nothing acknowledged is lost. */
  @Test
  void aFailedSyncFencesTheStorage() throws Exception {
    Shell.assumeRoot("gcc");
    Path library = FaultyDisk.library(directory);
    String call = "fdatasync";
    Path data = directory.resolve("data-" + call);
    Path fault = directory.resolve("fault-" + call);
    Process writer =
        TestLog.jvm(KilledWriter.class, List.of())
            .environment(
                Map.of("LD_PRELOAD", library.toString(), "FAULT_" + call, fault.toString()))
            .arguments(data.toString(), "1")
            .startUnmanaged();
    AcknowledgedWrites writes = new AcknowledgedWrites();
    writes.follow(writer, 30, process -> Files.createFile(fault));
    assertThat(writes.failures())
        .isNotEmpty()
        .allSatisfy(failure -> assertThat(failure).contains("Check the disk"));
    assertThat(writes.seenAfterFailure()).as("acknowledged after a failed sync").isZero();
    writes.check(data, call);
  }
}
