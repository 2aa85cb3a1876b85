package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.compatibility.JsonMigration.Route;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.leveldb.SnapshotInspector;
import io.vertxraft.leveldb.StorageInspector;
import io.vertxraft.leveldb.StorageOwner;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts a member whose storage is intact, but holds content of a later release: the start fails,
 * and the term, the vote, the log and the snapshots stay. The storage tests its own formats.
 */
class LaterReleaseTest {
  private static final byte LATER = 9;
  private static final byte[] LATER_JSON = "{\"version\":9}".getBytes(StandardCharsets.UTF_8);

  @TempDir Path directory;
  private Cluster cluster;

  @FunctionalInterface
  private interface Edit {
    void apply(Path home) throws Exception;
  }

  @FunctionalInterface
  private interface StorageEdit {
    void apply(LevelDbStorage storage, StorageOwner owner) throws Exception;
  }

  private record Case(Supplier<Cluster> kind, String error, Edit edit) {
    @Override
    public String toString() {
      return error;
    }
  }

  static Stream<Case> cases() {
    Edit sessions = manifests((snapshot, json) -> json.put("sessions", new byte[] {LATER}));
    Edit version = manifests(LATER, (snapshot, json) -> {});
    return Stream.of(
        new Case(RestoredGroup::new, "manifest has format version 9", version),
        new Case(KeyValueShards::new, "manifest has format version 9", version),
        new Case(
            () -> new OrderApps(Orders.MIGRATION.migrated(Route.OWN_SNAPSHOTS)),
            "manifest has format version 9",
            version),
        new Case(Coordinators::new, "manifest has format version 9", version),
        new Case(KeyValueGroup::new, "session table of a snapshot has format version 9", sessions),
        new Case(KeyValueGroup::new, "newer version (format 9", LaterReleaseTest::configuration),
        new Case(
            KeyValueGroup::new,
            "format version 9, but this release supports 1",
            files("head", head -> head.setInt(head.length() - 20, LATER))),
        new Case(
            Coordinators::new,
            "its format version is 9",
            files("coordination", content -> content.setByte(5, LATER))),
        new Case(
            () -> new OrderApps(Orders.MIGRATION.migrated(Route.OWN_SNAPSHOTS)),
            "has format 9, but this release reads only formats up to 4",
            files(
                "raft-app.json",
                head -> Buffer.buffer(head.toString().replace("\"format\":1", "\"format\":9")))),
        new Case(
            KeyValueShards::new,
            "host record has version 9",
            inStorage(
                (storage, owner) -> result(catalog(storage, owner).putHostRecord(LATER_JSON)))),
        new Case(
            KeyValueShards::new,
            "replica record has format version 9",
            inStorage(
                (storage, owner) -> result(catalog(storage, owner).create("later", LATER_JSON)))),
        new Case(KeyValueShards::new, "tombstone record has format version 9", tombstone()));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void the_start_fails_and_the_data_stays(Case later) throws Exception {
    cluster = later.kind().get();
    EarlierRelease release = EarlierRelease.COMMIT_4886CF37;
    Cluster.unzip(
        cluster instanceof OrderApps
            ? JsonMigration.archive(JsonMigration.RECORDED, release, "app", Route.OWN_SNAPSHOTS)
            : release.file(cluster.file("members.zip")),
        directory);
    Path home = directory.resolve("n1");
    List<SnapshotInspector.Snapshot> snapshots = snapshots(home);
    later.edit().apply(home);
    List<Object> before = content(home, snapshots);

    assertThat(failureOfStart()).contains(later.error());

    assertThat(Calls.retried(() -> content(home, snapshots))).isEqualTo(before);
  }

  /** A member loads its snapshot after its start has completed, and so can also fail then. */
  private String failureOfStart() throws Exception {
    cluster.start(directory, List.of());
    Cluster.Running member;
    try {
      member = cluster.launch("n1");
    } catch (RuntimeException refusal) {
      return refusal.toString();
    }
    try {
      return Await.value(
          "a failure", () -> result(cluster.replicas().get("n1").status()).getFailure());
    } finally {
      result(member.stop().get());
    }
  }

  /** Returns the files of the snapshots, and the owner and logs if this release can read them. */
  private static List<Object> content(Path home, List<SnapshotInspector.Snapshot> snapshots)
      throws IOException {
    List<Object> content = new ArrayList<>(List.of(StorageOwner.of(home)));
    boolean isReadable = true;
    for (SnapshotInspector.Snapshot snapshot : snapshots) {
      String manifest = Files.readString(snapshot.directory().resolve("manifest"));
      isReadable &= !manifest.startsWith("vertx-raft-snapshot " + LATER);
      content.add(manifest);
    }
    if (!isReadable) {
      content.add(Buffer.buffer(Files.readAllBytes(home.resolve("watermark"))));
      return content;
    }
    try (StorageInspector inspector = StorageInspector.open(home)) {
      assertThat(inspector.problems()).isEmpty();
      content.add(inspector.groups());
    }
    return content;
  }

  private static List<SnapshotInspector.Snapshot> snapshots(Path home) throws IOException {
    try (SnapshotInspector inspector = SnapshotInspector.open(home)) {
      return inspector.snapshots();
    }
  }

  @FunctionalInterface
  private interface ManifestEdit {
    void apply(Path snapshot, JsonObject manifest) throws Exception;
  }

  private static Edit manifests(ManifestEdit edit) {
    return manifests(0, edit);
  }

  /** Edits every manifest, and gives it a valid checksum and a version that is at least this. */
  private static Edit manifests(int versionMin, ManifestEdit edit) {
    return home -> {
      for (SnapshotInspector.Snapshot snapshot : snapshots(home)) {
        Path file = snapshot.directory().resolve("manifest");
        List<String> lines = Files.readAllLines(file);
        int version = Math.max(versionMin, Integer.parseInt(lines.get(0).split(" ", -1)[1]));
        JsonObject json = new JsonObject(lines.get(1));
        edit.apply(snapshot.directory(), json);
        Files.writeString(
            file, "vertx-raft-snapshot " + version + " " + sha256(json.toBuffer()) + "\n" + json);
      }
    };
  }

  /** Edits the file of every snapshot that has the state machine's version. */
  private static Edit files(String name, UnaryOperator<Buffer> edit) {
    return manifests(
        (snapshot, json) -> {
          JsonObject listed =
              Cluster.objects(json, "files").stream()
                  .filter(each -> each.getString("name").equals(name))
                  .findFirst()
                  .orElseThrow();
          Path file = snapshot.resolve("files").resolve(name);
          Buffer content = edit.apply(Buffer.buffer(Files.readAllBytes(file)));
          Files.write(file, content.getBytes());
          listed.put("bytes", content.length()).put("sha256", sha256(content));
        });
  }

  private static String sha256(Buffer content) throws Exception {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(content.getBytes()));
  }

