package io.vertxraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.leveldb.SnapshotImport;
import io.vertxraft.leveldb.impl.archive.ClusterArchive;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.SnapshotManifest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every way to restore compares the clock with the backup. */
class WrongClockTest {
  private static final Duration FROM_THE_FUTURE = Duration.ofDays(-1);

  enum Way {
    GROUP,
    IMPORT,
    CLUSTER
  }

  @TempDir Path home;
  private final ScriptedStreams streams = new ScriptedStreams();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private Path backup(Way way, Duration age, long term) throws IOException {
    long savedAtMs = System.currentTimeMillis() - age.toMillis();
    Configuration voters = Configuration.of(Set.of("n1"));
    SnapshotManifest manifest =
        new SnapshotManifest(
            "old", "g", 42, 3, term, voters, Buffer.buffer(), savedAtMs, List.of());
    ByteArrayOutputStream group = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(group)) {
      zip.putNextEntry(new ZipEntry("manifest"));
      zip.write(manifest.encode().getBytes());
    }
    Path file = home.resolve("backup.zip");
    if (way != Way.CLUSTER) {
      return Files.write(file, group.toByteArray());
    }
    try (OutputStream bytes = Files.newOutputStream(file)) {
      ClusterArchive.Writer writer =
          new ClusterArchive.Writer(
              bytes, new ClusterDescription("old", "app", 0, savedAtMs, 1, false));
      writer.add("g", new JsonObject(), new ByteArrayInputStream(group.toByteArray()));
      writer.finish();
    }
    return file;
  }

  private int run(String line) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    String[] words = line.split(" ", -1);
    for (int i = 0; i < words.length; i++) {
      words[i] = words[i].replace("~", home.toString());
    }
    return RaftCtl.commandLineFor(streams, words[0])
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(words);
  }

  private int restore(Way way, String more) {
    return run(
        (way == Way.IMPORT ? "snapshot import" : "restore")
            + " ~/backup.zip ~/a --cluster-id new --node-id a --member a,b"
            + more);
  }

  @ParameterizedTest
  @EnumSource
  void aCorrectClockNeedsNoConfirmation(Way way) throws IOException {
    backup(way, Duration.ofHours(3), 3);
    streams.terminal = true;

    assertThat(restore(way, "")).as("%s", err).isZero();
    assertThat(out.toString()).containsPattern("is 3 h old .* first term is (about )?\\d{13}");
    assertThat(err.toString()).doesNotContain("warning");
  }

  @ParameterizedTest
  @EnumSource
  void aClockBeforeTheBackupStopsAScript(Way way) throws IOException {
    backup(way, FROM_THE_FUTURE, 3);

    assertThat(restore(way, "")).isEqualTo(ExitCodes.REFUSED);
    assertThat(err.toString()).contains("before the data was saved", "--yes");
    assertThat(home.resolve("a")).doesNotExist();

    assertThat(restore(way, " --yes --json")).as("%s", err).isZero();
    JsonObject report = new JsonObject(out.toString());
    assertThat(report.getLong("backupAgeMs")).isNegative();
    assertThat(report.getLong("firstTerm")).isGreaterThan(System.currentTimeMillis());
  }

  @ParameterizedTest
  @EnumSource
  void aScriptRestoresAnOldBackup(Way way) throws IOException {
    backup(way, Duration.ofDays(4_000), 3);

    assertThat(restore(way, "")).as("%s", err).isZero();
    assertThat(err.toString()).contains("warning: the backup is 4000 d old");
  }

  @ParameterizedTest
  @EnumSource
  void aTerminalAsksIfTheClockDoesNotDetermineTheTerm(Way way) throws IOException {
    backup(way, Duration.ofHours(3), 2 * System.currentTimeMillis());
    streams.terminal = true;

    assertThat(restore(way, "")).isEqualTo(ExitCodes.REFUSED);
    assertThat(err.toString()).contains("group 'g' has term", "Continue? [y/N]");
    assertThat(home.resolve("a")).doesNotExist();

    streams.input = "y\n".getBytes(UTF_8);
    assertThat(restore(way, "")).as("%s", err).isZero();
  }

  @Test
  void aForcedRecoveryWarns() throws IOException {
    backup(Way.GROUP, FROM_THE_FUTURE, 3);
    assertThat(restore(Way.GROUP, " --yes")).isZero();

    assertThat(run("storage force-members ~/a --address 127.0.0.1:7100")).as("%s", err).isZero();
    assertThat(err.toString()).contains("before the data was saved");
  }

  @Test
  void theApiLogsAWarningAndImports() throws IOException {
    Path file = backup(Way.GROUP, FROM_THE_FUTURE, 3);
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
    Logger logger = Logger.getLogger(SnapshotImport.class.getName());
    logger.addHandler(handler);
    try {
      SnapshotImport.run(file, home.resolve("a"), new GroupIdentity("new", "g", "a"), Set.of("a"));
    } finally {
      logger.removeHandler(handler);
      handler.close();
    }

    assertThat(log.toString(UTF_8)).contains("before the data was saved");
  }
}
