package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.spi.GroupCatalog.Tombstone;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Crashes and corruption around the catalogue. One directory is copied at each stage of its life,
 * and a crash between two stages is the earlier copy with some files of the later one.
 */
class CatalogRecoveryTest {
  private static final String BOTH = "catalog catalog.copy";

  @TempDir static Path stages;
  private static long directoryIncarnation;

  @TempDir Path work;

  @FunctionalInterface
  private interface Action {
    void run(TestHost host) throws Exception;
  }

  @BeforeAll
  static void recordStages() throws Exception {
    stage(
        "plain",
        host -> {
          host.fill("kept");
          directoryIncarnation = host.open("kept").incarnation();
          await(host.catalog().putHostRecord(TestHost.RECORD));
          await(host.catalog().update("kept", TestHost.RECORD));
        });
    stage(
        "migrated",
        host -> {
          host.create("aborted");
          await(host.catalog().discard("aborted"));
        });
    stage("created", host -> host.create("g"));
    stage("filled", host -> host.fill("g"));
    stage("buried", host -> await(host.catalog().bury("g", TestHost.RECORD)));
    stage("deleted", host -> await(host.catalog().delete("g")));
    stage("again", host -> host.create("g"));
  }

  private static void stage(String name, Action action) throws Exception {
    Path home = stages.resolve("home");
    try (TestHost host = TestHost.start(home)) {
      action.run(host);
    }
    Path unused = Damages.copy(home, stages.resolve(name));
  }

  @Test
  void theMarkOfTheHostSurvivesARestart() throws Exception {
    try (TestHost host = TestHost.start(work)) {
      host.create("g");
      host.catalog().events().mark(TestHost.RECORD);
    }
    try (TestHost host = TestHost.start(work)) {
      assertThat(await(host.catalog().events().read())).containsExactly(TestHost.RECORD);
    }
  }

  /** Returns a copy of a stage in which the named files are those of another stage. */
  private Path mix(String stage, String other, String names) throws IOException {
    Path home = Damages.copy(stages.resolve(stage), work.resolve("home"));
    for (String name : names.isEmpty() ? new String[0] : names.split(" ", -1)) {
      Damages.deleteAll(home.resolve(name));
      Path source = stages.resolve(other).resolve(name);
      if (Files.isDirectory(source)) {
        Path unused = Damages.copy(source, home.resolve(name));
      } else if (Files.exists(source)) {
        Files.copy(source, home.resolve(name));
      }
    }
    return home;
  }

  private Path copy(String stage) throws IOException {
    return mix(stage, stage, "");
  }

  private static void assertFails(Kind kind, String text, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(StorageException.class, e -> assertThat(e.kind()).isEqualTo(kind))
        .hasMessageContaining(text);
  }

  private static List<StorageInspector.Problem> problems(Path home) throws IOException {
    try (StorageInspector inspector = StorageInspector.open(home)) {
      return inspector.problems();
    }
  }

