package io.vertxraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The requests, output and exit codes of the commands for tasks. */
class TaskCommandsTest {
  private static final String FAILED = "raft.tasks.failed";

  private final ScriptedConsole console = new ScriptedConsole();
  private final ScriptedStreams streams = new ScriptedStreams();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  TaskCommandsTest() throws IOException {}

  @AfterEach
  void close() {
    console.close();
  }

  private int rows(String... args) {
    return RaftCtl.commandLineFor(streams, "rows")
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(
            Stream.of(List.of("rows"), List.of(args), List.of("--url", console.url()))
                .flatMap(List::stream)
                .toArray(String[]::new));
  }

  private void lists(String container, List<JsonObject> rows) {
    console.on(
        "api/v1/rows/read",
        JsonObject.of("container", container, "total", rows.size(), "rows", new JsonArray(rows)));
  }

  private static List<JsonObject> keys(int count) {
    return IntStream.range(0, count).mapToObj(i -> JsonObject.of("key", "mail:" + i)).toList();
  }

  private List<JsonObject> changes() {
    return console.requests.stream()
        .filter(request -> request.target().endsWith("-tasks"))
        .map(request -> new JsonObject(request.body()))
        .toList();
  }

  @Test
  void theListedTasksAreRetriedBatchAfterBatch() {
    lists(FAILED, keys(507));
    console.on(
        "api/v1/rows/retry-tasks",
        exchange -> {
          int batch = changes().size();
          JsonObject reply =
              JsonObject.of("tasks", batch < 3 ? 250 : 7, "next", batch == 1 ? "0a" : null);
          ScriptedConsole.send(exchange, 200, "application/json", reply.encode());
        });

    assertThat(rows("retry-tasks", "--tag", "mail")).isZero();

    assertThat(changes())
        .map(each -> each.getJsonArray("keys").size() + " " + each.getString("after"))
        .containsExactly("500 null", "500 0a", "7 null");
    assertThat(err.toString()).startsWith("507 failed tasks to retry");
    assertThat(out.toString().strip())
        .isEqualTo("{\"container\":\"raft.tasks.failed\",\"tasks\":507}");
  }

  @Test
  void aDryRunOrADeclinedQuestionChangesNothing() {
    lists(FAILED, keys(2));
    assertThat(rows("remove-tasks", "--tag", "mail", "--dry-run")).isZero();
    streams.terminal = true;
    streams.input = "n\n".getBytes(UTF_8);

    assertThat(rows("remove-tasks", "--tag", "mail")).isEqualTo(4);

    assertThat(err.toString()).contains("2 failed tasks to remove", "Continue? [y/N]");
    assertThat(changes()).isEmpty();
  }

  @Test
  void aRemovalNeedsAnIdOrATagAndAnOptionForAWaitingTask() {
    lists("raft.tasks", keys(1));
    console.on("api/v1/rows/remove-tasks", JsonObject.of("tasks", 1));

    assertThat(rows("remove-tasks")).isEqualTo(2);
    assertThat(rows("remove-tasks", "--row", "0", "--tag", "mail")).isEqualTo(2);
    assertThat(rows("remove-tasks", "--row", "0")).isEqualTo(4);
    assertThat(changes()).isEmpty();
    assertThat(rows("remove-tasks", "--row", "0", "--waiting")).isZero();
    assertThat(changes()).map(each -> each.getString("container")).containsExactly("raft.tasks");
  }

  @Test
  void aTaskIsShownWithoutControlCharactersAndAMissingOneExitsWithOne() {
    JsonObject task =
        JsonObject.of("id", "7", "tag", "mail", "key", "ada", "state", "WAITING", "attempts", 2)
            .put("waitsForKey", true)
            .put("error", "down\u001b[2J")
            .put("value", "{\"to\":\"ada\"}");
    lists("raft.tasks", List.of(JsonObject.of("task", task)));

    assertThat(rows("tasks", "7")).isZero();

    assertThat(out.toString())
        .containsSubsequence("mail", "ada", "waiting", "2", "after its key", "down", "{\"to\"")
        .doesNotContain("\u001b");
    lists("raft.tasks", List.of());
    assertThat(rows("tasks", "8")).isOne();
  }
}
