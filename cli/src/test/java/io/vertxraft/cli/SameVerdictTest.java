package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A plain group and a cluster of hosts in the same condition get the same verdict everywhere. */
class SameVerdictTest {
  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final CommandLine commandLine = RaftCtl.commandLine(new ScriptedStreams());

  enum Condition {
    HEALTHY,
    FOLLOWER_DOWN,
    QUORUM_DOWN,
    READ_ONLY,
    SHUTTING_DOWN,
    LOW_DISK_SPACE,
    FAILED_STATE_MACHINE,
    FAILED_FOLLOWERS
  }

  /**
   * What an operator learns from one node.
   *
   * @param banner its state, severity and writes
   * @param health the HTTP status and the health that {@code api/v1/health} returns
   * @param status the exit code of {@code raftctl status}
   * @param stopAffected that of {@code safe-to-stop} for the follower that has the condition
   * @param stopOther that of {@code safe-to-stop} for the other follower
   */
  private record Verdict(
      String banner, String health, int status, int stopAffected, int stopOther) {}

  private record Response(int status, JsonObject body) {}

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "HEALTHY,              HEALTHY OK AVAILABLE,             200 HEALTHY,   0, 0, 0, 1, 0",
    "FOLLOWER_DOWN,        DEGRADED WARNING AVAILABLE,       429 DEGRADED,  1, 0, 3, 0, 0",
    "QUORUM_DOWN,          QUORUM_LOST CRITICAL UNAVAILABLE, 503 NO_LEADER, 3, 3, 3, NaN, 0",
    "READ_ONLY,            HEALTHY OK READ_ONLY,             200 HEALTHY,   0, 0, 0, 1, 1",
    "SHUTTING_DOWN,        DEGRADED WARNING AVAILABLE,       429 DEGRADED,  1, 0, 3, 0, 0",
    "LOW_DISK_SPACE,       DEGRADED WARNING AVAILABLE,       429 DEGRADED,  1, 0, 3, 0, 0",
    "FAILED_STATE_MACHINE, DEGRADED CRITICAL AVAILABLE,      429 DEGRADED,  1, 0, 3, 0, 0",
    "FAILED_FOLLOWERS,     DEGRADED CRITICAL AVAILABLE,      429 DEGRADED,  1, 3, 3, -1, 0"
  })
  void a_group_and_a_cluster_get_the_same_verdict(
      Condition condition,
      String banner,
      String health,
      int status,
      int affected,
      int other,
      double faultTolerance,
      double readOnly) {
    Verdict expected = new Verdict(banner, health, status, affected, other);
    try (ThreeNodes group = ThreeNodes.plain(vertx);
        ThreeNodes cluster = ThreeNodes.hosted(vertx)) {
      List<String> ofGroup = arrange(group, condition);
      List<String> ofCluster = arrange(cluster, condition);

      // From the leader, and from the follower that is in order, if there is one.
      boolean areBoth =
          condition == Condition.QUORUM_DOWN || condition == Condition.FAILED_FOLLOWERS;
      for (int seer = 0; seer < (areBoth ? 1 : 2); seer++) {
        await("the group", group.url(ofGroup.get(seer)), "state", ofGroup, expected);
        await("the cluster", cluster.url(ofCluster.get(seer)), "nodes", ofCluster, expected);
      }
      awaitGauges(group.metricsOf(ofGroup.get(0)), "raft.", faultTolerance, readOnly);
      awaitGauges(cluster.metricsOf(ofCluster.get(0)), "raft.host.", faultTolerance, readOnly);
    }
  }

  private static void awaitGauges(MeterRegistry meters, String prefix, Double... expected) {
    Await.untilAsserted(
        "the leader's " + prefix + "fault.tolerance and read.only",
        () ->
            assertThat(Stream.of("fault.tolerance", "read.only"))
                .map(name -> meters.get(prefix + name).gauge().value())
                .containsExactly(expected));
  }

  /** Returns the ids of the leader, the other follower and the affected follower. */
  private static List<String> arrange(ThreeNodes nodes, Condition condition) {
    List<String> ids = nodes.leaderFirst();
    String affected = ids.get(2);
    switch (condition) {
      case HEALTHY -> nodes.write();
      case FOLLOWER_DOWN -> nodes.stop(affected).await();
      case QUORUM_DOWN -> Future.join(nodes.stop(affected), nodes.stop(ids.get(1))).await();
      case READ_ONLY -> nodes.onLeader(leader -> leader.setReadOnly(true));
      case SHUTTING_DOWN -> nodes.announceShutdown(affected);
      case LOW_DISK_SPACE -> nodes.fillDisk(affected);
      case FAILED_STATE_MACHINE -> nodes.failStateMachines(List.of(affected));
      case FAILED_FOLLOWERS -> nodes.failStateMachines(ids.subList(1, 3));
    }
    return ids;
  }

  private void await(String subject, String url, String route, List<String> ids, Verdict expected) {
    Await.untilAsserted(
        "the verdict on " + subject,
        () -> {
          StringWriter printed = new StringWriter();
          JsonObject banner = get(url, route).body().getJsonObject("banner", new JsonObject());
          Response health = get(url, "health");
          Verdict verdict =
              new Verdict(
                  String.join(
                      " ",
                      banner.getString("state"),
                      banner.getString("severity"),
                      banner.getString("writes")),
                  health.status() + " " + health.body().getString("health"),
                  raftctl(printed, "status", "--url", url),
                  raftctl(printed, "safe-to-stop", ids.get(2), "--url", url),
                  raftctl(printed, "safe-to-stop", ids.get(1), "--url", url));
          assertThat(verdict).as("%s of %s:%n%s", subject, ids, printed).isEqualTo(expected);
        });
  }

  private int raftctl(StringWriter printed, String... arguments) {
    commandLine.setOut(new PrintWriter(printed, true));
    commandLine.setErr(new PrintWriter(printed, true));
    return commandLine.execute(arguments);
  }

  private static Response get(String url, String route) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url + "api/v1/" + route).toURL().openConnection();
    connection.setReadTimeout(Await.TIMEOUT_MS);
    int status = connection.getResponseCode();
    try (InputStream body =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      return new Response(status, new JsonObject(Buffer.buffer(body.readAllBytes())));
    }
  }
}
