package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.output.ClusterText;
import io.vertxraft.cli.impl.output.ScreenView;
import io.vertxraft.cli.impl.output.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator looks at a cluster through the console of a host, of this release or an older. */
class ClusterStatusTest extends LiveStory {
  private static final String NODES = "api/v1/nodes";
  private static final String WORST =
      "api/v1/groups?sort=trouble&limit=5&state=failed%2Cno-leader%2Cdegraded%2Cstopped";
  private static final String READ_ONLY =
      "api/v1/groups?sort=trouble&offset=0&limit=50&readOnly=true";
  private static final String HEADLINE = "Degraded: n3 is down; 7 groups are degraded";

  @BeforeEach
  void beAHost() {
    console.on("api/v1/capabilities", capabilities()).on(WORST, list(group()));
  }

  private static JsonObject capabilities() {
    return JsonObject.of("kind", "groups", "host", true, "readOnly", false)
        .put("access", access("The token file is invalid."));
  }

  private static JsonObject access(Object... warnings) {
    return JsonObject.of("warnings", JsonArray.of(warnings));
  }

  private static JsonObject group() {
    return JsonObject.of("groupId", "a", "state", "DEGRADED", "leaderId", "n1", "headline", "slow");
  }

  private static JsonObject list(JsonObject group) {
    return JsonObject.of("states", new JsonObject(), "matching", 7, "groups", JsonArray.of(group));
  }

  private static JsonObject withoutBanner() {
    return new JsonObject(
        """
        {"health": "DEGRADED", "headline": "n3 is down; 7 groups are degraded", "timeMs": 1,
         "clusterId": "shop", "seenFrom": "n1", "counts": {"DEGRADED": 7},
         "nodes": [
          {"nodeId": "n1", "up": true, "address": "a:1", "replicas": 7, "leaders": 7,
           "contactAgeMs": 0, "draining": true, "decommissioning": false},
          {"nodeId": "n3", "up": false, "address": "c:1", "replicas": 7, "leaders": 2,
           "contactAgeMs": -1, "draining": false, "decommissioning": false}],
         "operations": [
          {"kind": "DRAIN", "nodeId": "n1", "finished": false, "done": 1, "remaining": 7},
          {"kind": "REBALANCE", "finished": true, "done": 1, "remaining": 0}],
         "alarms": [{"text": "n3 does not answer"}]}
        """);
  }

