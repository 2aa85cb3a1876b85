package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A storage learns a limit from a real failed write: its small volume reports ample space. */
@Tag("root")
class RootQuotaTest {
  private static final int MIB = 1024 * 1024;

  @TempDir Path directory;
  private Path disk;
  private LevelDbStorage storage;

  @BeforeEach
  void mountASmallDisk() throws Exception {
    Shell.assumeRoot("mount", "umount");
    Path mounted = Files.createDirectory(directory.resolve("disk"));
    Shell.assumeWorks("mount", "-t", "tmpfs", "-o", "size=192m", "tmpfs", mounted.toString());
    disk = mounted;
  }

  @AfterEach
  void unmount() throws Exception {
    if (disk != null) {
      TestLog.await(storage.close());
      Shell.run("umount", disk.toString());
    }
  }

  private GroupStorage start() throws Exception {
    LevelDbOptions options = TestLog.options(disk.resolve("data")).setEngine(StorageEngine.JAVA);
    storage = LevelDbStorage.create(options, home -> 20_000L * MIB);
    return TestLog.open(storage);
  }

  @Test
  void aStorageThatHasFilledItsQuotaStartsAgainAndResumesOnceThatIsRaised() throws Exception {
    GroupStorage filling = start();
    long acknowledged = 0;
    while (!filling.room().low()) {
      Future<Void> written =
          filling.write(TestLog.append(acknowledged + 1, acknowledged + 1, 1, MIB));
      Await.until("the write", () -> written.isComplete() || filling.room().low());
      acknowledged += written.succeeded() ? 1 : 0;
    }
    TestLog.await(storage.close());

    GroupStorage group = start();

    assertThat(group.recovered().lastIndex()).isGreaterThanOrEqualTo(acknowledged);
    assertThat(group.room().totalBytes()).isBetween(160L * MIB, 200L * MIB);
    assertThat(group.room().reason()).contains("at which a write has failed");
    assertThat(Files.getFileStore(disk).getUsableSpace()).isGreaterThan(32L * MIB);

    Shell.run("mount", "-o", "remount,size=400m", disk.toString());

    Await.until("the end of the limit", () -> !group.room().low());
  }
}
