package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GracefulStop;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskOptions;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.services.Mail.Counts;
import io.vertxraft.app.scenarios.services.Mail.Draft;
import io.vertxraft.app.scenarios.services.Mail.Drafts;
import io.vertxraft.app.scenarios.services.Mail.Post;
import io.vertxraft.app.scenarios.services.Mail.Send;
import io.vertxraft.app.scenarios.services.Mail.Sent;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tasks and expiry through real members, hosts and remote callers. */
@Tag("integration")
class ServicesInAGroupTest {
  private final Queue<Task<Send>> attempts = new ConcurrentLinkedQueue<>();
  private final Promise<Void> receiver = Promise.promise();

  private Future<Write<?>> send(Task<Send> task) {
    attempts.add(task);
    return receiver.future().map(new Sent(task.value().text()));
  }

  private static void awaitCounts(AppClient client, Map<String, Long> counts) {
    Await.untilAsserted(
        "the results", () -> assertThat(client.read(new Counts()).await()).isEqualTo(counts));
  }

  private static long rows(RaftNode node, String container) {
    return node.status().await().getContainers().stream()
        .map(JsonObject.class::cast)
        .filter(each -> each.getString("name").equals(container))
        .mapToLong(each -> each.getLong("rows"))
        .sum();
  }

  @Nested
  class OneGroup {
    @RegisterExtension
    final TestCluster cluster =
        TestCluster.of(3, Mail.MODEL)
            .beforeDeploy(app -> app.worker(Send.class, ServicesInAGroupTest.this::send));

    @Test
    void theNextLeaderRepeatsAnAttemptAndOneResultIsApplied() {
      var id = cluster.client().apply(new Post("a")).await();
      Await.until("an attempt", () -> !attempts.isEmpty());
      int before = attempts.size();
      cluster.partition(cluster.leader().node().nodeId());
      Await.until("its repetition", () -> attempts.size() > before);
      cluster.heal();

      receiver.complete();

      awaitCounts(cluster.client(), Map.of("a", 1L));
      assertThat(attempts).map(Task::id).containsOnly(id);
    }

    /** Lets the receiver answer only after a request has had the time to take effect. */
    private void duringAnAttempt(Supplier<Future<Void>> request) {
      cluster.client().apply(new Post("a")).await();
      Await.until("an attempt", () -> !attempts.isEmpty());
      cluster.vertx().setTimer(500, id -> receiver.complete());

      request.get().await();

      assertThat(cluster.client().read(new Counts()).await()).isEqualTo(Map.of("a", 1L));
      assertThat(attempts).hasSize(1);
    }

    @Test
    void aRequestedTransferLetsARunningAttemptFinish() {
      duringAnAttempt(() -> cluster.leader().node().transferLeadership());

      cluster.client().apply(new Post("b")).await();
      awaitCounts(cluster.client(), Map.of("a", 1L, "b", 1L));
    }

    @Test
    void readOnlyModeLetsARunningAttemptFinishAlsoThroughAFollower() {
      duringAnAttempt(() -> cluster.follower().node().setReadOnly(true));

      cluster.follower().node().setReadOnly(false).await();
      cluster.client().apply(new Post("b")).await();
      awaitCounts(cluster.client(), Map.of("a", 1L, "b", 1L));
    }

    @Test
    void theLeaderRemovesARowWithoutAWriteAlsoWithAMemberDown() {
      cluster.client().apply(new Draft("kept", 3_600_000)).await();
      cluster.client().apply(new Draft("gone", 200)).await();
      cluster.killLeader();

      Await.until("the removal", () -> cluster.client().read(new Drafts()).await() == 1);
    }
  }

  @Nested
  class OneMember {
    @RegisterExtension final TestCluster cluster = TestCluster.of(1, Mail.MODEL);

    @Test
    void aWorkerStartsNothingWhileTheGroupIsReadOnly() {
      cluster.client().apply(new Post("a")).await();
      cluster.leader().node().setReadOnly(true).await();
      Await.until(
          "the end of the notice",
          () -> !cluster.leader().node().status().await().getAttributes().containsKey("notice"));
      cluster.leader().worker(Send.class, ServicesInAGroupTest.this::send);
      cluster.client().read(new Counts()).await();
      assertThat(attempts).isEmpty();

      receiver.complete();
      cluster.leader().node().setReadOnly(false).await();

      awaitCounts(cluster.client(), Map.of("a", 1L));
    }

    @Test
    void aStopLetsARunningAttemptFinish() {
      cluster
          .leader()
          .worker(
              Send.class,
              task -> {
                attempts.add(task);
                return cluster.vertx().timer(500).map(new Sent("a"));
              });
      cluster.client().apply(new Post("a")).await();
      Await.until("an attempt", () -> !attempts.isEmpty());

      cluster.restart("n1");

      assertThat(cluster.client().read(new Counts()).await()).isEqualTo(Map.of("a", 1L));
    }
  }

