package io.vertxraft.examples.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationLock;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A holder is paused between checking its lock and writing. Only the fencing token stops that
 * write.
 */
@Tag("long")
class FencedTableTest {
  private static final String LOCK = "invoice-42";
  private static final long PATIENCE_MS = 120_000;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  /** Returns the number of rows written: 0 if a later holder has written already. */
  private static int write(Pool database, CoordinationLock lock, String text) {
    return database
        .preparedQuery("UPDATE invoices SET text = $1, token = $2 WHERE id = 42 AND token <= $2")
        .execute(Tuple.of(text, lock.fencingToken()))
        .await()
        .rowCount();
  }

  @Test
  void theLateWriteOfAPausedHolderIsRefused(@TempDir Path directory) throws Exception {
    String voter = "n1=127.0.0.1:" + FreePorts.next();
    Files.createFile(Files.createDirectory(directory.resolve("n1")).resolve("bootstrap"));
    Coordination coordination =
        Coordination.create(
            vertx,
            Voters.options("n1", voter)
                .setDirectory(directory.resolve("n1").toString())
                .setSessionTimeoutMs(60_000));
    try (Postgres postgres = new Postgres();
        ManagedProcess holder = startHolder(voter, postgres.port, directory)) {
      Pool database = Postgres.connect(vertx, postgres.port);
      database
          .query(
              "CREATE TABLE invoices (id int PRIMARY KEY, text text, token bigint); INSERT INTO invoices VALUES (42, '', 0)")
          .execute()
          .await();
      BufferedReader said = new BufferedReader(new InputStreamReader(holder.stdout(), UTF_8));
      proceed(holder);
      assertThat(said.readLine()).as(holder.output()).isEqualTo("rows 1, valid true");

      holder.signal("STOP");
      CoordinationLock next = coordination.lock(LOCK, PATIENCE_MS).await();
      assertThat(write(database, next, "from the new holder")).isOne();
      proceed(holder);
      holder.signal("CONT");

      assertThat(said.readLine()).isEqualTo("rows 0, valid false");
      Row invoice =
          database.query("SELECT text, token FROM invoices").execute().await().iterator().next();
      assertThat(invoice.getString("text")).isEqualTo("from the new holder");
      assertThat(invoice.getLong("token")).isEqualTo(next.fencingToken());
    }
  }

  private static ManagedProcess startHolder(String voter, int port, Path directory)
      throws IOException {
    return Launcher.jdkTool("java")
        .arguments(Launcher.LIGHT_JVM)
        .arguments(
            "-cp", System.getProperty("java.class.path"), Holder.class.getName(), voter, "" + port)
        .startPiped(directory.resolve("holder.log"));
  }

  private static void proceed(ManagedProcess holder) throws IOException {
    holder.stdin().write('\n');
    holder.stdin().flush();
  }

  /** Takes the lock once, and writes for each byte of input without checking it again. */
  public static final class Holder {
    private Holder() {}

    /** Takes the voter and the database's port. */
    public static void main(String[] arguments) throws IOException {
      // The threads of Vert.x would keep the process alive, and the test waiting for its output.
      Thread.currentThread()
          .setUncaughtExceptionHandler(
              (thread, failure) -> {
                System.out.println(failure);
                System.exit(1);
              });
      Vertx vertx = Vertx.vertx();
      Pool database = Postgres.connect(vertx, Integer.parseInt(arguments[1]));
      CoordinationOptions options =
          new CoordinationOptions()
              .setMembers(List.of(Member.parse(arguments[0])))
              .setRaft(new RaftOptions().setClusterId(Voters.CLUSTER_ID))
              .setSessionTimeoutMs(Voters.SESSION_TIMEOUT_MS);
      CoordinationLock lock = Coordination.create(vertx, options).lock(LOCK, PATIENCE_MS).await();
      while (System.in.read() >= 0) {
        boolean valid = lock.isValid();
        System.out.println(
            "rows " + write(database, lock, "from the first holder") + ", valid " + valid);
      }
      System.exit(0);
    }
  }
}
