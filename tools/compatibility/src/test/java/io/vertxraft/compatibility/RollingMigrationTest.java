package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.ApplyOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.compatibility.JsonMigration.Route;
import io.vertxraft.compatibility.MigratingMember.Stage;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three processes go from a JSON state to this build, one at a time, while a client writes. */
@Tag("long")
@Tag("extended")
@ResourceLock("processes")
class RollingMigrationTest {
  /** Every step waits for so many further orders. */
  private static final int ORDERS_PER_STEP = 20;

  /** Timers of one model fire under the next. */
  private static final long EXPIRES_IN_MS = 5_000;

  private final Vertx vertx = Vertx.vertx();
  private final Map<String, ManagedProcess> processes = new TreeMap<>();
  private final Map<String, Http> ports =
      Cluster.INITIAL_MEMBERS.stream()
          .collect(Collectors.toMap(id -> id, id -> new Http(FreePorts.next())));
  private final String members =
      Cluster.INITIAL_MEMBERS.stream()
          .map(id -> id + "=127.0.0.1:" + FreePorts.next())
          .collect(Collectors.joining(","));

  /** The replies to the acknowledged orders, which are their revisions. */
  private final List<Long> revisions = new CopyOnWriteArrayList<>();

  private final Promise<Void> loadEnded = Promise.promise();
  private volatile boolean isLoading = true;
  private Route route;
  @TempDir Path directory;

  @AfterEach
  void stop() {
    processes.values().forEach(ManagedProcess::close);
    result(vertx.close());
  }

  @ParameterizedTest
  @EnumSource
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void every_order_is_placed_once_and_expires_once(Route chosen) throws Exception {
    route = chosen;
    for (String id : Cluster.INITIAL_MEMBERS) {
      start(id, Stage.JSON);
    }
    awaitVersion(Orders.MIGRATION.version());
    stop("n3");
    placeOrders(RaftApp.connect(vertx, Orders.MIGRATION.migrated(route), members));
    snapshotTwice(List.of("n1", "n2"));

    // A member that is upgraded too early refuses the snapshot that it is sent, and can return.
    start("n3", Stage.MIGRATED);
    assertThat(Await.value("a failure", () -> status("n3").getString("failure")))
        .contains("has a JSON state", Refusal.STEPS);
    restart("n3", Stage.JSON);
    assertReplicasAgree();

    restart("n1", Stage.MIGRATING);
    restart("n1", Stage.JSON);
    deploy(Stage.MIGRATING);
    awaitVersion(Orders.MIGRATION.versionAfter(route));
    snapshotTwice(Cluster.INITIAL_MEMBERS);

    restart("n1", Stage.MIGRATED);
    assertReplicasAgree();
    snapshotTwice(List.of("n1"));
    restart("n1", Stage.MIGRATING);
    deploy(Stage.MIGRATED);

    isLoading = false;
    result(loadEnded.future());
    assertThat(revisions).isSorted().doesNotHaveDuplicates();
    List<String> placed =
        IntStream.range(0, revisions.size()).mapToObj(RollingMigrationTest::order).toList();
    for (String id : Cluster.INITIAL_MEMBERS) {
      Calls.eventually(() -> assertThat(expiredOn(id)).containsExactlyElementsOf(placed));
    }
    assertReplicasAgree();
  }

  private static String order(int number) {
    return "order-" + number;
  }

  /** Places one order after the other. The client's session repeats a write after a failover. */
  private void placeOrders(RemoteApp client) {
    if (!isLoading) {
      loadEnded.complete();
      return;
    }
    client
        .apply(
            new Orders.Place(order(revisions.size()), null, EXPIRES_IN_MS),
            new ApplyOptions().setTimeoutMs(Await.TIMEOUT_MS))
        .onSuccess(
            revision -> {
              revisions.add(revision);
              vertx.setTimer(10, next -> placeOrders(client));
            })
        .onFailure(loadEnded::fail);
  }

  private void awaitOrders() {
    int goal = revisions.size() + ORDERS_PER_STEP;
    Await.until("further orders", () -> revisions.size() >= goal || loadEnded.future().failed());
    assertThat(loadEnded.future().cause()).isNull();
  }

  private List<String> expiredOn(String id) {
    return ports.get(id).get("/state").body().toJsonArray().stream()
        .map(line -> line.toString().split(" ", -1))
        .filter(words -> words[0].equals("history") && words[2].equals("expired"))
        .map(words -> words[1])
        .toList();
  }

  private void deploy(Stage stage) throws Exception {
    for (String id : Cluster.INITIAL_MEMBERS) {
      restart(id, stage);
    }
  }

  private void restart(String id, Stage stage) throws Exception {
    stop(id);
    start(id, stage);
    ports.get(id).get("/state");
    awaitOrders();
  }

  /** Only members with the same application version compare their states. */
  private void assertReplicasAgree() {
    Calls.eventually(
        () ->
            assertThat(ports.get("n2").get("/check").body().toJsonArray())
                .containsExactly("AGREES", "AGREES", "AGREES"));
  }

  private void start(String id, Stage stage) throws Exception {
    Launcher java =
        stage == Stage.MIGRATED
            ? Launcher.jdkTool("java")
                .arguments(Launcher.LIGHT_JVM)
                .arguments(
                    "-cp", System.getProperty("java.class.path"), MigratingMember.class.getName())
            : BridgeRelease.java(MigratingMember.class, directory);
    JsonObject options =
        JsonObject.of("nodeId", id, "members", members, "data", directory.resolve(id).toString());
    processes.put(
        id,
        java.arguments(
                stage.name(),
                route.name(),
                options.encode(),
                Integer.toString(ports.get(id).port()))
            .start(Files.createTempFile(directory, id, ".log")));
  }

  private void stop(String id) throws Exception {
    ManagedProcess process = processes.remove(id);
    process.terminate();
    process.awaitExit(Await.TIMEOUT);
  }

  private JsonObject status(String id) {
    return ports.get(id).get("/status").json();
  }

  private void awaitVersion(int version) {
    for (String id : Cluster.INITIAL_MEMBERS) {
      Await.until(
          "version " + version + " on " + id,
          () -> status(id).getInteger("effectiveApplicationVersion") == version);
    }
  }

  private void snapshotTwice(List<String> ids) {
    for (int round = 0; round < 2; round++) {
      awaitOrders();
      for (String id : ids) {
        Await.until(
            "a snapshot of " + id,
            () -> ports.get(id).get("/snapshot").json().getString("outcome").equals("TAKEN"));
      }
    }
  }
}
