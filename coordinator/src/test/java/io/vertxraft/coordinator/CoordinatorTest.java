package io.vertxraft.coordinator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.Member;
import io.vertxraft.OverflowPolicy;
import io.vertxraft.cli.InProcessRaftCtl;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationLock;
import io.vertxraft.coordination.CoordinationMap;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.PutOptions;
import io.vertxraft.server.impl.RaftServer;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A voter from its command line, with applications as clients and {@code raftctl} as the operator.
 */
class CoordinatorTest {
  @TempDir static Path directory;
  private static RaftServer server;
  private static Vertx vertx;
  private static Member voter;
  private static Coordination web;

  @BeforeAll
  static void start() throws Exception {
    voter = new Member("n1", "127.0.0.1", FreePorts.next());
    String[] flags = {
      "--bootstrap",
      "auto",
      "--id",
      "n1",
      "--members",
      "n1=127.0.0.1:" + voter.getPort(),
      "--http",
      "127.0.0.1:" + FreePorts.next(),
      "--data",
      directory.resolve("n1").toString(),
      "--stop-delay-ms",
      "0"
    };
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    PrintStream writer = new PrintStream(errors, true, UTF_8);
    ServerMain.run(
        new CoordinatorProgram(),
        flags,
        Map.of(),
        writer,
        writer,
        configured -> {
          server = RaftServer.create(configured.options(), configured.application());
          return null;
        });
    assertThat(server).as(errors.toString(UTF_8)).isNotNull();
    server.start().await();
    vertx = Vertx.vertx();
    web = connect("web-1");
  }

  @AfterAll
  static void stop() throws Exception {
    vertx.close().await();
    server.stop().await();
  }

  private static Coordination connect(String name) {
    return Coordination.create(
        vertx,
        new CoordinationOptions()
            .setMembers(List.of(voter))
            .setNodeName(name)
            .setStopTimeoutMs(500)
            .setSessionTimeoutMs(120_000));
  }

  private static String base() {
    return "http://127.0.0.1:" + server.httpPort();
  }

  private static InProcessRaftCtl raftctl(String... words) {
    List<String> arguments = new ArrayList<>(List.of("coordination"));
    arguments.addAll(List.of(words));
    return InProcessRaftCtl.run(
        Map.of("RAFTCTL_URL", base() + "/raft/"), arguments.toArray(String[]::new));
  }

  private static String succeeds(String... words) {
    InProcessRaftCtl run = raftctl(words);
    assertThat(run.exitCode()).as(run.output()).isZero();
    return run.output();
  }

  private static String eventually(Callable<String> text, String pattern) throws Exception {
    return Await.value(
        "the pattern " + pattern, text, Pattern.compile(pattern, Pattern.DOTALL).asPredicate());
  }

  @Test
  void aFullSessionTableEndsNoSession() {
    assertThat(server.node().options().getSessions().getOverflowPolicy())
        .isEqualTo(OverflowPolicy.REJECT);
  }

  @Test
  void anOperatorSeesAHolderAndPassesItsLockToTheWaiter() throws Exception {
    CoordinationLock first = web.lock("invoice-42", 60_000).await();
    Future<CoordinationLock> second = connect("web-2").lock("invoice-42", 120_000);
    eventually(
        () -> succeeds("holders"),
        "lock +invoice-42 +web-1 .* " + first.fencingToken() + " +1 +held");
    assertThat(succeeds("nodes")).contains("web-1", "web-2");

    assertThat(succeeds("release", "invoice-42", "--dry-run"))
        .contains("asks web-1 to release lock 'invoice-42'");
    assertThat(first.isValid()).isTrue();

    succeeds("release", "invoice-42");
    assertThat(second.await().fencingToken()).isGreaterThan(first.fencingToken());
    assertThat(first.isValid()).isFalse();
    eventually(() -> Files.readString(directory.resolve("n1/audit.jsonl")), "release.*invoice-42");
  }

  @Test
  void theConfirmationOfAReleaseCoversTheHolderButNotItsWaiters() throws Exception {
    CoordinationLock first = web.lock("invoice-43", 60_000).await();
    String release = previewVersion("release", "invoice-43");
    String bump = previewVersion("bump-revision", "1000");

    Future<CoordinationLock> second = connect("web-3").lock("invoice-43", 120_000);
    eventually(() -> succeeds("holders", "--filter", "invoice-43"), " +1 +held");
    assertThat(previewVersion("release", "invoice-43")).isEqualTo(release);
    assertThat(previewVersion("bump-revision", "1000")).isEqualTo(bump);

    first.release().await();
    second.await();
    assertThat(previewVersion("release", "invoice-43")).isNotEqualTo(release);
  }

  private static String previewVersion(String command, String argument) {
    return new JsonObject(succeeds(command, argument, "--dry-run", "--json"))
        .getJsonObject("effect")
        .getString("version");
  }

