package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertxraft.RaftException;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.examples.guide.Customers.ImportedId;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a million rows into three processes, which are killed halfway, and exports them. */
@Tag("long")
class ImportAtRealSizeTest {
  private static final int ROWS = 1_000_000;
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final Path PAGE = Path.of("../../docs/guide/import-export.md");

  private final String members =
      IDS.stream()
          .map(id -> id + "=127.0.0.1:" + FreePorts.next())
          .collect(Collectors.joining(","));
  private final Map<String, Integer> operationsPorts =
      IDS.stream().collect(Collectors.toMap(id -> id, id -> FreePorts.next()));
  private final List<ManagedProcess> processes = new ArrayList<>();
  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path directory;

  /** A member, which the {@code RAFT_} variables configure. */
  static final class Member {
    public static void main(String[] args) {
      Vertx.vertx().deployVerticle(new RaftApp<>(Customers.MODEL)).await();
    }
  }

  @AfterEach
  void close() {
    vertx.close().await();
    processes.forEach(ManagedProcess::close);
  }

  @Test
  void anImportThatIsRepeatedAfterACrashOfAllMembersHasEveryRow() throws Exception {
    try (CustomerTable source = CustomerTable.create(directory.resolve("source"), ROWS);
        CustomerTable target = CustomerTable.create(directory.resolve("target"), 0)) {
      startMembers();
      failAnImportHalfway(source);

      startMembers();
      RemoteApp app = connect();
      assertThat(app.read(new ImportedId()).await()).isBetween(ROWS / 2L, ROWS - 1L);
      CustomerImport.run(source.connection(), app);
      CustomerExport.run(app, target.connection());

      assertThat(target.size()).isEqualTo(ROWS);
      assertThat(source.rowsSharedWith(target)).isEqualTo(ROWS);
    }

    Path exported = exportFromABackup();
    try (Stream<String> lines = Files.lines(exported)) {
      assertThat(lines.count()).isEqualTo(ROWS);
    }
    try (Stream<String> lines = Files.lines(exported)) {
      assertThat(Files.readString(PAGE)).contains("\n" + lines.findFirst().orElseThrow() + "\n");
    }
  }

  private void failAnImportHalfway(CustomerTable source) throws Exception {
    RemoteApp app = connect();
    FutureTask<Void> importer =
        new FutureTask<>(
            () -> {
              CustomerImport.run(source.connection(), app);
              return null;
            });
    new Thread(importer, "importer").start();
    // Each step has its own timeout, so that a slow machine only has to make progress.
    for (long rows = ROWS / 10; rows <= ROWS / 2; rows += ROWS / 10) {
      long goal = rows;
      Await.until(goal + " imported rows", () -> app.read(new ImportedId()).await() >= goal);
    }
    for (ManagedProcess process : processes) {
      process.kill();
    }
    app.close().await(); // instead of waiting for the deadline of the batch in flight

    assertThat(importer)
        .failsWithin(Await.TIMEOUT)
        .withThrowableThat()
        .withCauseInstanceOf(RaftException.class);
  }

  /** Runs the page's commands. */
  private Path exportFromABackup() throws Exception {
    String backup = "backup customers.zip";
    String rows = "snapshot rows customers.zip --container customers";
    assertThat(Files.readString(PAGE))
        .contains("raftctl " + backup + "\nraftctl " + rows + " >customers.jsonl\n");

    raftctl(backup).runChecked();
    Path lines = directory.resolve("customers.jsonl");
    try (ManagedProcess process = raftctl(rows).start(lines)) {
      assertThat(process.awaitExit(Await.TIMEOUT)).isZero();
    }
    return lines;
  }

  private RemoteApp connect() {
    RemoteApp app = RaftApp.connect(vertx, Customers.MODEL, members);
    Await.until("a leader", () -> app.read(new ImportedId()).map(true).otherwise(false).await());
    return app;
  }

  private void startMembers() throws IOException {
    for (String id : IDS) {
      processes.add(
          java(Member.class.getName())
              .environment(
                  Map.of(
                      "RAFT_BOOTSTRAP",
                      "auto",
                      "RAFT_NODE_ID",
                      id,
                      "RAFT_MEMBERS",
                      members,
                      "RAFT_DATA",
                      id,
                      "RAFT_TRANSPORT_SERVE_CLIENTS",
                      "true",
                      "RAFT_CONSOLE_PORT",
                      operationsPorts.get(id).toString(),
                      "RAFT_CONSOLE_ACTIONS",
                      "true"))
              .start(directory.resolve(id + "-" + processes.size() + ".log")));
    }
  }

  private Launcher raftctl(String arguments) {
    return java("io.vertxraft.cli.RaftCtl")
        .arguments(arguments.split(" ", -1))
        .environment(Map.of("RAFTCTL_URL", "127.0.0.1:" + operationsPorts.get("n1")));
  }

  private Launcher java(String mainClass) {
    return Launcher.jdkTool("java")
        .arguments(Launcher.LIGHT_JVM)
        .arguments("-Xmx512m", "-XX:+ExitOnOutOfMemoryError")
        .arguments("-cp", System.getProperty("java.class.path"), mainClass)
        .directory(directory);
  }
}