  private static JsonObject current() {
    JsonObject warning =
        JsonObject.of("text", "A port is open. The token file is invalid.")
            .put("nodeIds", JsonArray.of("n1", "n2"));
    return withoutBanner()
        .put("warnings", JsonArray.of(warning))
        .put("access", access("The token file is invalid.", "The audit file is full."))
        .put(
            "banner",
            JsonObject.of(
                "title", "Degraded", "effect", "All is writable.", "nextStep", "Start n3."));
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "nodes"})
  void the_cluster_is_shown_with_each_warning_once(String command) {
    console.on(NODES, current());

    assertThat(raftctl(command)).as(err()).isEqualTo(ExitCodes.UNHEALTHY);
    assertThat(out())
        .isEqualToNormalizingNewlines(
            """
            Degraded: n3 is down; 7 groups are degraded
            cluster shop, seen from n1
            All is writable.
            Next step: Start n3.

            NODE  STATUS       ADDRESS  REPLICAS  LEADERS  CONTACT
            n1    up,draining  a:1             7        7     0 ms
            n3    down         c:1             7        -    never

            the drain of n1: 1 of 8 transfers done

            GROUP  STATE     LEADER  HEADLINE
            a      degraded  n1      slow
            ... and 6 more: raftctl groups --state failed,no-leader,degraded,stopped

            WARNING: n3 does not answer
            WARNING: A port is open. The token file is invalid. (on n1, n2)
            WARNING: The audit file is full.
            """);
    assertThat(raftctl(command, "--json")).isEqualTo(ExitCodes.UNHEALTHY);
    assertThat(new JsonObject(out())).isEqualTo(current());
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "nodes"})
  void a_host_is_shown_even_if_it_cannot_list_its_groups(String command) {
    console.on(NODES, withoutBanner().put("health", "NO_LEADER"));
    console.on(WORST, 503, JsonObject.of("error", "too many listings"));

    assertThat(raftctl(command)).as(err()).isEqualTo(ExitCodes.NO_LEADER);
    assertThat(out())
        .startsWith("No leader: n3 is down")
        .containsPattern("n3 +down +c:1 +7 +- ")
        .contains("cannot be listed", "too many listings")
        .doesNotContain("null");
  }

  @Test
  void nodes_are_ordered_by_zone_and_a_paused_repair_says_why() {
    JsonObject cluster = current();
    cluster.getJsonArray("nodes").getJsonObject(0).put("zone", "west");
    cluster.getJsonArray("nodes").getJsonObject(1).put("zone", "east");
    JsonObject repair =
        JsonObject.of("kind", "REPAIR", "finished", false, "done", 1, "remaining", 2);
    cluster.put(
        "operations",
        JsonArray.of(
            repair.copy().put("nodeId", "n3").put("pauseReason", "n2 is short of heap"),
            repair.copy().put("nodeId", "*")));
    console.on(NODES, cluster);

    assertThat(raftctl("status")).as(err()).isEqualTo(ExitCodes.UNHEALTHY);
    assertThat(out())
        .containsSubsequence(
            "east",
            "west",
            "the repair of n3: paused with 1 of 3 moves done: n2 is short of heap",
            "the addition of missing replicas: 1 of 3 moves done");
  }

  @Test
  void a_rebalance_sends_a_number_of_replicas_only_if_it_has_one() {
    JsonObject report = JsonObject.of("finished", true, "steps", new JsonArray());
    console.on(
        "api/v1/actions/rebalance",
        JsonObject.of("outcome", "DONE", "text", "ok", "result", report));

    assertThat(raftctl("nodes", "rebalance", "--replicas", "3")).as(err()).isZero();
    assertThat(console.requests)
        .last()
        .returns("{\"replicaCount\":3}", ScriptedConsole.Request::body);
    assertThat(raftctl("nodes", "rebalance")).as(err()).isZero();
    assertThat(console.requests).last().returns("{}", ScriptedConsole.Request::body);
  }

  @Test
  void a_group_prints_an_advertised_warning_once() {
    JsonObject alert = current().getJsonArray("warnings").getJsonObject(0);
    console.on(
        "api/v1/state",
        ScriptedConsole.state("HEALTHY", "Healthy")
            .put("access", current().getValue("access"))
            .put("warnings", JsonArray.of(alert))
            .put("alerts", JsonArray.of(alert.copy().put("severity", "WARNING"))));

    assertThat(raftctl("status")).as(err()).isZero();
    assertThat(out())
        .containsOnlyOnce("The token file is invalid.")
        .contains("(on n1, n2)", "WARNING: The audit file is full.");
  }

  @Test
  void watching_prints_changes_and_outlasts_a_console_that_is_unavailable() {
    AtomicInteger calls = new AtomicInteger();
    JsonObject healthy = withoutBanner().put("health", "HEALTHY").put("headline", "7 groups");
    console.on(
        NODES,
        exchange -> {
          int call = calls.incrementAndGet();
          String body = (call > 3 ? healthy : current()).encode();
          ScriptedConsole.send(exchange, call == 3 ? 503 : 200, "application/json", body);
        });

    assertThat(raftctl("watch", "--plain", "--count=3", "--poll-ms=1", "--reconnect-ms=1"))
        .as(err())
        .isZero();
    assertThat(out().lines())
        .satisfiesExactly(
            line -> assertThat(line).endsWith(HEADLINE),
            line -> assertThat(line).endsWith("is unavailable: reconnecting"),
            line -> assertThat(line).endsWith("Healthy: 7 groups"));
  }

  @Test
  void watching_continues_on_another_host() throws IOException {
    console.on(
        NODES,
        exchange -> {
          console.on(NODES, lost -> lost.close());
          ScriptedConsole.send(exchange, 200, "application/json", current().encode());
        });
    try (ScriptedConsole other = new ScriptedConsole()) {
      other.on(NODES, current().put("seenFrom", "n2"));
      String urls = console.url() + "," + other.url();

      assertThat(raftctl("watch", "--json", "--count=2", "--poll-ms=1", "--url", urls))
          .as(err())
          .isEqualTo(ExitCodes.UNHEALTHY);
      assertThat(out().lines().map(line -> new JsonObject(line).getString("seenFrom")))
          .containsExactly("n1", "n2");
    }
  }

  @Test
  void a_terminal_shows_the_whole_cluster() {
    StringWriter screen = new StringWriter();
    try (ScreenView view =
        new ScreenView(new PrintWriter(screen), () -> new Terminal.Size(40, 100), true, "url")) {
      JsonObject event = JsonObject.of("sequence", 1, "type", "NODE_DOWN", "text", "n3 is silent");
      view.show(
          new ClusterText(current().put("events", JsonArray.of(event)), access(), list(group())));
    }

    assertThat(screen.toString())
        .contains("\u001b[1;33m" + HEADLINE, "Next step: Start n3.", "a      degraded")
        .containsPattern("NODE_DOWN +n3 is silent");
  }

  @Test
  void read_only_mode_goes_to_the_root_of_a_host_that_has_the_action() {
    assertThat(raftctl("read-only", "on")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("too old to run this action on all groups", "--group");

    console.on("api/v1/capabilities", capabilities().put("readOnly", true));
    assertThat(raftctl("read-only", "on")).isEqualTo(ExitCodes.REFUSED);
    assertThat(err()).contains("set console.actions=true");

    console.on("api/v1/actions/read-only", JsonObject.of("outcome", "DONE", "text", "switched"));
    assertThat(raftctl("read-only", "on")).as(err()).isZero();
    assertThat(console.requests)
        .last()
        .returns("{\"enabled\":true}", ScriptedConsole.Request::body);
  }
}
