package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Task;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator lists, retries and removes tasks through the console's API. */
@Tag("integration")
class ConsoleTasksTest {
  record State(StateMap<String, String> sent) {}

  record Mail(String text) {}

  /** Its tag begins with that of {@link Mail}, and it has no worker. */
  record Mailing() {}

  record Enqueue(int mails, String text, int mailings) implements Write<Void> {}

  record Sent(String id, String text) implements Write<Void> {}

  record Count() implements Query<Integer> {}

  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .task("mail", Mail.class)
          .task("mailing", Mailing.class)
          .writeVoid(
              "enqueue",
              Enqueue.class,
              (s, w, ctx) -> {
                for (int i = 0; i < w.mails() + w.mailings(); i++) {
                  ctx.enqueue(i < w.mails() ? new Mail(w.text()) : new Mailing());
                }
              })
          .writeVoid("sent", Sent.class, (s, w, ctx) -> s.sent().put(w.id(), w.text()))
          .query("count", Count.class, (s, q) -> s.sent().size());

  private static final String WAITING = "raft.tasks";
  private static final String QUEUE = "raft.tasks.due";
  private static final String FAILED = "raft.tasks.failed";
  private static final WorkerOptions ONCE =
      new WorkerOptions().setAttemptsMax(1).setConcurrency(200);

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final LocalNetwork network = new LocalNetwork();
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Task<Mail>> attempts = new CopyOnWriteArrayList<>();
  private volatile Future<Write<?>> outcome = Future.failedFuture("the receiver is down");
  private List<Member> members = List.of(new Member("a", "localhost", 1));
  private String url;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private Future<Write<?>> send(Task<Mail> task) {
    attempts.add(task);
    return outcome;
  }

  private RaftApp<State> deploy(String id, boolean isReadOnly, Consumer<RaftOptions> more) {
    RaftAppOptions options =
        new RaftAppOptions()
            .setConsole(new AppConsoleOptions().setRows(true).setRowsReadOnly(isReadOnly));
    options.getRaft().setNodeId(id).setMembers(members).setBootstrap(Bootstrap.AUTO);
    more.accept(options.getRaft().setElectionTimeoutMs(300).setHeartbeatIntervalMs(30));
    RaftApp<State> app = new RaftApp<>(MODEL, options, new MemoryStorage(), network.transport());
    vertx.deployVerticle(app.worker(Mail.class, ONCE, this::send)).await();
    url = app.consoleUrl();
    return app;
  }

  private RaftApp<State> withFailed(Enqueue write) {
    RaftApp<State> app = deploy("a", false, raft -> {});
    app.apply(write).await();
    Await.until(() -> total(FAILED) == write.mails());
    return app;
  }

  private JsonObject send(HttpRequest.Builder request) {
    HttpResponse<String> response =
        http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    return new JsonObject(response.body()).put("status", response.statusCode());
  }

  private JsonObject post(String operation, String container, String... fields) {
    JsonObject body = JsonObject.of("container", container);
    for (int i = 0; i < fields.length; i += 2) {
      body.put(fields[i], fields[i + 1]);
    }
    return post(operation, body);
  }

  private JsonObject post(String operation, JsonObject body) {
    return send(
        HttpRequest.newBuilder(URI.create(url + "api/v1/rows/" + operation))
            .headers("Content-Type", "application/json", "X-Raft-Console", "1")
            .POST(HttpRequest.BodyPublishers.ofString(body.encode())));
  }

  private int total(String container) {
    return post("read", container).getInteger("total");
  }

  private JsonObject first(String container) {
    return post("read", container).getJsonArray("rows").getJsonObject(0);
  }

  /** Returns the number of tasks in each batch. */
  private List<Integer> changeAll(String operation, String container) {
    List<Integer> batches = new ArrayList<>();
    String after = null;
    do {
      JsonObject batch = post(operation, container, "tag", "mail", "after", after);
      assertThat(batch.getInteger("status")).as(batch::encode).isEqualTo(200);
      batches.add(batch.getInteger("tasks"));
      after = batch.getString("next");
    } while (after != null);
    return batches;
  }

  private static void assertFails(JsonObject response, int status, String text) {
    assertThat(response.getInteger("status")).as(response::encode).isEqualTo(status);
    assertThat(response.getString("error")).contains(text);
  }

  @Test
  void aModelWithTasksListsTheirContainersWhileTheyAreEmpty() {
    deploy("a", false, raft -> {});

    assertThat(
            post("read", new JsonObject()).getJsonArray("containers").stream()
                .map(JsonObject.class::cast))
        .extracting(each -> each.getString("name") + " " + each.containsKey("tags"))
        .containsExactly("sent false", WAITING + " true", FAILED + " true", "raft.timers false");
    assertThat(post("read", FAILED, "prefix", "mail:").getJsonArray("rows")).isEmpty();
  }

