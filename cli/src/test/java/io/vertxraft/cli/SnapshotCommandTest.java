package io.vertxraft.cli;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.RecoveredLog.Health;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StoredSnapshot;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator looks after snapshots of a member that was stopped, and begins a new group. */
class SnapshotCommandTest {
  private static final long RESTORED_INDEX = 9_233_953_472_034L;
  private static final Buffer STATE = Buffer.buffer("the orders of a year ".repeat(5_000));

  @TempDir Path directory;
  private Path member;
  private Path archive;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeEach
  void publishSnapshotsOfTwoGroups() throws Exception {
    member = directory.resolve("n1");
    archive = directory.resolve("orders.zip");
    LevelDbStorage storage = storage(member);
    publish(storage, "orders", 100, Buffer.buffer("older"));
    publish(storage, "orders", 4_711, STATE);
    publish(storage, "users", 5, Buffer.buffer("users"));
    storage.close().await();
  }

  private static LevelDbStorage storage(Path home) {
    return LevelDbStorage.create(new LevelDbOptions().setDirectory(home.toString()));
  }

  private static void publish(LevelDbStorage storage, String groupId, long index, Buffer state)
      throws Exception {
    GroupStorage group =
        storage.open(new GroupIdentity("shop", groupId, "n1"), Runnable::run).await();
    SnapshotDraft draft =
        group
            .snapshots()
            .save(
                new SnapshotManifest(
                    "shop",
                    groupId,
                    index,
                    7,
                    7,
                    Configuration.of(Set.of("n1", "n2", "n3")),
                    Buffer.buffer("sessions"),
                    1_700_000_000_000L,
                    List.of()))
            .await();
    draft.append("state", SnapshotChunk.of(state)).await();
    draft.append("dir/empty", SnapshotChunk.of(Buffer.buffer())).await();
    draft.publish().await();
    group.close().await();
  }