  @Test
  void eachKindHasItsOwnNames() throws Exception {
    web.singleton("mailer", () -> new VerticleBase() {}).await();
    eventually(() -> succeeds("holders", "--filter", "mailer"), "singleton +mailer +web-1");

    InProcessRaftCtl wrongKind = raftctl("release", "mailer");
    assertThat(wrongKind.exitCode()).isEqualTo(4);
    assertThat(wrongKind.output()).contains("lock 'mailer' of cluster 'default' is not held");
    succeeds("release", "mailer", "--kind", "singleton", "--dry-run");
  }

  @Test
  void rowsAreCountedAndPagedAcrossThePagesOfTheState() throws Exception {
    String padding = "x".repeat(1_000);
    Future.all(
            IntStream.range(1_000, 1_600)
                .mapToObj(i -> web.lock("row" + i + padding, 60_000))
                .toList())
        .await();

    assertThat(
            succeeds("holders", "--filter", "row", "--offset", "250", "--limit", "300", "--json"))
        .containsPattern("\"total\" ?: ?600")
        .contains("row1250", "row1549")
        .doesNotContain("row1249", "row1550");
  }

  @Test
  void mapsAndJobsAreListed() throws Exception {
    web.map("prices", Codec.string(), Codec.string()).put("tea", "3").await();
    assertThat(succeeds("maps")).containsPattern("prices +1 +4 B");

    web.job("report").cron("* * * * * *", "UTC").run(run -> Future.succeededFuture());
    eventually(() -> succeeds("jobs"), "report");
    assertThat(succeeds("forget-job", "report", "--dry-run")).contains("job 'report'");
    assertThat(raftctl("forget-job", "reprot").output()).contains("has no job 'reprot'");
  }

  @Test
  void limitsAndTheRevisionCanBeRaised() throws Exception {
    assertThat(succeeds("limits", "--state-bytes-max", "512MiB"))
        .contains("536870912, and waitersMax is 10000");
    assertThat(raftctl("limits", "--waiters-max", "0").output()).contains("give a positive number");
    assertThat(raftctl("limits").exitCode()).isEqualTo(2);

    succeeds("bump-revision", "1000000000");
    assertThat(web.lock("after-restore", 60_000).await().fencingToken())
        .isGreaterThan(1_000_000_000);
    assertThat(succeeds("totals")).contains("512");
    eventually(CoordinatorTest::metrics, "raft_coordination_state_limit_bytes\\S* 5.36870912E8");
  }

  private static String metrics() throws IOException {
    try (InputStream body = URI.create(base() + "/metrics").toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }

  @Test
  void anOperatorInspectsLimitsAndDeletesTheDataOfACluster() throws Exception {
    Coordination former =
        Coordination.create(
            vertx, new CoordinationOptions().setMembers(List.of(voter)).setClusterName("former"));
    CoordinationMap<String, String> map = former.map("prices", Codec.string(), Codec.string());
    map.put("tea", "confidential").await();
    former.counter("visits").addAndGet(42).await();

    assertThat(succeeds("counters")).containsPattern("visits +42 +former");
    assertThat(succeeds("entry", "prices", "hex:746561", "--cluster-name", "former"))
        .contains("12 bytes: confidential");
    succeeds("quota", "former", "1KiB", "--map", "prices");
    assertThat(succeeds("quotas")).containsPattern("former +prices");
    assertThatThrownBy(map.put("coffee", "x".repeat(1_000))::await)
        .hasMessageContaining("quota of 1024 bytes");
    assertThat(raftctl("forget-cluster", "former").output()).contains("has nodes");
    former.close().await();
    succeeds("forget-cluster", "former");

    assertThat(succeeds("counters") + succeeds("maps") + succeeds("quotas"))
        .doesNotContain("former");
    assertThat(
            eventually(
                () -> Files.readString(directory.resolve("n1/audit.jsonl")), "forget-cluster"))
        .doesNotContain("confidential");
  }

  @Test
  void anOperatorStartsAndEndsARun() throws Exception {
    web.job("export")
        .cron("0 0 29 2 *", "UTC")
        .run(run -> run.lost().compose(told -> Future.failedFuture("stopped")))
        .await();
    eventually(() -> succeeds("jobs"), "export");

    succeeds("run-job", "export");
    eventually(() -> succeeds("runs", "--filter", "export"), "RUNNING +web-1");
    succeeds("end-run", "export");
    eventually(() -> succeeds("runs", "--filter", "export"), "ENDED +web-1");
  }

  @Test
  void anEphemeralEntryIsShownWithItsOwner() throws Exception {
    CoordinationOptions options =
        new CoordinationOptions().setMembers(List.of(voter)).setNodeName("owner");
    Coordination owner = Coordination.create(vertx, options);
    CoordinationMap<String, String> map = owner.map("services", Codec.string(), Codec.string());
    map.put("own", "a", new PutOptions().setEphemeral(true)).await();
    map.put("lasting", "b").await();

    assertThat(succeeds("entry", "services", "own"))
        .contains("ends with the session of node 'owner'");
    assertThat(succeeds("entry", "services", "lasting")).doesNotContain("session");
    assertThat(succeeds("nodes")).containsPattern("owner .* default +1 +services");
    map.clear().await();
    assertThat(succeeds("nodes")).doesNotContain("services");
    owner.close().await();
  }
}
