package io.vertxraft.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.cli.RaftCtlAccess;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code raftctl} reads and restores the backup of a transactional model. */
class TransactionalBackupTest {
  record Seat(String row, int number) {}

  record Ticket(String code, long revision) {}

  record State(StateMap<Seat, Ticket> tickets) {}

  record Book(Seat seat, long holdMs) implements Write<Ticket> {}

  record Free(Seat seat) implements Write<Void> {}

  record Tickets() implements Query<List<Ticket>> {}

  private static final long HOUR_MS = 3_600_000;
  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .write(
              "book",
              Book.class,
              (s, w, ctx) -> {
                Ticket ticket = new Ticket(UUID.randomUUID().toString(), ctx.revision());
                s.tickets().put(w.seat(), ticket);
                ctx.schedule(Duration.ofMillis(w.holdMs()), new Free(w.seat()));
                return ticket;
              })
          .writeVoid("free", Free.class, (s, w, ctx) -> s.tickets().remove(w.seat()))
          .query("tickets", Tickets.class, (s, q) -> s.tickets().values().toList());

  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path directory;
  private RaftApp<State> original;
  private Ticket saved;
  private String backup;
  private String deployment;

  @BeforeEach
  void bookAndBackUp() {
    original = deploy("original");
    saved = book(original, 1, HOUR_MS);
    backup = directory.resolve("backup.zip").toString();
    var file = vertx.fileSystem().open(backup, new OpenOptions()).await();
    original.node().backup().compose(stream -> stream.pipeTo(file)).await();
  }

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private RaftApp<State> deploy(String clusterId) {
    RaftAppOptions options = new RaftAppOptions().setData(directory.resolve(clusterId).toString());
    options
        .getRaft()
        .setClusterId(clusterId)
        .setBootstrap(Bootstrap.AUTO)
        .setNodeId("n1")
        .addMember(new Member("n1", "127.0.0.1", FreePorts.next()));
    RaftApp<State> app = new RaftApp<>(MODEL, options);
    deployment = vertx.deployVerticle(app).await();
    return app;
  }

  private static Ticket book(RaftApp<State> app, int number, long holdMs) {
    return app.apply(new Book(new Seat("A", number), holdMs)).await();
  }

  private static String raftctl(String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(RaftCtlAccess.commandLine(out).execute(words)).as("exit code of raftctl").isZero();
    return out.toString(UTF_8);
  }

  @Test
  void snapshotRowsPrintsTheRowsAndTimers() {
    List<JsonObject> rows =
        raftctl("snapshot", "rows", backup).lines().map(JsonObject::new).toList();

    assertThat(rows)
        .extracting(row -> row.getString("container"))
        .containsExactly("tickets", "raft.timers");
    assertThat(rows.get(0).getJsonObject("key")).isEqualTo(JsonObject.of("row", "A", "number", 1));
    assertThat(rows.get(0).getJsonObject("value").getString("code")).isEqualTo(saved.code());
  }

  @Test
  void theEndOfAStoppedMembersSessionIsNoLaterCommand() {
    vertx.undeploy(deployment).await();

    String data = directory.resolve("original").toString();

    assertThat(raftctl("snapshot", "rows", data)).isEqualTo(raftctl("snapshot", "rows", backup));
  }

  @Test
  void aRestoredGroupContinuesAboveTheRevisionsThatTheBackupLacks() {
    long lost = 0;
    for (int number = 2; number < 20; number++) {
      lost = book(original, number, HOUR_MS).revision();
    }

    String data = directory.resolve("restored").toString();
    raftctl("restore", backup, data, "--cluster-id=restored", "--node-id=n1", "--member=n1");
    RaftApp<State> restored = deploy("restored");

    assertThat(book(restored, 2, 1).revision()).isGreaterThan(lost);
    Await.value(
        "the end of the brief hold",
        () -> restored.read(new Tickets()).await(),
        List.of(saved)::equals);
  }
}
