package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.app.scenarios.services.Mail.Counts;
import io.vertxraft.app.scenarios.services.Mail.Draft;
import io.vertxraft.app.scenarios.services.Mail.Drafts;
import io.vertxraft.app.scenarios.services.Mail.Post;
import io.vertxraft.app.scenarios.services.Mail.Send;
import io.vertxraft.app.scenarios.services.Mail.Sent;
import io.vertxraft.impl.backup.ChunkReader;
import io.vertxraft.impl.backup.Upload;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.leveldb.ForcedMembers;
import io.vertxraft.leveldb.SnapshotImport;
import io.vertxraft.leveldb.SnapshotInspector;
import io.vertxraft.leveldb.StorageInspector;
import io.vertxraft.runtime.host.HostBackups;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.Survivor;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy of a group with tasks or an expiry starts read-only, and does so once. */
@Tag("integration")
class CopiesTest {
  private static final long HOUR_MS = 3_600_000;
  private static final String GROUP = "default";
  private static final String STEP = "run 'raftctl read-only off'";

  /** A running member, or a host with a replica. */
  private record Process(AppClient client, RaftApp<?> app, AppGroups groups, String deployment) {
    RaftNode node() {
      return app == null ? groups.host().replica(GROUP) : app.node();
    }
  }

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, Process> running = new TreeMap<>();
  private final AtomicInteger deliveries = new AtomicInteger();
  private final AtomicInteger leaderTasks = new AtomicInteger();
  private RaftModel<?> model = Mail.MODEL;
  private String clusterId = "original";
  private boolean isHosted;
  private boolean hasWorker;

  @TempDir private Path home;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private void place(String... ids) {
    List.of(ids).forEach(id -> ports.put(id, FreePorts.next()));
  }

  private Path data(String id) {
    return home.resolve(clusterId).resolve(id);
  }

  private Future<Process> launch(String id, String bootstrap) {
    String members =
        ports.entrySet().stream()
            .map(each -> each.getKey() + "=127.0.0.1:" + each.getValue())
            .collect(Collectors.joining(","));
    JsonObject config =
        JsonObject.of("bootstrap", bootstrap, "members", members, "nodeId", id)
            .put("clusterId", clusterId)
            .put("snapshots", JsonObject.of("retainEntries", 0))
            .put("data", data(id).toString());
    TaskWorker<Send> worker =
        task -> {
          deliveries.incrementAndGet();
          return Future.succeededFuture(new Sent(task.value().text()));
        };
    if (isHosted) {
      return AppGroups.start(vertx, model, config)
          .map(groups -> hasWorker ? groups.worker(Send.class, worker) : groups)
          .map(groups -> new Process(groups.group(GROUP), null, groups, null));
    }
    RaftApp<?> app = new RaftApp<>(model, new RaftAppOptions(config));
    if (hasWorker) {
      app.whileLeader(term -> context -> Future.succeededFuture(leaderTasks.incrementAndGet()));
    }
    return vertx
        .deployVerticle(hasWorker ? app.worker(Send.class, worker) : app)
        .map(deployment -> new Process(app, app, null, deployment));
  }

  private void startWith(String bootstrap, String... ids) {
    Map<String, Future<Process>> starts = new TreeMap<>();
    List.of(ids).forEach(id -> starts.put(id, launch(id, bootstrap)));
    starts.forEach((id, start) -> running.put(id, start.await()));
  }

  private void start(String... ids) {
    startWith("never", ids);
  }

  private void stop(String id) {
    Process process = running.remove(id);
    (isHosted ? process.groups().close() : vertx.undeploy(process.deployment())).await();
  }

  private void stopAll() {
    List.copyOf(running.keySet()).forEach(this::stop);
  }

  private static boolean leads(Process process) {
    RaftStatus status = process.node() == null ? null : process.node().status().await();
    return status != null && status.getRole() == RaftRole.LEADER && status.isLeaderReady();
  }

  private Process leader() {
    return Await.value(
        "a leader",
        () -> running.values().stream().filter(CopiesTest::leads).findFirst().orElse(null));
  }

