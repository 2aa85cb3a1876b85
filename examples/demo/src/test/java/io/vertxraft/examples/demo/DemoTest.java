package io.vertxraft.examples.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.tools.harness.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole demo, played by script. */
class DemoTest {
  @TempDir Path directory;
  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final HttpClient client = vertx.createHttpClient();
  private final Context clientContext = vertx.getOrCreateContext();
  private boolean earlierData;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void aKilledLeaderIsReplacedWithoutLossAndTheExitCodeReportsIt() throws Exception {
    Demo demo = demo("--script", "300ms k, 301ms k, 302ms q", "--election-timeout-ms", "2000");
    vertx.deployVerticle(demo).await();
    assertThat(demo.ended().await()).isZero();
    assertThat(output())
        .containsPattern("n\\d, leader of term \\d+, was killed")
        .contains("there is no leader to kill")
        .containsPattern("fail-over took [\\d,]+ ms: ")
        .containsPattern("acknowledged writes lost: 0 of [\\d,]+, checked on n\\d, n\\d\\R")
        .containsPattern("acknowledged [\\d,]+, lost 0, fail-overs 1 \\(\\d+ ms\\)");
  }

  @Test
  void theKeysOfTheReadmeNeverTakeTwoMembersAway() throws Exception {
    String keys =
        Pattern.compile("`(.)` to")
            .matcher(Files.readString(Path.of("../../README.md")))
            .results()
            .map(key -> key.group(1))
            .collect(Collectors.joining());

    assertThat(keys).as("each fault is followed by its remedy").matches("(kr|ch|a){3,}");
  }

  @Test
  @Tag("long")
  void aMemberIsAddedAndRemovedUnderLoadAndNothingIsLost() throws Exception {
    Demo demo =
        demo(
            "--script",
            "200ms a, 300ms x, 400ms x, 500ms a, 600ms q",
            "--election-timeout-ms",
            "2000");
    vertx.deployVerticle(demo).await();
    assertThat(demo.ended().await()).isZero();
    assertThat(output())
        .containsPattern("n4 is a voter, [\\d,]+ ms after its start; the quorum is now 3 of 4")
        .contains("n4 was removed; the quorum is now 2 of 3")
        .contains("n3 was removed; the quorum is now 2 of 2")
        .containsPattern("n3 is a voter, [\\d,]+ ms after its start; the quorum is now 2 of 3")
        .containsPattern("acknowledged writes lost: 0 of [\\d,]+, checked on n1, n2, n3")
        .contains("fail-overs 0");
    assertThat(directory).isDirectoryNotContaining("glob:**n4");
  }

  @Test
  @Tag("long")
  void withoutAMajorityTheDemoEndsAsNotChecked() throws Exception {
    Demo demo = demo("--script", "1ms k, 2ms f, 3ms q", "--election-timeout-ms", "1000");
    vertx.deployVerticle(demo).await();
    assertThat(demo.ended().await()).isEqualTo(1);
    assertThat(output()).contains("quorum lost", "cannot be checked", "lost not known");
  }

  @Test
  void aGroupThatNeverHadALeaderIsAFailure() throws Exception {
    Demo demo = demo("--seconds", "1", "--election-timeout-ms", "60000");
    vertx.deployVerticle(demo).await();
    assertThat(demo.ended().await()).isEqualTo(1);
    assertThat(output()).contains("the group never had a leader");
  }

  @Test
  void onTheDataOfAnEarlierRunTheLossCheckStatesItsScope() throws Exception {
    earlierData = true;
    Demo demo = demo("--script", "1ms v, 2ms q", "--election-timeout-ms", "500");
    vertx.deployVerticle(demo).await();
    assertThat(demo.ended().await()).isZero();
    assertThat(output())
        .contains("this covers only the current run, not earlier data in the directory");
  }

  @Test
  void theConsoleShowsTheWholeAndEachMember() throws Exception {
    Demo demo = demo("--load", "0");
    vertx.deployVerticle(demo).await();
    String address = demo.consoleAddress();
    for (String path : new String[] {"", "n1/", "n2/", "n3/"}) {
      RequestOptions request =
          new RequestOptions().setMethod(HttpMethod.GET).setAbsoluteURI(address + path);
      assertThat(ask(request, Buffer.buffer()).status()).as(path).isEqualTo(200);
    }
    demo.interrupt();
    assertThat(demo.ended().await()).isZero();
    // A thread of its own prints: only the end of the demo says that all is printed.
    assertThat(output()).contains("console " + address);
  }

