package io.vertxraft.cli;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator asks before the start what the start will find. The log of the member begins at index
 * 91; snapshots stand for what was before, at the indexes 90 and 100.
 */
class StorageVerifyTest {
  private static final Set<String> MEMBERS = Set.of("n1", "n2", "n3");

  @TempDir Path directory;
  private Path member;
  private Path snapshots;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeEach
  void write() throws Exception {
    write("n1", MEMBERS);
  }

  private void write(String name, Set<String> members) throws Exception {
    member = directory.resolve(name);
    snapshots = member.resolve("snapshots/orders");
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(member.toString()));
    GroupStorage group =
        storage.open(new GroupIdentity("shop", "orders", "n1"), Runnable::run).await();
    group.requireVoters(members).await();
    EntryCodec codec = new EntryCodec("orders");
    List<LogEntry> entries = new ArrayList<>();
    for (int index = 1; index <= 120; index++) {
      entries.add(codec.encode(index, 1, EntryType.COMMAND, new byte[] {(byte) index}));
    }
    group.write(new StorageWrite(new HardState(3, "n2"), 0, entries)).await();
    for (long index : new long[] {90, 100}) {
      SnapshotManifest head =
          new SnapshotManifest(
              "shop",
              "orders",
              index,
              1,
              1,
              Configuration.of(members),
              Buffer.buffer(),
              0,
              List.of());
      SnapshotDraft draft = group.snapshots().save(head).await();
      draft.append("state", SnapshotChunk.of(Buffer.buffer("the state at " + index))).await();
      draft.publish().await();
    }
    group.truncatePrefix(91).await();
    storage.close().await();
  }

  /** Asks, which changes nothing, and returns the exit code. */
  private int verify(String... options) throws IOException {
    out.getBuffer().setLength(0);
    List<String> before = listing();
    List<String> args = new ArrayList<>(List.of("storage", "verify", member.toString()));
    args.addAll(List.of(options));
    int code =
        RaftCtl.commandLine(new String[] {"storage"})
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(args.toArray(String[]::new));
    assertThat(listing()).isEqualTo(before);
    return code;
  }

  private List<String> listing() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> all = Files.walk(member)) {
      for (Path path : all.filter(Files::isRegularFile).sorted().toList()) {
        lines.add(path + " " + Files.getLastModifiedTime(path) + " " + Files.size(path));
      }
    }
    return lines;
  }

  private Path state(long index) {
    return snapshots.resolve(format("snapshot_%020d/files/state", index));
  }

  @Test
  void bothEnginesGiveTheSameReport() throws Exception {
    assertThat(verify("--storage-engine", "native")).isZero();
    String report = out.toString();
    assertThat(verify("--storage-engine", "java")).isZero();
    assertThat(out.toString()).isEqualTo(report);
    assertThat(verify("--storage-engine", "rocks")).isEqualTo(ExitCodes.USAGE);
    assertThat(err.toString()).contains("--storage-engine is 'rocks': use auto, native or java");
  }

  @Test
  void tablesWithTheSuffixOfALaterLevelDbAreRead() throws Exception {
    // The second opening turns LevelDB's log into a table.
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(member.toString()));
    storage.open(new GroupIdentity("shop", "orders", "n1"), Runnable::run).await();
    storage.close().await();
    try (Stream<Path> files = Files.list(member.resolve("db"))) {
      Path table = files.filter(file -> file.toString().endsWith(".sst")).findAny().orElseThrow();
      Files.move(table, Path.of(table.toString().replaceFirst("sst$", "ldb")));
    }
    for (String engine : List.of("native", "java")) {
      assertThat(verify("--storage-engine", engine)).isZero();
      assertThat(out.toString()).contains("entries 91 to 120").contains("good");
    }
  }

  @Test
  void aWholeDirectoryIsGood() throws Exception {
    assertThat(verify()).isZero();
    assertThat(out.toString()).contains("entries 91 to 120").contains("good");
  }

  @Test
  void aCorruptSnapshotIsReportedEvenIfAnOlderOneReplacesIt() throws Exception {
    Files.writeString(state(100), "the State at 100");
    assertThat(verify()).isEqualTo(1);
    assertThat(out.toString())
        .contains("CORRUPT  group orders, snapshots (" + snapshots.resolve("snapshot_0"))
        .contains("its content has the SHA-256")
        .contains("The next start loads the snapshot at index 90 and replays the log after it");
  }

  @Test
  void aMemberWithOnlyCorruptSnapshotsWillDiscardItsLog() throws Exception {
    Files.writeString(state(90), "the State at 90");
    Files.delete(state(100));
    assertThat(verify()).isEqualTo(1);
    assertThat(out.toString())
        .contains("The next start discards the log")
        .contains("Make sure that the other members are running")
        .endsWith("corrupt" + System.lineSeparator());
    assertThat(verify("--json")).isEqualTo(1);
    JsonObject report = new JsonObject(out.toString());
    assertThat(report.getBoolean("healthy")).isFalse();
    assertThat(report.getJsonArray("problems").getJsonObject(0).getLong("index")).isEqualTo(1);
  }

  @Test
  void aLogThatBeginsWhereNoSnapshotEndsIsNotGood() throws Exception {
    try (Stream<Path> all = Files.walk(snapshots)) {
      for (Path path : all.sorted((a, b) -> b.compareTo(a)).toList()) {
        Files.delete(path);
      }
    }
    assertThat(verify()).isEqualTo(1);
    assertThat(out.toString())
        .contains("the log begins at index 91, and there is no snapshot that ends at index 90")
        .contains("The next start discards the log");
  }

  @Test
  void theOnlyMemberOfAGroupWillNotStart() throws Exception {
    write("alone", Set.of("n1"));
    Files.delete(state(90));
    Files.delete(state(100));
    assertThat(verify()).isEqualTo(1);
    assertThat(out.toString()).contains("The next start fails").contains("Restore a backup");
  }

  @Test
  void aCorruptWatermarkIdentityOrJournalIsReported() throws Exception {
    Path watermark = member.resolve("watermark");
    byte[] whole = Files.readAllBytes(watermark);
    Files.write(watermark, new byte[whole.length]);
    assertThat(verify()).isEqualTo(1);
    assertThat(out.toString()).contains("its watermark is unreadable");
    Files.write(watermark, whole);

    Path identity = member.resolve("identity.json");
    String said = Files.readString(identity);
    Files.writeString(identity, said.substring(0, 30));
    assertThat(verify()).isEqualTo(1);
    assertThat(out.toString()).contains("The next start restores it from its copy");
    Files.delete(member.resolve("identity.json.copy"));
    assertThat(verify()).isEqualTo(1);
    assertThat(out.toString()).contains("identity.json cannot be read");
    Files.writeString(identity, said);

    try (Stream<Path> files = Files.list(member.resolve("db"))) {
      for (Path log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
        Files.write(log, new byte[0]);
      }
    }
    try (Stream<Path> files = Files.list(member.resolve("db/journal"))) {
      for (Path file : files.toList()) {
        Files.write(file, new byte[100]);
      }
    }
    assertThat(verify()).isEqualTo(1);
    assertThat(out.toString()).contains("CORRUPT  group orders");
  }

  @Test
  void anInterruptedRebuildIsNotCorruptionBecauseTheStartFinishesIt() throws Exception {
    Files.move(member.resolve("db"), member.resolve("db.rebuilt"));
    assertThat(verify()).isZero();
    assertThat(out.toString()).contains("entries 91 to 120");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void unreadableDataIsNeitherValidNorCorrupt() throws Exception {
    for (String name : List.of("db", "snapshots", "identity.json")) {
      Path hidden = member.resolve(name);
      Path real = Files.move(hidden, directory.resolve("real"), StandardCopyOption.ATOMIC_MOVE);
      // The system cannot look behind a link to itself, whoever asks.
      Files.createSymbolicLink(hidden, hidden);
      assertThat(verify()).as(name).isEqualTo(2);
      assertThat(err.toString()).contains(hidden.toString());
      Files.delete(hidden);
      Files.move(real, hidden);
    }
  }
}