  private void lead(String id) {
    Await.until(
        id + " leads",
        () -> {
          leader().node().transferLeadership(id).otherwiseEmpty().await();
          return leads(running.get(id));
        });
  }

  private void create(String... ids) {
    place(ids);
    startWith("auto", ids);
    if (isHosted) {
      running.get("n1").groups().host().createGroup(GROUP, new GroupOptions()).await();
    }
  }

  /** Leaves a stopped group with a waiting task, and a row that is overdue except on hosts. */
  private void runOriginal(String... ids) {
    List.of(ids).forEach(id -> PausingClock.skew(vertx, id, -2 * HOUR_MS));
    create(ids);
    AppClient client = leader().client();
    client.apply(new Post("a")).await();
    client.apply(new Draft("a", HOUR_MS)).await();
    for (Process each : running.values()) {
      Await.until("the row", () -> rows(each.node(), "drafts") == 1);
      each.node().snapshot().await();
    }
    stopAll();
    List.of(ids).forEach(id -> PausingClock.skew(vertx, id, 0));
    hasWorker = true;
  }

  private static long rows(RaftNode node, String container) {
    return node == null
        ? 0
        : node.status().await().getContainers().stream()
            .map(JsonObject.class::cast)
            .filter(each -> each.getString("name").equals(container))
            .mapToLong(each -> each.getLong("rows"))
            .sum();
  }

  private void restore(String... ids) throws IOException {
    Path backup = home.resolve(clusterId + ".zip");
    try (SnapshotInspector storage = SnapshotInspector.open(data("n1"))) {
      storage.export(storage.snapshots().get(0), backup);
    }
    clusterId += "-restored";
    for (String id : ids) {
      SnapshotImport.run(backup, data(id), new GroupIdentity(clusterId, GROUP, id), Set.of(ids));
    }
    ports.clear();
    place(ids);
  }

  private void assertHeld(String reason) {
    Await.untilAsserted(
        "the reason",
        () -> {
          Process leader = leader();
          Map<String, String> attributes =
              isHosted
                  ? leader.groups().host().status().await().attributes()
                  : leader.node().status().await().getAttributes();
          assertThat(attributes.get(OwnAttributes.NOTICE)).contains(reason, STEP);
        });
    AppClient client = leader().client();
    assertThatThrownBy(() -> client.apply(new Post("b")).await())
        .hasMessageContainingAll(reason, STEP);
    assertThat(client.read(new Drafts()).await()).isOne();
    assertThat(deliveries).hasValue(0);
    assertThat(leaderTasks).hasValue(0);
  }

  private void release() {
    Process leader = leader();
    boolean reachesAll = isHosted && running.size() == ports.size();
    (reachesAll ? leader.groups().host().setReadOnly(false) : leader.node().setReadOnly(false))
        .await();
    AppClient client = leader.client();
    Await.until("the delivery", () -> client.read(new Counts()).await().containsKey("a"));
    Await.until("the removal", () -> isHosted || client.read(new Drafts()).await() == 0);
    Await.until("the leader task", () -> isHosted || leaderTasks.get() > 0);
  }

  private void assertWritable() {
    Process leader = leader();
    leader.client().apply(new Draft("b", HOUR_MS)).await();
    assertThat(leader.node().status().await().getAttributes())
        .doesNotContainKey(OwnAttributes.NOTICE);
  }

  /** The member n3 starts when the operator's step is only in a snapshot. */
  private void assertHeldOnce(String reason) {
    try (Warnings warnings = new Warnings()) {
      start("n1", "n2");
      assertHeld(reason);
      assertThat(warnings.containing(STEP)).isNotEmpty();
    }
    running.values().forEach(each -> each.node().snapshot().await());
    stopAll();
    start("n1", "n2");
    lead("n2");
    assertHeld(reason);
    lead("n1");
    assertHeld(reason);

    release();
    for (int kept = 0; kept < 2; kept++) {
      assertWritable();
      running.values().forEach(each -> each.node().snapshot().await());
    }
    start("n3");
    lead("n3");
    assertWritable();
    stopAll();
    start("n1", "n2", "n3");
    assertWritable();
  }

