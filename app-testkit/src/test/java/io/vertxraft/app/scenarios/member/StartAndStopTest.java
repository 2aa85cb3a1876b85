package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GracefulStop;
import io.vertxraft.GroupOptions;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftException;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Shop.Add;
import io.vertxraft.app.scenarios.Shop.Hold;
import io.vertxraft.app.scenarios.Shop.Seats;
import io.vertxraft.app.scenarios.Shop.Total;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members with real storage and ports, each on a Vert.x of its own. */
@Tag("integration")
class StartAndStopTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final int WRITERS = 8;

  private final Map<String, Vertx> instances = new TreeMap<>();
  private final Map<String, RaftApp<Shop>> apps = new TreeMap<>();
  private final JsonObject shared =
      JsonObject.of(
          "bootstrap",
          "auto",
          "members",
          IDS.stream()
              .map(id -> id + "=127.0.0.1:" + FreePorts.next())
              .collect(Collectors.joining(",")));
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicInteger writers = new AtomicInteger();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private volatile boolean loadEnds;
  @TempDir private Path directory;

  @AfterEach
  void closeAll() {
    Future.join(instances.values().stream().map(Vertx::close).toList()).await();
  }

  private JsonObject config(String id) {
    return shared.copy().put("nodeId", id).put("data", directory.resolve(id).toString());
  }

  private Vertx newVertx(String id) {
    instances.put(id, Vertx.vertx());
    return instances.get(id);
  }

  private Future<String> start(String id) {
    return start(id, newVertx(id));
  }

  private Future<String> start(String id, Vertx vertx) {
    apps.put(id, new RaftApp<>(Shop.MODEL, new RaftAppOptions(config(id))));
    return vertx.deployVerticle(apps.get(id));
  }

  private void startAll() {
    startAll(this::newVertx);
  }

  private void startAll(Function<String, Vertx> vertxOf) {
    Future.all(IDS.stream().map(id -> start(id, vertxOf.apply(id))).toList()).await();
    apps.values().forEach(app -> app.whenReady().await());
  }

  private static String get(String url) throws Exception {
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  /** One Vert.x with a pausing clock, and a patient console: a busy machine is not a failure. */
  @Test
  void aHealthyFirstStartLogsNoWarning() {
    shared.put("console", JsonObject.of("page", JsonObject.of("silentAfterMs", 60_000)));
    Vertx vertx = PausingClock.install(newVertx("all"));
    try (Warnings warnings = new Warnings()) {
      startAll(id -> vertx);
      for (RaftApp<Shop> app : apps.values()) {
        Await.until("health", () -> get(app.consoleUrl() + "api/v1/health").contains("HEALTHY"));
      }

      assertThat(warnings.containing("")).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"EVENT_LOOP, true", "WORKER, false"})
  void aStopTransfersLeadershipAndEndsTheSession(String threading, boolean closesVertx) {
    shared.put("stateMachineThreading", threading).put("client.keptMs", 10 * Await.TIMEOUT_MS);
    startAll();
    String id = Await.value("a leader", () -> apps.get("n1").node().status().await().getLeaderId());
    RaftApp<Shop> leader = apps.remove(id);
    leader.apply(new Hold("A1", 10L * Await.TIMEOUT_MS)).await();
    long term = leader.node().status().await().getTerm();
    AtomicLong lastTerm = new AtomicLong();
    leader.node().events().handler(event -> lastTerm.accumulateAndGet(event.getTerm(), Math::max));
    Future<Long> inFlight = leader.apply(new Add("a", 1));

    Vertx vertx = instances.get(id);
    if (closesVertx) {
      vertx.close().await();
    } else {
      Future.join(vertx.deploymentIDs().stream().map(vertx::undeploy).toList())
          .otherwiseEmpty()
          .await();
    }

    assertThat(inFlight.await()).isEqualTo(1);
    Await.until("the successor's term on the former leader", () -> lastTerm.get() > term);
    assertThat(apps.values().iterator().next().read(new Seats()).await()).isEmpty();
  }

  @Test
  void aWithdrawnLeaderIsNotReadyAndStillServesAsAFollower() throws Exception {
    shared.put("console", 0);
    startAll();
    String id = Await.value("a leader", () -> apps.get("n1").node().status().await().getLeaderId());
    RaftApp<Shop> app = apps.get(id);
    String health = app.consoleUrl().replace("raft/", "health");
    Await.until("readiness", () -> get(health).contains("UP"));
    long term = app.node().status().await().getTerm();

    List<Boolean> changing = new CopyOnWriteArrayList<>();
    RaftNode other = apps.get(IDS.get((IDS.indexOf(id) + 1) % IDS.size())).node();
    other.whenReady().await();
    other
        .events()
        .handler(event -> other.status().map(now -> changing.add(now.isLeaderChanging())));

    GracefulStop.of(instances.get(id)).setDelayMs(0).withdraw().await();

    Await.until("the change on a follower", () -> changing.contains(true));
    Await.until("its end", () -> !other.status().await().isLeaderChanging());
    assertThat(get(health)).contains("DOWN", id + " is shutting down");
    Await.until("a successor", () -> app.node().status().await().getTerm() > term);
    assertThat(app.apply(new Add("a", 1)).await()).isEqualTo(1);
  }

  @Test
  void aLeaderWithATaskKeepsItsLeadershipUntilThatHasStopped() throws Exception {
    startAll();
    String id = Await.value("a leader", () -> apps.get("n1").node().status().await().getLeaderId());
    RaftNode leader = apps.get(id).node();
    Promise<Void> started = Promise.promise();
    Promise<String> leaderAtStop = Promise.promise();
    apps.get(id)
        .whileLeader(
            term ->
                new VerticleBase() {
                  @Override
                  public Future<?> start() {
                    return Future.succeededFuture(started.tryComplete());
                  }

                  @Override
                  public Future<?> stop() {
                    return leader.status().map(now -> leaderAtStop.tryComplete(now.getLeaderId()));
                  }
                });
    started.future().await();

    GracefulStop.of(instances.get(id)).setDelayMs(0).stop().await();

    assertThat(leaderAtStop.future().await()).isEqualTo(id);
  }

  @Test
  void aWithdrawnHostIsNotReadyAndPassesOnItsLeaderships() throws Exception {
    shared.put("console", 0);
    List<Future<AppGroups>> starts =
        IDS.stream().map(id -> AppGroups.start(newVertx(id), Shop.MODEL, config(id))).toList();
    List<AppGroups> nodes = Future.all(starts).await().list();
    RaftHost first = nodes.get(0).host();
    Await.until("all nodes", () -> first.status().await().nodes().stream().allMatch(NodeInfo::up));
    first.createGroup("t1", new GroupOptions().setReplicaCount(3)).await();
    for (AppGroups node : nodes) {
      node.group("t1").read(new Total("a")).await();
    }
    String id = Await.value("a leader", () -> first.replica("t1").status().await().getLeaderId());
    AppGroups leader = nodes.get(IDS.indexOf(id));

    GracefulStop.of(instances.get(id)).setDelayMs(0).withdraw().await();

    assertThat(get(leader.consoleUrl().replace("raft/", "health"))).contains("is shutting down");
    Await.until(
        "a successor", () -> !id.equals(first.replica("t1").status().await().getLeaderId()));
    assertThat(leader.group("t1").apply(new Add("a", 1)).await()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRemoteCallerFinishesItsCallsAndEndsItsSession(boolean closesVertx) {
    shared.put("transport.serveClients", true);
    startAll();
    Vertx vertx = newVertx("caller");
    RemoteApp remote = RaftApp.connect(vertx, Shop.MODEL, shared.getString("members"));
    remote.apply(new Hold("A1", 10L * Await.TIMEOUT_MS)).await();
    Future<Long> inFlight = remote.apply(new Add("a", 1));

    (closesVertx ? vertx.close() : GracefulStop.install(vertx).setDelayMs(0).stop()).await();

    assertThat(inFlight.result()).isEqualTo(1);
    assertThat(apps.get("n1").read(new Seats()).await()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"EVENT_LOOP, false", "WORKER, false", "EVENT_LOOP, true"})
  void verticlesCanStillWriteWhileTheyStop(ThreadingModel threading, boolean closesVertx) {
    shared.put("stateMachineThreading", threading.name());
    Future.all(start("n2"), start("n3")).await();
    RaftApp<Shop> app = new RaftApp<>(Shop.MODEL, new RaftAppOptions(config("n1")));
    Vertx vertx = newVertx("n1");
    VerticleBase flushing =
        new VerticleBase() {
          @Override
          public Future<?> stop() {
            return app.apply(new Add("a", 1)).compose(first -> app.apply(new Add("a", 1)));
          }
        };
    vertx
        .deployVerticle(
            main ->
                vertx
                    .deployVerticle(app)
                    .compose(
                        id ->
                            vertx.deployVerticle(
                                flushing, new DeploymentOptions().setThreadingModel(threading))))
        .await();
    app.whenReady().await();
    GracefulStop stop = GracefulStop.install(instances.get("n1")).setDelayMs(0);
    assertThat(GracefulStop.install(instances.get("n1"))).isSameAs(stop);

    try (Warnings warnings = new Warnings()) {
      (closesVertx ? vertx.close() : stop.stop()).await();
      assertThat(warnings.containing("shutdown")).isEmpty();
    }

    assertThat(stop.isStopping()).isTrue();
    assertThat(instances.get("n1").deploymentIDs()).isEmpty();
    assertThat(apps.get("n2").read(new Total("a")).await()).isEqualTo(2);
  }

  private void write(RaftApp<Shop> app) {
    app.apply(new Add("a", 1))
        .onComplete(
            done -> {
              if (done.succeeded()) {
                acknowledged.incrementAndGet();
              } else {
                failures.add(done.cause());
              }
              if (done.succeeded() && !loadEnds) {
                write(app);
              } else {
                writers.decrementAndGet();
              }
            });
  }

  private void load(String id) {
    writers.addAndGet(WRITERS);
    for (int i = 0; i < WRITERS; i++) {
      write(apps.get(id));
    }
  }

  private void awaitWrites() {
    long goal = acknowledged.get() + 100;
    Await.until("more writes", () -> acknowledged.get() >= goal);
  }

  @Test
  @Tag("long")
  void aRollingRestartUnderLoadGivesNoUnknownOutcome() {
    shared.put("console", 0);
    startAll();
    IDS.forEach(this::load);

    for (String id : IDS) {
      // Every stop hits the leader, which is the harder case.
      Await.until(
          id + " leads, and may be stopped",
          () -> {
            RaftStatus status = apps.get(id).node().status().await();
            if (status.getLeaderId() != null && !id.equals(status.getLeaderId())) {
              apps.get(status.getLeaderId()).node().transferLeadership(id).otherwiseEmpty().await();
            }
            String check = get(apps.get(id).consoleUrl() + "api/v1/safe-to-stop?nodes=" + id);
            return status.isLeaderReady() && new JsonObject(check).getBoolean("safe");
          });
      awaitWrites();
      instances.get(id).close().await();
      awaitWrites();
      start(id).compose(deployed -> apps.get(id).whenReady()).await();
      load(id);
    }
    loadEnds = true;
    Await.until("the last replies", () -> writers.get() == 0);

    assertThat(failures).isNotEmpty().hasOnlyElementsOfType(RaftException.Rejected.class);
    assertThat(apps.get("n1").read(new Total("a")).await()).isEqualTo(acknowledged.get());
  }

  @Test
  void groupsStartFromTheSameConfigurationAndStopWithVertx() throws Exception {
    shared.put("console", 0).put("multiRaft.groupsMax", 7).put("multiRaft.balanceLeaders", false);
    shared.put("multiRaft.zone", "eu-1a");
    List<Future<AppGroups>> starts =
        IDS.stream().map(id -> AppGroups.start(newVertx(id), Shop.MODEL, config(id))).toList();
    List<AppGroups> nodes = Future.all(starts).await().list();
    AppGroups first = nodes.get(0);
    assertThat(first.host().options().getZone()).isEqualTo("eu-1a");
    Await.until(
        "all nodes", () -> first.host().status().await().nodes().stream().allMatch(NodeInfo::up));
    first.host().createGroup("t1", new GroupOptions().setReplicaCount(3)).await();
    assertThat(first.group("t1").apply(new Add("a", 5)).await()).isEqualTo(5);
    assertThat(get(first.consoleUrl() + "api/v1/groups")).contains("t1");
    assertThat(get(first.consoleUrl().replace("raft/", "metrics"))).contains("raft_");
    assertThat(first.host().status().await().budget().groupsMax()).isEqualTo(7);
    RaftStatus before =
        Await.value(
            "the leader",
            () -> first.host().replica("t1").status().await(),
            status -> status.getLeaderId() != null);
    int leader = IDS.indexOf(before.getLeaderId());
    AtomicLong lastTerm = new AtomicLong();
    nodes
        .get(leader)
        .host()
        .replica("t1")
        .events()
        .handler(event -> lastTerm.accumulateAndGet(event.getTerm(), Math::max));
    nodes.get(leader).group("t1").apply(new Add("b", 1)).await();
    Future<Long> inFlight = nodes.get(leader).group("t1").apply(new Add("a", 1));

    instances.get(before.getLeaderId()).close().await();

    assertThat(inFlight.await()).isEqualTo(6);
    Await.until("the successor's term", () -> lastTerm.get() > before.getTerm());
    nodes.get(leader).close().await();
    AppGroups other = nodes.get((leader + 1) % 3);
    assertThat(other.group("t1").read(new Total("a")).await()).isEqualTo(6);
    other.close().await();
    assertThat(instances.get(other.host().nodeId()).deploymentIDs()).isEmpty();
  }

  @Test
  void theOptionsOfManyGroupsAreNeverIgnored() {
    assertThatThrownBy(AppGroups.start(newVertx("n2"), Shop.MODEL, new JsonObject())::await)
        .hasMessageContaining("lacks nodeId");
    assertThatThrownBy(new RaftAppOptions(config("n1").put("multiRaft.nodeId", "x"))::validate)
        .hasMessageContaining("multiRaft.nodeId is set");
    shared.put("multiRaft.groupsMax", 7);
    assertThatThrownBy(start("n1")::await).hasMessageContaining("a RaftApp runs one group");
  }
}
