package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.protocol.HardState;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageWrite;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A start removes every corrupt table, because a compaction that reads it ends all writes. */
@Tag("integration")
class CorruptTableTest {
  private static final int PAYLOAD = 100;
  private static final int BATCH = 40;
  private static final int COUNT = 3_400;

  /** An offset in the oldest table, among entries far below {@link #FIRST}. */
  private static final int FLIPPED = 50_000;

  private static final int FIRST = 3_001;

  @TempDir Path directory;
  private StorageEngine engine;
  private LevelDbStorage storage;
  private GroupStorage group;

  private void open(Path home, int writeBufferBytes) throws Exception {
    storage =
        LevelDbStorage.create(
            TestLog.options(home)
                .setEngine(engine)
                .setWriteBufferBytes(writeBufferBytes)
                .settleBytes(1)
                .longRunBytes(Integer.MAX_VALUE));
    group = TestLog.open(storage);
  }

  private void open(Path home) throws Exception {
    open(home, 16 * 1024 * 1024);
  }

  /** Writes a first table with {@link #COUNT} entries. */
  private Path filled() throws Exception {
    Path home = directory.resolve("home");
    open(home);
    for (int from = 1; from <= COUNT; from += BATCH) {
      await(group.write(TestLog.append(from, from + BATCH - 1, 1, PAYLOAD)));
    }
    await(storage.close());
    open(home);
    return home;
  }

  private void vote(long term) throws Exception {
    await(group.write(new StorageWrite(new HardState(term, "n2"), 0, List.of())));
    await(group.close());
    group = TestLog.open(storage);
  }

  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "JAVA"})
  void corruptionAmongCompactedEntriesIsRemovedWithoutLoss(StorageEngine chosen) throws Exception {
    engine = chosen;
    Path home = filled();
    await(group.truncatePrefix(FIRST));
    await(storage.close());
    Damages.flip(Damages.table(home), FLIPPED);

    // Each start adds a table, and the fourth causes a compaction.
    for (int life = 1; life <= 6; life++) {
      open(home);
      assertThat(group.recovered().health().damaged()).isFalse();
      assertThat(await(group.read(FIRST, COUNT, Integer.MAX_VALUE)))
          .isEqualTo(TestLog.entries(FIRST, COUNT, 1, PAYLOAD));
      vote(life);
      await(storage.close());
    }
    assertThat(home.resolve("db.damaged")).exists();
  }

  @Test
  void aRebuildReadsNoBlockBeforeTheLog() throws Exception {
    engine = StorageEngine.JAVA;
    Path home = filled();
    await(group.truncatePrefix(COUNT + 1));
    await(storage.close());
    open(home);
    await(group.write(TestLog.append(COUNT + 1, COUNT + BATCH, 1, PAYLOAD)));
    await(storage.close());
    Path table = Damages.table(home);
    ByteBuffer last = TestLog.entries(COUNT, COUNT, 1, PAYLOAD).get(0).payload();
    String content = Files.readString(table, ISO_8859_1);
    Damages.flip(table, content.lastIndexOf(ISO_8859_1.decode(last).toString()));

    open(home);
    assertThat(await(group.read(COUNT + 1, COUNT + BATCH, Integer.MAX_VALUE))).hasSize(BATCH);
    await(storage.close());
  }

  @Test
  void corruptionThatAppearsWhileRunningAsksForARestart() throws Exception {
    engine = StorageEngine.JAVA;
    Damages.flip(Damages.table(filled()), FLIPPED);

    assertThatThrownBy(() -> await(group.read(1, COUNT, Integer.MAX_VALUE)))
        .hasMessageContaining("restart the process")
        .hasMessageNotContaining("empty directory");
    await(storage.close());
  }

  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "JAVA"})
  void aCompactionThatFailsBeforeTheReplayLosesNoChangeOfTheJournal(StorageEngine chosen)
      throws Exception {
    engine = chosen;
    Path home = filled();
    await(group.truncatePrefix(FIRST));
    for (int life = 1; life <= 2; life++) {
      vote(life);
      await(storage.close());
      open(home);
    }
    vote(3);
    // The compaction at the next start has time to fail while these entries are decoded.
    int large = 10_000;
    await(group.write(TestLog.append(COUNT + 1, COUNT + 600, 3, large)));
    vote(4);
    await(group.write(TestLog.append(COUNT + 601, COUNT + 1_200, 4, large)));
    await(group.close());
    Path cut = Damages.copy(home, directory.resolve("cut"));
    await(storage.close());
    Damages.truncate(Damages.log(cut), 4_096);
    Damages.flip(Damages.table(cut), FLIPPED);

    try (StorageInspector inspector = StorageInspector.open(cut, engine)) {
      assertThat(inspector.groups().get(0).lastIndex()).isEqualTo(COUNT + 1_200);
    }
    for (int life = 0; life < 2; life++) {
      open(cut);
      assertThat(group.recovered().health().damaged()).isFalse();
      assertThat(group.recovered().hardState().term()).isEqualTo(4);
      assertThat(group.recovered().lastIndex()).isEqualTo(COUNT + 1_200);
      vote(4);
      await(storage.close());
    }
    assertThat(cut.resolve("db.damaged")).exists();
  }
}