  @Test
  @Tag("long")
  void theConsoleInjectsAndRepairsFaults() throws Exception {
    Demo demo = demo("--election-timeout-ms", "2000");
    vertx.deployVerticle(demo).await();
    String address = demo.consoleAddress();
    String leader;
    JsonObject dry;
    do {
      // A leader that has just been elected serves a moment later, and counts on the others later
      // still.
      leader = servingLeader(address);
      dry = act(address, "kill?dryRun=true", new JsonObject().put("member", leader));
    } while (dry.getJsonObject("effect").getInteger("toleratesBefore") < 1);
    assertThat(dry.getJsonObject("effect").getString("text"))
        .isEqualTo(leader + " stops immediately; quorum stays 2 of 3; fault tolerance 1 → 0");
    assertThat(act(address, "kill", new JsonObject().put("member", leader)).getString("text"))
        .isEqualTo(leader + ", the leader, was killed");
    assertThat(act(address, "kill", new JsonObject().put("member", leader)).getString("error"))
        .startsWith(leader + " is ");
    String next = leaderOtherThan(leader, address);
    List<String> haveLed = List.of(leader, next);
    String follower =
        List.of("n1", "n2", "n3").stream()
            .filter(id -> !haveLed.contains(id))
            .findFirst()
            .orElseThrow();
    JsonObject link = new JsonObject().put("from", follower).put("to", next);
    assertThat(act(address, "cut", link).getString("outcome")).isEqualTo("DONE");
    JsonObject slow = new JsonObject().put("member", follower).put("delayMs", 5);
    assertThat(act(address, "slow-disk", slow).getString("outcome")).isEqualTo("DONE");
    assertThat(act(address, "slow-disk", slow.copy().put("delayMs", 0)).getString("error"))
        .isEqualTo("delayMs must be 1 to 60000");
    assertThat(act(address, "heal", new JsonObject()).getString("outcome")).isEqualTo("DONE");
    assertThat(act(address, "heal", new JsonObject()).getString("error"))
        .isEqualTo("no link is cut and no disk is slow");
    JsonObject dead = new JsonObject().put("member", leader);
    // It may still be shutting down.
    JsonObject restarted =
        Await.value(
            "a restart",
            () -> act(address, "restart", dead),
            answer -> "DONE".equals(answer.getString("outcome")));
    assertThat(restarted.getString("text")).isEqualTo(leader + " restarted from its data");
    assertThat(act(address, "add", new JsonObject()).getString("text"))
        .startsWith("n4 is a voter, ");
    JsonObject added = new JsonObject().put("member", "n4");
    assertThat(act(address, "remove", added).getString("text"))
        .isEqualTo("n4 was removed; the quorum is now 2 of 3");
    demo.interrupt();
    assertThat(demo.ended().await()).isZero();
  }

  private JsonObject act(String address, String action, JsonObject parameters) {
    RequestOptions request =
        new RequestOptions()
            .setMethod(HttpMethod.POST)
            .setAbsoluteURI(address + "api/v1/actions/" + action)
            .putHeader("Content-Type", "application/json")
            .putHeader("X-Raft-Console", "1");
    return ask(request, parameters.toBuffer()).body().toJsonObject();
  }

  private record Answer(int status, Buffer body) {}

  /**
   * By one client that stays referenced, or it would be closed when the garbage is collected; on a
   * context of its own, or a body might pass before it is asked for.
   */
  private Answer ask(RequestOptions options, Buffer body) {
    Promise<Answer> answer = Promise.promise();
    clientContext.runOnContext(
        v ->
            client
                .request(options)
                .compose(request -> request.send(body))
                .compose(
                    response ->
                        response.body().map(read -> new Answer(response.statusCode(), read)))
                .onComplete(answer));
    return answer.future().await();
  }

  private String leaderOtherThan(String other, String address) {
    return Await.value(
        "a leader other than " + other,
        () -> leader(address),
        leader -> leader != null && !leader.equals(other));
  }

  /** Who leads and serves, by its own account. */
  private String servingLeader(String address) {
    return Await.value(
        "a leader that serves",
        () -> {
          String leader = leaderOtherThan("nobody", address);
          JsonObject status = state(address + leader + "/").getJsonObject("status");
          return status != null && status.getBoolean("leaderReady", false) ? leader : null;
        });
  }

  /** Who leads, as the console says; null while nobody does. */
  private String leader(String address) {
    return state(address).getString("leaderId");
  }

  /** What a console shows; empty while it has nothing to show. */
  private JsonObject state(String address) {
    RequestOptions request =
        new RequestOptions().setMethod(HttpMethod.GET).setAbsoluteURI(address + "api/v1/state");
    Answer answer = ask(request, Buffer.buffer());
    return answer.status() == 200 ? answer.body().toJsonObject() : new JsonObject();
  }

  @Test
  void aPortInUseIsNamedAndNothingKeepsRunning() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Demo demo = demo("--port", String.valueOf(taken.getLocalPort()));
      Throwable cause =
          vertx
              .deployVerticle(demo)
              .<Throwable>map(id -> null)
              .recover(Future::succeededFuture)
              .await();
      assertThat(cause)
          .hasMessageContaining("127.0.0.1:" + taken.getLocalPort())
          .hasMessageContaining("choose another --port");
      assertThat(vertx.deploymentIDs()).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void withManyGroupsNodesAreKilledAddedAndDrainedWithoutLoss() {
    Playable demo = groups("1s k, 2s r, 3s a, 4s d, 5s q");
    vertx.deployVerticle(demo).await();
    assertThat(demo.ended().await()).as(output()).isZero();
    assertThat(output())
        .contains("20 groups are running", "n4 was added")
        .containsPattern("(?s)(n\\d) was killed.*restarted \\1")
        .containsPattern("n\\d transfers its leaderships")
        .containsPattern("lost or repeated: 0 of [1-9][\\d,]*\\R");
  }

  @Test
  @Tag("long")
  void withManyGroupsAndNoQuorumTheDemoEndsAsNotChecked() {
    Playable demo = groups("3s k, 3s k");
    vertx.deployVerticle(demo).await();
    assertThat(demo.ended().await()).as(output()).isEqualTo(1);
    assertThat(output()).contains("groups that cannot be checked without a quorum");
  }

  private Playable groups(String script) {
    return new GroupsDemo(
        DemoOptions.parse(
            "--groups", "20", "--load", "100", "--election-timeout-ms", "2000", "--script", script),
        environment());
  }

  private Demo demo(String... args) throws Exception {
    return new Demo(DemoOptions.parse(args), environment());
  }

  private Demo.Environment environment() {
    PrintStream printer = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new Demo.Environment(
        directory,
        DemoCluster.addresses(List.of("n1", "n2", "n3")),
        printer,
        false,
        false,
        false,
        100,
        earlierData,
        0);
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }
}
