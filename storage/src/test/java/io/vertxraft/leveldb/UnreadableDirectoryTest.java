package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member that cannot look into its directory refuses to start and moves nothing: all its data may
 * be there. A link to itself is what the system cannot look behind, whoever asks.
 */
class UnreadableDirectoryTest {
  @TempDir Path directory;
  private Path home;

  @BeforeEach
  void write() throws Exception {
    home = directory.resolve("home");
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(home));
    TestLog.await(TestLog.open(storage).write(TestLog.append(1, 50, 1, 10)));
    TestLog.await(storage.close());
    Files.createDirectories(home.resolve("snapshots/g1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"db", "db/CURRENT", "db/journal", "watermark", "identity.json", "snapshots"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
  void aMemberThatCannotLookRefusesToStartAndMovesNothing(String name) throws Exception {
    Path hidden = home.resolve(name);
    Path real = Files.move(hidden, directory.resolve("real"));
    Files.createSymbolicLink(hidden, hidden);
    List<String> before = names();

    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(home));
    StorageException refusal =
        catchThrowableOfType(StorageException.class, () -> TestLog.open(storage));
    TestLog.await(storage.close());
    assertThat(refusal.kind()).as(refusal.getMessage()).isEqualTo(Kind.IO_ERROR);
    assertThat(refusal).hasMessageContaining(hidden.toString()).hasMessageContaining("start");
    assertThat(names()).isEqualTo(before);

    Files.delete(hidden);
    Files.move(real, hidden);
    LevelDbStorage again = LevelDbStorage.create(TestLog.options(home));
    RecoveredLog found = TestLog.open(again).recovered();
    assertThat(found.lastIndex()).isEqualTo(50);
    assertThat(found.health().damaged()).isFalse();
    TestLog.await(again.close());
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(home)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
  void inspectionReportsItAsUnreadableInsteadOfCorrupt() throws Exception {
    Path hidden = home.resolve("db");
    Files.move(hidden, directory.resolve("real"));
    Files.createSymbolicLink(hidden, hidden);
    StorageException refusal =
        catchThrowableOfType(StorageException.class, () -> StorageInspector.open(home));
    assertThat(refusal.kind()).isEqualTo(Kind.IO_ERROR);
  }
}