  private static Edit inStorage(StorageEdit edit) {
    return home -> {
      LevelDbStorage storage =
          LevelDbStorage.create(new LevelDbOptions().setDirectory(home.toString()));
      try {
        edit.apply(storage, StorageOwner.of(home));
      } finally {
        result(storage.close());
      }
    };
  }

  private static GroupCatalog catalog(LevelDbStorage storage, StorageOwner owner) {
    return result(storage.catalog(owner.clusterId(), owner.nodeId(), Runnable::run));
  }

  private static Edit tombstone() {
    return inStorage(
        (storage, owner) -> {
          GroupCatalog catalog = catalog(storage, owner);
          result(catalog.create("later", new byte[0]));
          result(catalog.bury("later", LATER_JSON));
        });
  }

  private static void configuration(Path home) throws Exception {
    StorageEdit append =
        (storage, owner) -> {
          String groupId = owner.groups().get(0).groupId();
          GroupIdentity identity = new GroupIdentity(owner.clusterId(), groupId, owner.nodeId());
          GroupStorage group = result(storage.open(identity, Runnable::run));
          RecoveredLog log = group.recovered();
          LogEntry entry =
              new EntryCodec(groupId)
                  .encode(
                      log.lastIndex() + 1,
                      log.hardState().term(),
                      EntryType.CONFIGURATION,
                      new byte[] {LATER, 0});
          result(group.write(new StorageWrite(null, 0, List.of(entry))));
        };
    inStorage(append).apply(home);
  }
}