  @Test
  void onlyAChangeOfTheSetOfReplicasChangesTheFormat() throws Exception {
    StorageOwner plain = StorageOwner.of(stages.resolve("plain"));
    assertThat(plain.formatVersion()).isEqualTo(5);
    assertThat(plain.groups())
        .containsExactly(new StorageOwner.Group("kept", "000000000000004d", List.of("n1", "n2")));
    StorageOwner buried = StorageOwner.of(stages.resolve("buried"));
    assertThat(buried.formatVersion()).isEqualTo(7);
    assertThat(buried.groups())
        .containsExactly(
            new StorageOwner.Group(
                "kept", "000000000000004d", List.of("n1", "n2"), plain.incarnation()));
    assertThat(stages.resolve("buried/events/history")).isNotEmptyFile();
    assertThat(buried.tombstones()).singleElement().matches(tombstone -> !tombstone.deleted());
    assertThat(stages.resolve("buried/incarnation.json")).content().doesNotContain("kept");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "catalog",
        BOTH,
        BOTH + " identity.json",
        BOTH + " identity.json identity.json.copy"
      })
  void anInterruptedMigrationLosesNothing(String written) throws Exception {
    Path home = mix("plain", "migrated", written);
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.catalog().hostRecord()).isEqualTo(TestHost.RECORD);
      host.assertFilled("kept");
      host.create("g");
    }
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.replicas()).containsExactly("g", "kept");
      assertThat(host.catalog().replicas().get(1).record()).isEqualTo(TestHost.RECORD);
      assertThat(host.catalog().replicas().get(1).incarnation()).isEqualTo(directoryIncarnation);
      host.assertFilled("kept");
    }
  }

  @Test
  void theRemainsOfAMigrationNeverOverrideTheOldFormat() throws Exception {
    Path home = mix("plain", "migrated", BOTH);
    try (TestHost host = TestHost.start(home)) {
      await(host.open("kept").putMetadata("key", 6));
    }
    assertThat(home.resolve("incarnation.json")).content().contains("0000000000000006");
  }

  @ParameterizedTest
  @CsvSource({"db, false", "db watermark, false", "db watermark catalog, true"})
  void anInterruptedCreationIsCompleteOrAbsent(String written, boolean exists) throws Exception {
    Path home = mix("migrated", "created", written);
    try (StorageInspector inspector = StorageInspector.open(home)) {
      assertThat(inspector.groups()).hasSize(exists ? 2 : 1);
    }
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.replicas().contains("g")).isEqualTo(exists);
      host.create("another");
      if (!exists) {
        host.create("g");
      }
    }
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.replicas()).containsExactly("another", "g", "kept");
      host.assertEmpty("another");
      host.assertEmpty("g");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "deleted, ''",
    "deleted, snapshots",
    "deleted, snapshots events db",
    "deleted, snapshots events db catalog",
    "again, snapshots events db watermark"
  })
  void anInterruptedDeletionIsResumed(String later, String written) throws Exception {
    Path home = mix("buried", later, written);
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.replicas()).containsExactly("kept");
      assertFails(Kind.WRONG_OWNER, "was destroyed or moved", () -> host.open("g"));
      await(host.catalog().delete("g"));
      assertThat(home.resolve("snapshots/g")).doesNotExist();
      host.create("g");
    }
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.catalog().tombstones()).extracting(Tombstone::deleted).containsExactly(true);
      host.assertEmpty("g");
      host.assertFilled("kept");
    }
  }

  @Test
  void anInterruptedDiscardIsFinishedByTheNextStart() throws Exception {
    Path home = copy("filled");
    DelegatingFiles failing =
        new DelegatingFiles() {
          @Override
          public void delete(Path path) throws IOException {
            throw new IOException("injected");
          }
        };
    LevelDbStorage storage =
        LevelDbStorage.create(TestLog.options(home), directory -> 1L << 40, failing);
    try (TestHost host = new TestHost(storage, await(storage.catalog("c", "n1", Runnable::run)))) {
      assertFails(Kind.IO_ERROR, "injected", () -> await(host.catalog().discard("g")));
    }
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.replicas()).containsExactly("kept");
      host.assertEmpty("g");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "catalog, missing",
    "catalog, flipped",
    "catalog, torn",
    "catalog, outdated",
    "catalog.copy, missing",
    "catalog.copy, flipped",
    "catalog.copy, torn",
    "catalog.copy, outdated"
  })
  void oneDefectiveCopyIsReportedAndRestored(String name, String defect) throws Exception {
    Path home = mix("buried", defect.equals("outdated") ? "filled" : "buried", name);
    Path file = home.resolve(name);
    switch (defect) {
      case "missing" -> Files.delete(file);
      case "flipped" -> Damages.flip(file, Files.size(file) - 9);
      case "torn" -> Damages.truncate(file, Files.size(file) - 1);
      default -> {}
    }
    assertThat(problems(home)).extracting(StorageInspector.Problem::file).containsExactly(file);
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.replicas()).containsExactly("kept");
      assertThat(host.catalog().tombstones()).hasSize(1);
    }
    assertThat(home.resolve("catalog")).hasSameBinaryContentAs(home.resolve("catalog.copy"));
  }

  @Test
  void withoutACompleteCopyTheDirectoryIsRefused() throws Exception {
    Path home = mix("buried", "filled", "catalog.copy");
    Damages.flip(home.resolve("catalog"), Files.size(home.resolve("catalog")) - 9);
    assertFails(Kind.CORRUPT, "neither 'catalog' nor", () -> TestHost.start(home));
    Files.delete(home.resolve("catalog.copy"));
    assertFails(Kind.CORRUPT, "neither 'catalog' nor", () -> TestHost.start(home));
    Files.delete(home.resolve("catalog"));
    assertFails(Kind.CORRUPT, "neither 'catalog' nor", () -> TestHost.start(home));
  }

  @Test
  void aCatalogueThatLacksAUsedGroupIsRefused() throws Exception {
    Path home = mix("filled", "migrated", BOTH);
    assertFails(Kind.CORRUPT, "it lacks group 'g'", () -> TestHost.start(home));
  }

  @Test
  void aListedReplicaThatLostItsVoteIsRefusedAndCanBeReplaced() throws Exception {
    try (TestHost host = TestHost.start(mix("filled", "migrated", "db watermark"))) {
      assertFails(Kind.CORRUPT, "might vote twice", () -> host.open("g"));
      host.assertFilled("kept");
      host.destroy("g");
      host.create("g");
      host.assertEmpty("g");
    }
  }

  @Test
  void aRebuildKeepsTheVotesAndResurrectsNothing() throws Exception {
    Path home = copy("buried");
    Files.delete(home.resolve("db/CURRENT"));
    try (TestHost host = TestHost.start(home)) {
      assertThat(host.replicas()).containsExactly("kept");
      GroupStorage kept = host.open("kept");
      assertThat(kept.recovered().hardState()).isEqualTo(TestHost.VOTE);
      assertThat(kept.recovered().health().damaged()).isTrue();
      await(host.catalog().delete("g"));
    }
  }

  @Test
  void recordsOfADeletedReplicaNeverPassForThoseOfItsSuccessor() throws Exception {
    try (TestHost host = TestHost.start(mix("again", "filled", "db"))) {
      GroupStorage group = host.open("g");
      assertThat(group.recovered().lastIndex()).isZero();
      assertThat(group.recovered().hardState().term()).isZero();
    }
  }
}