  /** An earlier entry would keep a group whose members report late from its format version. */
  @Test
  void workersAppendNothingBeforeTheFirstWrite() {
    Vertx vertx = PausingClock.install(Vertx.vertx());
    try {
      List<Long> lastIndexes = new ArrayList<>();
      for (RaftModel<Mail> model : List.of(Mail.WITHOUT_TASKS, Mail.MODEL)) {
        RaftApp<Mail> app = new RaftApp<>(model, new RaftAppOptions().setTemporary(true));
        vertx.deployVerticle(app).await();
        Await.until(
            "its format", () -> app.node().status().await().getEffectiveFormatVersion() > 0);
        app.read(new Counts()).await();
        lastIndexes.add(app.node().status().await().getLastIndex());
      }

      assertThat(lastIndexes.get(1)).isEqualTo(lastIndexes.get(0));
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void aResultFollowsAllTimersThatAreDue() {
    record Start(int timers) implements Write<Void> {}
    record Tick() implements Write<Void> {}
    record Seen() implements Write<Void> {}
    RaftModel<Mail> model =
        Mail.MODEL
            .writeVoid(
                "start",
                Start.class,
                (s, w, ctx) -> {
                  IntStream.range(0, w.timers())
                      .forEach(i -> ctx.schedule(Duration.ZERO, new Tick()));
                  ctx.enqueue(new Send("a"), new TaskOptions().setDelay(Duration.ofMillis(1)));
                })
            .writeVoid("tick", Tick.class, (s, w, ctx) -> s.sent().merge("ticks", 1L, Long::sum))
            .writeVoid(
                "seen", Seen.class, (s, w, ctx) -> s.sent().put("seen", s.sent().get("ticks")));
    Vertx vertx = PausingClock.install(Vertx.vertx());
    try {
      RaftApp<Mail> app = new RaftApp<>(model, new RaftAppOptions().setTemporary(true));
      vertx
          .deployVerticle(app.worker(Send.class, task -> Future.succeededFuture(new Seen())))
          .await();

      app.apply(new Start(20_000)).await();

      awaitCounts(app, Map.of("ticks", 20_000L, "seen", 20_000L));
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void aGracefulStopFinishesTheAttemptsBeforeItsLaterSteps() {
    Vertx vertx = PausingClock.install(Vertx.vertx());
    Promise<Map<String, Long>> whenDrained = Promise.promise();
    RaftApp<Mail> app = new RaftApp<>(Mail.MODEL, new RaftAppOptions().setTemporary(true));
    app.worker(Send.class, this::send);
    GracefulStop stop =
        GracefulStop.of(vertx)
            .setDelayMs(0)
            .onWithdraw(
                () -> Future.succeededFuture(vertx.setTimer(500, id -> receiver.complete())))
            .onDrain(() -> app.read(new Counts()).onComplete(whenDrained));
    vertx.deployVerticle(app).await();
    app.apply(new Post("a")).await();
    Await.until("an attempt", () -> !attempts.isEmpty());

    stop.stop().await();

    assertThat(whenDrained.future().result()).isEqualTo(Map.of("a", 1L));
  }

  @Nested
  class Hosts {
    private final Vertx vertx = PausingClock.install(Vertx.vertx());
    @TempDir private Path directory;

    @AfterEach
    void close() {
      vertx.close().await();
    }

    private List<AppGroups> start() {
      List<String> ids = List.of("n1", "n2", "n3");
      String members =
          ids.stream()
              .map(id -> id + "=127.0.0.1:" + FreePorts.next())
              .collect(Collectors.joining(","));
      JsonObject config =
          JsonObject.of("bootstrap", "auto", "members", members)
              .put("multiRaft", JsonObject.of("quiesceAfterMs", 500));
      List<Future<AppGroups>> starts =
          ids.stream()
              .map(id -> config.copy().put("nodeId", id).put("data", directory + "/" + id))
              .map(own -> AppGroups.start(vertx, Mail.MODEL, own))
              .toList();
      return Future.all(starts).await().list();
    }

    @Test
    void quiescentGroupsRetryTheirTasksAndRemoveTheirRows() {
      List<AppGroups> hosts = start();
      WorkerOptions options = new WorkerOptions().setBackoffMs(3_000);
      receiver.complete();
      for (AppGroups each : hosts) {
        each.worker(
            Send.class,
            options,
            task -> task.attempt() == 1 ? Future.failedFuture("down") : send(task));
      }
      AppGroups first = hosts.get(0);
      for (String group : List.of("tasks", "rows")) {
        first.host().createGroup(group, new GroupOptions()).await();
      }

      first.group("tasks").apply(new Post("a")).await();
      first.group("rows").apply(new Draft("a", 2_500)).await();

      // Unlike a read, the status wakes no group.
      Await.until("the retry", () -> rows(first.host().replica("tasks"), "sent") == 1);
      Await.until("the removal", () -> rows(first.host().replica("rows"), "drafts") == 0);
      assertThat(attempts).map(Task::groupId).containsOnly("tasks");
    }
  }
}