  @Test
  void aRetriedTaskRunsWithItsIdAndAllItsAttempts() {
    RaftApp<State> app = withFailed(new Enqueue(2, "secret", 0));
    JsonObject row = first(FAILED);
    assertThat(row.getString("value")).contains("the receiver is down");
    outcome = Future.succeededFuture(new Sent("one", ""));

    assertThat(post("retry-tasks", FAILED, "key", row.getString("key")).getInteger("tasks"))
        .isOne();

    Await.until(() -> app.read(new Count()).await() == 1);
    assertThat(attempts).hasSize(3).last().isEqualTo(attempts.get(0));
    assertThat(List.of(total(WAITING), total(FAILED))).containsExactly(0, 1);
    assertFails(post("retry-tasks", FAILED, "key", row.getString("key")), 409, "does not exist");
    HttpRequest.Builder audit = HttpRequest.newBuilder(URI.create(url + "api/v1/audit"));
    Await.until(() -> send(audit.copy()).getJsonArray("entries").size() == 2);
    assertThat(send(audit).encode())
        .contains("rows/retry-tasks", "{\"container\":\"raft.tasks.failed\",\"tasks\":1}")
        .doesNotContain("secret", attempts.get(0).id().toString());
  }

  @Test
  void anIdFindsItsTaskInEitherContainerWithItsStateAndTimes() {
    long startMs = System.currentTimeMillis();
    RaftApp<State> app = withFailed(new Enqueue(1, "first", 0));
    outcome = Promise.<Write<?>>promise().future();
    app.apply(new Enqueue(1, "second", 0)).await();
    Await.until(() -> attempts.size() == 2);

    JsonObject page = post("read", WAITING, "prefix", attempts.get(0).id().toString());

    assertThat(page.getString("container")).isEqualTo(FAILED);
    JsonObject failed = page.getJsonArray("rows").getJsonObject(0).getJsonObject("task");
    assertThat(failed.getMap())
        .containsEntry("state", "FAILED")
        .containsEntry("attempts", 1)
        .containsEntry("dueAtMs", null)
        .containsEntry("value", "{\"text\":\"first\"}");
    assertThat(failed.getString("error")).endsWith("the receiver is down");
    assertThat(failed.getLong("failedAtMs")).isBetween(startMs, System.currentTimeMillis());
    JsonObject running = first(WAITING).getJsonObject("task");
    assertThat(running.getMap()).containsEntry("state", "RUNNING").containsEntry("attempts", 1);
    assertThat(running.getLong("sinceMs")).isGreaterThanOrEqualTo(failed.getLong("failedAtMs"));
  }

  @Test
  void aListChangesOnlyItsOwnTasksAndSkipsThoseThatHaveGone() {
    withFailed(new Enqueue(3, "", 0));
    JsonArray keys = JsonArray.of(first(FAILED).getString("key"), "mail:" + new UUID(0, 0));

    JsonObject batch = post("remove-tasks", JsonObject.of("container", FAILED, "keys", keys));

    assertThat(batch.getInteger("tasks")).isOne();
    assertThat(total(FAILED)).isEqualTo(2);
  }

  @Test
  void allTasksOfATagChangeInBatchesAndOnceAlthoughTheyFailAgain() {
    withFailed(new Enqueue(600, "", 0));

    JsonObject batch = post("retry-tasks", FAILED, "tag", "mail");
    Await.until(() -> total(FAILED) == 600);
    JsonObject rest = post("retry-tasks", FAILED, "tag", "mail", "after", batch.getString("next"));
    Await.until(() -> total(FAILED) == 600);

    assertThat(List.of(batch.getInteger("tasks"), rest.getInteger("tasks")))
        .containsExactly(500, 100);
    assertThat(rest.getString("next")).isNull();
    assertThat(attempts).hasSize(1_200);
    assertThat(changeAll("remove-tasks", FAILED)).containsExactly(500, 100);
    assertThat(total(FAILED)).isZero();
  }