  private int run(Object... args) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    String[] words = Stream.of(args).map(Object::toString).toArray(String[]::new);
    return RaftCtl.commandLine(words)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(words);
  }

  @Test
  void largeSnapshotsShowTheirProgress() throws Exception {
    assertThat(run("snapshot", "verify", member)).isZero();
    assertThat(err.toString()).isEmpty();
    LevelDbStorage storage = storage(member);
    publish(storage, "orders", 5_000, Buffer.buffer(new byte[20 << 20]));
    storage.close().await();
    String progress = "(?s).*read 1\\d\\S* MiB of 20\\S* MiB of group orders at index 5000.*";

    assertThat(run("snapshot", "verify", member)).isZero();
    assertThat(err.toString()).matches(progress);
    assertThat(run("snapshot", "export", member, archive, "--group", "orders")).isZero();
    assertThat(err.toString()).matches(progress);
    assertThat(importFor("a")).isZero();
    assertThat(err.toString()).matches(progress);
  }

  private int importFor(String nodeId) {
    return run(
        "snapshot",
        "import",
        archive,
        directory.resolve("new-" + nodeId),
        "--cluster-id",
        "shop-restored",
        "--group-id",
        "orders-2",
        "--node-id",
        nodeId,
        "--member",
        "a",
        "--member",
        "b",
        "--member",
        "c");
  }

  @Test
  void theSnapshotOfARestoredMemberIsExportedAndVerified() {
    assertThat(run("snapshot", "export", member, archive, "--group", "orders"))
        .as("%s", err)
        .isZero();
    assertThat(run("backup", "verify", archive)).as("%s", err).isZero();
    assertThat(importFor("a")).as("%s", err).isZero();
    Path again = directory.resolve("again.zip");

    assertThat(run("snapshot", "export", directory.resolve("new-a"), again, "--group", "orders-2"))
        .as("export: %s", err)
        .isZero();
    assertThat(run("backup", "verify", again)).as("%s", err).isZero();
  }

  private void flip(String file) throws IOException {
    Path path = member.resolve("snapshots/orders/snapshot_00000000000000004711").resolve(file);
    byte[] bytes = Files.readAllBytes(path);
    bytes[bytes.length / 2] ^= 1;
    Files.write(path, bytes);
  }

  private List<String> listing(Path of) throws IOException {
    try (Stream<Path> all = Files.walk(of)) {
      List<String> lines = new ArrayList<>();
      for (Path path : all.sorted().toList()) {
        lines.add(path + " " + Files.getLastModifiedTime(path) + " " + Files.size(path));
      }
      return lines;
    }
  }

  @Test
  void listPrintsTheNewestSnapshotFirstAndChangesNothing() throws Exception {
    List<String> before = listing(member);
    assertThat(run("snapshot", "list", member)).isZero();
    assertThat(out.toString().lines())
        .containsExactly(
            format(
                "group orders, index 4711, term 7: %d bytes in 2 files, members [n1, n2, n3], saved"
                    + " 2023-11-14T22:13:20Z",
                STATE.length()),
            "group orders, index 100, term 7: 5 bytes in 2 files, members [n1, n2, n3], saved"
                + " 2023-11-14T22:13:20Z",
            "group users, index 5, term 7: 5 bytes in 2 files, members [n1, n2, n3], saved"
                + " 2023-11-14T22:13:20Z");
    assertThat(run("snapshot", "list", member, "--group", "users", "--json")).isZero();
    JsonObject report = new JsonObject(out.toString());
    assertThat(report.getString("clusterId")).isEqualTo("shop");
    assertThat(report.getJsonArray("snapshots")).hasSize(1);
    JsonObject users = report.getJsonArray("snapshots").getJsonObject(0);
    assertThat(users.getLong("lastIndex")).isEqualTo(5);
    assertThat(users.getJsonArray("files").getJsonObject(0).getString("name")).isEqualTo("state");
    assertThat(listing(member)).isEqualTo(before);
  }

  @Test
  void verifyReadsEveryByteAndNamesFileNatureAndRemedy() throws Exception {
    assertThat(run("snapshot", "verify", member)).isZero();
    assertThat(out.toString().lines()).hasSize(3).allMatch(line -> line.startsWith("good"));

    flip("files/state");
    assertThat(run("snapshot", "list", member)).as("reads manifests only").isZero();
    assertThat(run("snapshot", "verify", member)).isEqualTo(1);
    assertThat(out.toString())
        .contains("CORRUPT  group orders, index 4711")
        .contains("files/state' is corrupt: its content has the SHA-256")
        .contains("recovers from an older snapshot and the log")
        .contains("good     group orders, index 100");
    assertThat(run("snapshot", "verify", member, "--index", 100)).isZero();
    assertThat(run("snapshot", "verify", member, "--json")).isEqualTo(1);
    JsonArray snapshots = new JsonObject(out.toString()).getJsonArray("snapshots");
    assertThat(snapshots.getJsonObject(0).getBoolean("good")).isFalse();
    assertThat(snapshots.getJsonObject(1).getBoolean("good")).isTrue();
  }

  @Test
  void aCorruptManifestIsListedAsSuch() throws Exception {
    flip("manifest");
    assertThat(run("snapshot", "list", member)).isEqualTo(1);
    assertThat(out.toString()).contains("CORRUPT  group orders, index 4711").contains("checksum");
    assertThat(run("snapshot", "verify", member)).isEqualTo(1);
    assertThat(run("snapshot", "list", member, "--json")).isEqualTo(1);
    assertThat(new JsonObject(out.toString()).getBoolean("healthy")).isFalse();
    assertThat(run("snapshot", "export", member, archive, "--group", "orders")).isEqualTo(1);
    assertThat(archive).doesNotExist();
  }

  @Test
  void aNewGroupOfThreeStartsFromTheSnapshotOfOneMember() throws Exception {
    assertThat(run("snapshot", "export", member, archive, "--group", "orders")).isZero();
    assertThat(out.toString()).contains("exported group orders, index 4711");
    for (String nodeId : List.of("a", "b", "c")) {
      assertThat(importFor(nodeId)).as(err.toString()).isZero();
      assertThat(out.toString())
          .contains(
              format("initialized shop-restored/orders-2/%s from", nodeId), "no bootstrap request")
          .contains("index 4711, term 7", "the log continues after index " + RESTORED_INDEX);
      Path home = directory.resolve("new-" + nodeId);
      assertThat(run("snapshot", "verify", home)).isZero();
      assertThat(out.toString()).contains("good     group orders-2, index " + RESTORED_INDEX);
      assertThat(run("storage", "verify", home)).isZero();
      assertThat(out.toString())
          .contains(format("node %s of cluster shop-restored", nodeId))
          .contains(format("vote for nobody, empty log, next entry %d", RESTORED_INDEX + 1));
      assertThat(home.resolve("importing")).doesNotExist();
      requireGood(home, nodeId);
    }
  }

  /** What a member finds there when it starts. */
  private static void requireGood(Path home, String nodeId) throws Exception {
    LevelDbStorage storage = storage(home);
    GroupStorage group =
        storage.open(new GroupIdentity("shop-restored", "orders-2", nodeId), Runnable::run).await();
    long term = group.snapshots().list().get(0).term();
    assertThat(IndexGap.counterFloor(term)).isPositive();
    assertThat(group.recovered())
        .isEqualTo(
            new RecoveredLog(
                new HardState(term, null),
                RESTORED_INDEX + 1,
                RESTORED_INDEX,
                7,
                List.of(),
                Health.OK));
    group.requireVoters(Set.of("a", "b", "c")).await();
    assertThat(
            catchThrowableOfType(
                    StorageException.class, () -> group.requireVoters(Set.of("n1", "n2")).await())
                .kind())
        .isEqualTo(StorageException.Kind.WRONG_OWNER);
    StoredSnapshot snapshot = group.snapshots().open(RESTORED_INDEX).await();
    assertThat(snapshot.manifest().configuration())
        .isEqualTo(Configuration.of(Set.of("a", "b", "c")));
    assertThat(snapshot.manifest().sessions()).isEqualTo(Buffer.buffer("sessions"));
    assertThat(snapshot.read("state", 0, STATE.length(), false).await().data()).isEqualTo(STATE);
    snapshot.close().await();
    storage.close().await();
  }

  @Test
  void exportChoosesOneSnapshotAndOverwritesNothing() throws Exception {
    assertThat(run("snapshot", "export", member, archive)).isEqualTo(2);
    assertThat(err.toString()).contains("--group is missing: use one of [orders, users]");
    assertThat(run("snapshot", "export", member, archive, "--index", 100, "--json")).isZero();
    assertThat(new JsonObject(out.toString()).getLong("lastIndex")).isEqualTo(100);
    byte[] before = Files.readAllBytes(archive);
    assertThat(run("snapshot", "export", member, archive, "--index", 4_711)).isEqualTo(2);
    assertThat(err.toString()).contains("already exists").contains("choose another file name");
    assertThat(Files.readAllBytes(archive)).isEqualTo(before);
    assertThat(run("snapshot", "export", member, archive, "--index", 6)).isEqualTo(2);
    assertThat(err.toString()).contains("there is no such snapshot");
  }

  @Test
  void aCorruptSnapshotIsNotExported() throws Exception {
    flip("files/state");
    assertThat(run("snapshot", "export", member, archive, "--group", "orders")).isEqualTo(1);
    assertThat(out.toString()).contains("files/state' is corrupt");
    assertThat(archive).doesNotExist();
  }

  @Test
  void importWantsAnEmptyDirectoryAnIntactArchiveAndItsMemberAmongTheMembers() throws Exception {
    assertThat(importFor("a")).isEqualTo(2);
    assertThat(err.toString()).contains("is not a file");
    assertThat(run("snapshot", "export", member, archive, "--group", "orders")).isZero();
    assertThat(importFor("d")).isEqualTo(2);
    assertThat(err.toString()).contains("node 'd' is not one of the members [a, b, c]");
    assertThat(importFor("a")).isZero();
    assertThat(importFor("a")).isEqualTo(2);
    assertThat(err.toString()).contains("is not empty").contains("into an empty directory");

    byte[] bytes = Files.readAllBytes(archive);
    bytes[bytes.length / 2] ^= 1;
    Files.write(archive, bytes);
    assertThat(importFor("b")).isEqualTo(1);
    assertThat(out.toString()).contains("CORRUPT").contains("is not a valid snapshot archive");
    assertThat(directory.resolve("new-b")).doesNotExist();
  }

  @Test
  void theSameMemberTwiceIsRefusedAndNoSmallerGroup() {
    assertThat(run("snapshot", "export", member, archive, "--group", "orders")).isZero();

    int code =
        run(
            "snapshot",
            "import",
            archive,
            directory.resolve("new-a"),
            "--cluster-id",
            "c",
            "--group-id",
            "g",
            "--node-id",
            "a",
            "--member",
            "a,b",
            "--member",
            "b");

    assertThat(code).isEqualTo(2);
    assertThat(err.toString()).contains("--member names 'b' twice");
    assertThat(directory.resolve("new-a")).doesNotExist();
  }

  @Test
  void anExportToAMissingDirectoryNamesTheRemedy() {
    Path nowhere = directory.resolve("no-folder/orders.zip");

    assertThat(run("snapshot", "export", member, nowhere, "--group", "orders")).isEqualTo(2);
    assertThat(err.toString().strip())
        .isEqualTo(
            format(
                "raftctl: nothing was exported to '%s': the directory '%s' does not exist:"
                    + " create it, or choose another",
                nowhere, nowhere.getParent()));
  }

  @Test
  void anArchiveOfANewerVersionIsNotCalledCorrupt() throws Exception {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      zip.putNextEntry(new ZipEntry("manifest"));
      String sha256 = "44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a";
      zip.write(("vertx-raft-snapshot 9 " + sha256 + "\n{}").getBytes(StandardCharsets.US_ASCII));
    }

    assertThat(importFor("a")).isEqualTo(2);
    assertThat(out.toString()).isEmpty();
    assertThat(err.toString())
        .contains("was written by a newer version: the manifest has format version 9, but");
  }

  @Test
  void anImportThatWasInterruptedIsNotTakenForANewMember() throws Exception {
    Path home = Files.createDirectories(directory.resolve("new-a"));
    Files.createDirectories(home.resolve("importing"));
    LevelDbStorage storage = storage(home);
    StorageException refusal =
        catchThrowableOfType(
            StorageException.class,
            () ->
                storage
                    .open(new GroupIdentity("shop-restored", "orders-2", "a"), Runnable::run)
                    .await());
    assertThat(refusal).hasMessageContaining("import").hasMessageContaining("empty it");
    storage.close().await();
  }

  @Test
  void aMemberThatRunsIsLeftAloneAndWrongUsageIsExplained() throws Exception {
    LevelDbStorage running = storage(member);
    running.open(new GroupIdentity("shop", "orders", "n1"), Runnable::run).await();
    assertThat(run("snapshot", "verify", member)).isEqualTo(2);
    assertThat(err.toString()).contains("is in use by another process or by another storage");
    running.close().await();
    assertThat(run("snapshot")).isEqualTo(2);
    assertThat(err.toString())
        .contains("a subcommand is missing: use take, list, verify, rows, export or import");
    assertThat(run("snapshot", "list", directory)).isEqualTo(2);
    assertThat(err.toString()).contains("is not a storage directory");
    Path empty = directory.resolve("empty");
    LevelDbStorage fresh = storage(empty);
    fresh.open(new GroupIdentity("shop", "orders", "n1"), Runnable::run).await();
    fresh.close().await();
    assertThat(run("snapshot", "list", empty)).isZero();
    assertThat(out.toString()).contains("there are no snapshots");
    assertThat(run("snapshot", "export", empty, archive)).isEqualTo(2);
    assertThat(err.toString()).contains("there are no snapshots");
  }
}
