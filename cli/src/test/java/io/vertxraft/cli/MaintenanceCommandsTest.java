package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests and exit codes of the commands that remove data for good. */
class MaintenanceCommandsTest {
  private final ScriptedConsole console = new ScriptedConsole();
  private final StringWriter out = new StringWriter();

  MaintenanceCommandsTest() throws IOException {}

  @AfterEach
  void close() {
    console.close();
  }

  private int run(String command, String... options) {
    return RaftCtl.commandLineFor(new ScriptedStreams(), command)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(out, true))
        .execute(
            Stream.of(List.of(command, "--url", console.url()), List.of(options))
                .flatMap(List::stream)
                .toArray(String[]::new));
  }

  private JsonObject request() {
    return new JsonObject(console.requests.get(console.requests.size() - 1).body());
  }

  private static JsonObject done(String name, long count) {
    return JsonObject.of("outcome", "DONE", "text", "done", "result", JsonObject.of(name, count));
  }

  @Test
  void aDeletionThatKeepsValuesExitsWithOne() {
    console.on("api/v1/actions/delete-discarded", done("kept", 0));
    assertThat(run("delete-discarded")).isZero();

    console.on("api/v1/actions/delete-discarded", done("kept", 3));
    assertThat(run("delete-discarded")).isOne();
  }

  @Test
  void aPurgeThatAMemberHasNotFinishedExitsWithOne() {
    JsonObject unfinished = new JsonObject();
    JsonObject answer =
        done("unfinished", 0).put("result", JsonObject.of("unfinished", unfinished));
    console.on("api/v1/actions/purge", answer);
    assertThat(run("purge")).isZero();

    unfinished.put("n3", "it does not answer");
    console.on("api/v1/actions/purge", answer);
    assertThat(run("purge")).isOne();
  }

  @Test
  void aConfirmationSucceedsAndIsForcedOnlyOnRequest() {
    console.on("api/v1/actions/confirm-expiry", done("overdue", 5_000));

    assertThat(run("confirm-expiry")).isZero();
    assertThat(request().getBoolean("force")).isFalse();
    assertThat(run("confirm-expiry", "--force")).isZero();
    assertThat(request().getBoolean("force")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"remove-keys", "erase-replies"})
  void keysAreSelectedByScopeOrAge(String command) {
    console.on("api/v1/actions/" + command, done("keys", 3));

    assertThat(run(command, "--scope", "acme")).isZero();
    assertThat(request().getString("scope")).isEqualTo("acme");
    assertThat(request().getLong("olderThanSeconds")).isNull();
    assertThat(run(command, "--older-than-seconds", "60")).isZero();
    assertThat(request().getLong("olderThanSeconds")).isEqualTo(60);
  }

  @ParameterizedTest
  @ValueSource(strings = {"confirm-expiry", "delete-discarded"})
  void aDryRunThatWouldBeRefusedExitsWithFour(String command) {
    JsonObject effect = JsonObject.of("refusal", "n3 runs another release");
    console.on(
        "api/v1/actions/" + command + "?dryRun=true",
        JsonObject.of("outcome", "DRY_RUN", "text", "would run", "effect", effect));

    assertThat(run(command, "--dry-run")).isEqualTo(4);
    assertThat(out.toString()).contains("would be refused: n3 runs another release");
  }
}