  @Test
  void largeTasksAreRetriedAtTheLimitsOfTheStateAndOfAnEntry() {
    RaftApp<State> app =
        deploy("a", false, raft -> raft.setCommandBytesMax(65_536).setStateBytesMax(1 << 20));
    for (int i = 0; i < 5; i++) {
      app.apply(new Enqueue(1, "x".repeat(20_000), 0)).await();
    }
    Await.until(() -> total(FAILED) == 5);
    for (int chars : List.of(50_000, 1_000, 0)) {
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 1_000; i++) {
                  app.apply(new Sent(chars + "/" + i, "x".repeat(chars))).await();
                }
              })
          .hasMessageContaining("stateBytesMax");
    }
    outcome = Future.succeededFuture();

    assertThat(changeAll("retry-tasks", FAILED)).containsExactly(1, 1, 1, 1, 1);

    Await.until(() -> total(WAITING) == 0);
    assertThat(total(FAILED)).isZero();
  }

  @Test
  void removingARunningTaskLeavesNoRowInTheQueueAndDiscardsItsResult() {
    Promise<Write<?>> slow = Promise.promise();
    outcome = slow.future();
    RaftApp<State> app = withFailed(new Enqueue(0, "", 2));
    app.apply(new Enqueue(1, "", 0)).await();
    Await.until(() -> attempts.size() == 1);

    assertThat(changeAll("remove-tasks", WAITING)).containsExactly(1);

    assertThat(List.of(total(WAITING), total(QUEUE))).containsExactly(2, 2);
    long before = app.node().status().await().getAppliedIndex();
    slow.complete(new Sent("late", ""));
    Await.until(() -> app.node().status().await().getAppliedIndex() > before);
    assertThat(app.read(new Count()).await()).isZero();
  }

  @Test
  void noOtherChangeReachesTheContainersOfTheLibrary() {
    withFailed(new Enqueue(1, "", 1));

    for (String name : List.of(WAITING, QUEUE, FAILED)) {
      String key = first(name).getString("key");
      String value = first(name).getString("value");
      assertFails(post("remove", name, "key", key, "expected", value), 400, "remove-tasks");
      assertFails(post("put", name, "key", "mail:1", "value", value), 400, "the library");
    }
    for (String name : List.of(QUEUE, "raft.keys", "sent")) {
      assertFails(post("remove-tasks", name, "tag", "mailing"), 400, "must be");
    }
    assertFails(post("retry-tasks", WAITING, "tag", "mailing"), 400, "must be");
    assertFails(post("remove-tasks", FAILED), 400, "either");
    assertFails(post("remove-tasks", FAILED, "tag", "mail", "key", "mail:1"), 400, "either");
    assertFails(post("remove-tasks", FAILED, "key", "mail:"), 409, "does not exist");
    assertFails(post("remove-tasks", FAILED, "key", first(WAITING).getString("key")), 409, "exist");
    assertThat(post("remove-tasks", FAILED, "tag", "").getInteger("tasks")).isZero();
    assertThat(List.of(total(WAITING), total(QUEUE), total(FAILED))).containsExactly(1, 1, 1);
  }

  @Test
  void aReadOnlyMemberOrLeaderRefuses() {
    members = List.of(new Member("a", "localhost", 1), new Member("b", "localhost", 2));
    RaftApp<State> leader = deploy("b", true, raft -> {});
    List<RaftApp<State>> all = List.of(leader, deploy("a", false, raft -> {}));
    Await.until(
        () -> {
          all.forEach(app -> app.node().transferLeadership("b").otherwiseEmpty().await());
          return all.stream()
              .allMatch(app -> "b".equals(app.node().status().await().getLeaderId()));
        });

    assertFails(post("retry-tasks", FAILED, "tag", "mail"), 422, "the leader");
    url = leader.consoleUrl();
    assertFails(post("remove-tasks", FAILED, "tag", "mail"), 403, "console.rowsReadOnly");
  }

  @Test
  void eachHostedGroupHasItsOwnTasks(@TempDir Path home) {
    JsonObject config =
        JsonObject.of("bootstrap", "auto", "nodeId", "n1", "data", home.toString())
            .put("members", "n1=127.0.0.1:" + FreePorts.next())
            .put("console", new AppConsoleOptions().setRows(true).toJson());
    AppGroups groups = AppGroups.start(vertx, MODEL, config).await();
    groups.worker(Mail.class, ONCE, this::send);
    for (String id : List.of("west", "east")) {
      groups.host().createGroup(id, new GroupOptions().setReplicas("n1")).await();
      groups.group(id).apply(new Enqueue(2, "", 0)).await();
      url = groups.consoleUrl() + "groups/" + id + "/";
      Await.until(() -> total(FAILED) == 2);
    }
    outcome = Future.succeededFuture(new Sent("one", ""));

    assertThat(changeAll("retry-tasks", FAILED)).containsExactly(2);

    Await.until(() -> groups.group("east").read(new Count()).await() == 1);
    url = groups.consoleUrl() + "groups/west/";
    assertThat(total(FAILED)).isEqualTo(2);
    groups.close().await();
  }
}
