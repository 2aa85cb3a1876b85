package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With several endpoints raftctl fails over, but never repeats an action that may have run. */
class EndpointsTest extends LiveStory {
  private static final JsonObject DONE = JsonObject.of("outcome", "DONE", "text", "n2 leads");
  private static final JsonObject RUNNING =
      JsonObject.of("outcome", "RUNNING", "text", "Voters: 1 → 2.", "runId", "r");

  private ScriptedConsole second;

  @BeforeEach
  void openSecond() throws IOException {
    second = new ScriptedConsole();
    console.on("api/v1/health", JsonObject.of("seenFrom", "n1"));
    second.on("api/v1/health", JsonObject.of("seenFrom", "n2"));
    second.on("api/v1/state", ScriptedConsole.state("HEALTHY", "Healthy"));
    second.on("api/v1/actions/step-down", DONE);
  }

  @AfterEach
  void closeSecond() {
    second.close();
  }

  private int onBoth(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--url", console.url() + "," + second.url()));
    return raftctl(all.toArray(String[]::new));
  }

  private static long posts(ScriptedConsole at) {
    return at.requests.stream().filter(request -> request.method().equals("POST")).count();
  }

  @Test
  void a_member_that_is_down_is_skipped() {
    console.close();

    assertThat(onBoth("status")).as(err()).isZero();
    assertThat(onBoth("transfer")).as(err()).isZero();

    second.close();
    assertThat(onBoth("transfer")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err())
        .contains("all 2 endpoints failed", console.url(), second.url())
        .doesNotContain("unknown");
  }

  @Test
  void a_member_that_knows_a_leader_is_preferred() {
    console.on("api/v1/health", 503, JsonObject.of("seenFrom", "n1"));
    console.on("api/v1/state", ScriptedConsole.state("NO_LEADER", "Partitioned"));

    assertThat(onBoth("status")).as(out()).isZero();
  }

  @Test
  void a_witness_is_used_only_if_no_data_member_answers() {
    console.on("api/v1/health", JsonObject.of("seenFrom", "n1", "witness", true));
    console.on("api/v1/actions/step-down", DONE);
    second.on("api/v1/health", 429, JsonObject.of("seenFrom", "n2"));

    assertThat(onBoth("transfer")).as(err()).isZero();
    assertThat(posts(console)).isZero();

    second.close();
    assertThat(onBoth("transfer")).as(err()).isZero();
  }

  @Test
  void a_read_and_a_dry_run_are_repeated_elsewhere() {
    console
        .on("api/v1/state", HttpExchange::close)
        .on("api/v1/actions/step-down?dryRun=true", HttpExchange::close);
    second.on("api/v1/actions/step-down?dryRun=true", JsonObject.of("outcome", "DRY_RUN"));

    assertThat(onBoth("status")).as(err()).isZero();
    assertThat(onBoth("transfer", "--dry-run")).as(err()).isZero();
  }

  @Test
  void an_action_without_an_answer_is_not_repeated() {
    console.on("api/v1/actions/step-down", HttpExchange::close);
    assertThat(onBoth("transfer")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("the outcome of step-down is unknown");

    console.on("api/v1/actions/step-down", 504, new JsonObject());
    assertThat(onBoth("transfer")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("the outcome of step-down is unknown");

    assertThat(posts(console)).isEqualTo(2);
    assertThat(posts(second)).isZero();
  }

  @Test
  void a_denial_does_not_fail_over() {
    console.on("api/v1/actions/step-down", 403, JsonObject.of("error", "admin is required"));

    assertThat(onBoth("transfer")).isEqualTo(ExitCodes.REFUSED);
    assertThat(posts(second)).isZero();
  }

  private static JsonObject members(String... voters) {
    JsonArray list = new JsonArray();
    for (String id : voters) {
      list.add(JsonObject.of("nodeId", id, "host", "h", "port", 1));
    }
    return JsonObject.of("voters", list, "answering", JsonArray.of("n1"));
  }

  @Test
  void a_membership_change_is_followed_after_its_console_has_restarted() {
    AtomicInteger looks = new AtomicInteger();
    console.on("api/v1/actions/members", 202, RUNNING);
    console.on("api/v1/state", JsonObject.of("change", JsonObject.of("text", "Adding n4: 62 %")));
    console.on("api/v1/members", 503, new JsonObject());
    second.on(
        "api/v1/members",
        exchange -> {
          JsonObject now =
              looks.incrementAndGet() < 2
                  ? members("n1").put("changing", true)
                  : members("n1", "n4");
          ScriptedConsole.send(exchange, 200, "application/json", now.encode());
        });

    assertThat(onBoth("members", "add", "n4=h:1")).as(err()).isZero();
    assertThat(err()).contains("in progress: Voters: 1 -> 2.", "Adding n4: 62 %");
    assertThat(out()).contains("The members are n1, n4.");

    assertThat(onBoth("members", "add", "n5=h:1")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("has not taken effect");

    assertThat(onBoth("members", "move", "n4", "h:1")).as(err()).isZero();
    assertThat(out()).contains("The move is complete. Correct the address");
    assertThat(onBoth("members", "move", "n4", "h:2")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(posts(second)).isZero();
  }

  @Test
  void safe_to_stop_waits_on_request_and_needs_a_member() {
    AtomicInteger checks = new AtomicInteger();
    console.on(
        "api/v1/safe-to-stop?nodes=n2",
        exchange -> {
          boolean safe = checks.incrementAndGet() > 2;
          String body = JsonObject.of("safe", safe, "text", safe ? "Safe." : "Not safe.").encode();
          ScriptedConsole.send(exchange, safe ? 200 : 409, "application/json", body);
        });

    assertThat(onBoth("safe-to-stop", "n2")).isEqualTo(ExitCodes.NO_LEADER);
    assertThat(onBoth("safe-to-stop", "n2", "--wait", "60")).isZero();
    assertThat(onBoth("safe-to-stop")).isEqualTo(ExitCodes.USAGE);
    assertThat(onBoth("safe-to-stop", "")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("a member id is empty");
    assertThat(onBoth("what-if", "--down", "")).isEqualTo(ExitCodes.USAGE);
  }

  @Test
  void long_ids_are_shortened_and_a_dead_leader_has_no_role() {
    String dead = "a".repeat(58) + "-1";
    String alive = "a".repeat(58) + "-2";
    JsonObject leads = JsonObject.of("role", "LEADER", "leaderId", alive);
    JsonObject state =
        ScriptedConsole.state("DEGRADED", dead + " is down")
            .put("nodes", JsonArray.of(JsonObject.of("nodeId", dead, "conditionText", "Down 85 s")))
            .put(
                "members",
                JsonArray.of(
                    JsonObject.of("nodeId", dead, "fresh", false, "status", leads),
                    JsonObject.of("nodeId", alive, "fresh", true, "status", leads)));
    console.on("api/v1/state", state);

    raftctl("status");

    assertThat(out())
        .containsPattern("a{8}\\.\\.a{6}-1 +- .* down 85 s")
        .containsOnlyOnce(" leader ");
    assertThat(out().lines()).allMatch(line -> line.length() <= 160);
  }
}