  @Test
  void aRestoredGroupWaitsOnce() throws IOException {
    runOriginal("n1");
    restore("n1", "n2", "n3");

    assertHeldOnce("restored from a backup");
  }

  @Test
  void theRestoreOfARestoredGroupWaitsAgain() throws IOException {
    runOriginal("n1");
    restore("n1");
    start("n1");
    release();
    leader().node().snapshot().await();
    stopAll();
    restore("n1");
    start("n1");

    assertThatThrownBy(() -> leader().client().apply(new Post("b")).await())
        .hasMessageContaining("read-only mode");
  }

  @Test
  void aGroupThatIsRestoredIntoARunningClusterWaits() throws IOException {
    isHosted = true;
    runOriginal("n1");
    Buffer upload;
    try (SnapshotInspector storage = SnapshotInspector.open(data("n1"))) {
      SnapshotInspector.Snapshot saved =
          storage.snapshots().stream()
              .filter(each -> each.groupId().equals(GROUP))
              .findFirst()
              .orElseThrow();
      upload = Upload.head(saved.manifest());
      for (SnapshotFile file : saved.manifest().files()) {
        upload.appendBytes(Files.readAllBytes(saved.directory().resolve("files/" + file.name())));
      }
    }
    clusterId = "other";
    startWith("auto", "n1");

    new HostBackups(running.get("n1").groups().host())
        .restore(GROUP, new GroupOptions().setReplicaCount(1), new ChunkReader(upload))
        .await();

    assertHeld("restored from a backup");
    release();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aGroupAtNewAddressesWaitsOnce(boolean onHosts) {
    isHosted = onHosts;
    runOriginal("n1", "n2", "n3");
    place("n1", "n2", "n3");

    assertHeldOnce("all its addresses have changed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theOnlyMemberWaitsAtEachNewAddress(boolean onHosts) {
    isHosted = onHosts;
    runOriginal("n1");
    place("n1");
    start("n1");
    assertHeld("all its addresses have changed");
    release();
    stopAll();
    start("n1");
    assertWritable();

    stopAll();
    place("n1");
    start("n1");

    assertThat(leader().node().status().await().isReadOnly()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSurvivorOfAForcedRecoveryWaitsOnce(boolean onHosts) throws IOException {
    isHosted = onHosts;
    runOriginal("n1", "n2", "n3");
    Survivor survivor;
    try (StorageInspector storage = StorageInspector.open(data("n1"))) {
      survivor = storage.survivor(GROUP);
    }
    ForcedMembers.force(data("n1"), survivor, new PeerAddress("n1", "127.0.0.1", ports.get("n1")));
    start("n1");
    assertHeld("forced recovery");
    stopAll();
    start("n1");
    assertHeld("forced recovery");

    leader().node().setReadOnly(false).await();
    stopAll();
    start("n1");

    assertWritable();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void membersThatMoveOneAtATimeNeedNoStep(boolean onHosts) {
    isHosted = onHosts;
    create("n1", "n2", "n3");
    assertWritable();
    running.values().forEach(each -> Await.until(() -> rows(each.node(), "drafts") == 1));
    for (String id : List.copyOf(running.keySet())) {
      stopAll();
      place(id);
      start("n1", "n2", "n3");
      lead(id);
      assertWritable();
      Await.until(
          "the record of the address",
          () ->
              running.values().stream()
                  .flatMap(each -> each.node().status().await().getMembers().stream())
                  .allMatch(member -> member.getPort() == ports.get(member.getNodeId())));
    }
  }

  @Test
  void aModelWithoutTasksOrExpiryNeedsNoStep() throws IOException {
    record Counter(StateValue<Long> count) {}
    record Add() implements Write<Long> {}
    model =
        RaftModel.transactional(Counter.class)
            .write(
                "add",
                Add.class,
                (s, w, ctx) -> {
                  s.count().set(s.count().getOrDefault(0L) + 1);
                  return s.count().get();
                });
    create("n1");
    leader().client().apply(new Add()).await();
    leader().node().snapshot().await();
    stopAll();
    restore("n1");
    start("n1");

    assertThat(leader().client().apply(new Add()).await()).isEqualTo(2);
  }
}
