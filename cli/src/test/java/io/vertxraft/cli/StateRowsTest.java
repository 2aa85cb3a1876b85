package io.vertxraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests, output and exit codes of {@code raftctl rows}. */
class StateRowsTest {
  private final ScriptedConsole console = new ScriptedConsole();
  private final ScriptedStreams streams = new ScriptedStreams();
  private final StringWriter err = new StringWriter();

  StateRowsTest() throws IOException {}

  @AfterEach
  void close() {
    console.close();
  }

  private int rows(String... args) {
    return RaftCtl.commandLineFor(streams, "rows")
        .setErr(new PrintWriter(err, true))
        .execute(
            Stream.of(List.of("rows"), List.of(args), List.of("--url", console.url()))
                .flatMap(List::stream)
                .toArray(String[]::new));
  }

  private JsonObject request() {
    return new JsonObject(console.requests.get(console.requests.size() - 1).body());
  }

  @Test
  void getPrintsTheLinesOfASnapshotWithoutControlCharacters() {
    JsonObject row = JsonObject.of("key", "\"é\u001b[2J\"", "value", "0.10000000000000000001");
    console.on(
        "api/v1/rows/read",
        JsonObject.of(
            "container",
            "users",
            "rows",
            JsonArray.of(row),
            "total",
            9,
            "revision",
            7,
            "next",
            "0a"));

    assertThat(rows("get", "byName", "--prefix", "@a", "--reverse")).isZero();

    assertThat(streams.written.toString(UTF_8))
        .isEqualTo(
            "{\"container\":\"users\",\"key\":\"é\\u001b[2J\",\"value\":0.10000000000000000001}\n");
    assertThat(err.toString()).contains("1 of 9 rows at revision 7; continue with --after 0a");
    assertThat(request().getMap()).containsEntry("prefix", "@a").containsEntry("reverse", true);
    // An earlier console refuses a field that it does not know, unless it is null.
    assertThat(request().getValue("duplicates")).isNull();
  }

  @Test
  void putReadsAFileAndReportsAChangedRow(@TempDir Path home) throws IOException {
    Path seen = Files.writeString(home.resolve("seen.json"), "{\"name\": \"A B\"}\n");
    console.on(
        "api/v1/rows/put",
        409,
        JsonObject.of("error", "read it again", "code", "ROW_CHANGED", "outcome", "REFUSED"));

    assertThat(rows("put", "users", "--row", "1", "--expect", "@" + seen, "--value", "{}"))
        .isEqualTo(4);

    assertThat(request().getString("expected")).isEqualTo(Files.readString(seen));
    assertThat(err.toString()).contains("read it again");
  }

  @Test
  void putTakesThePrintedLineFromAFileWithAByteOrderMark(@TempDir Path home) throws IOException {
    String value = "{\"credit\":10.50,\"name\":\"Zoë\"}";
    String line = "{\"container\":\"users\",\"key\":1,\"value\":" + value + "}\r\n";
    Path seen = Files.writeString(home.resolve("seen.json"), '\ufeff' + line);
    JsonObject row = JsonObject.of("key", "1", "value", "1");
    console.on("api/v1/rows/read", JsonObject.of("rows", JsonArray.of(row)));
    console.on("api/v1/rows/put", row);

    assertThat(
            rows(
                "put",
                "users",
                "--row",
                "1",
                "--expect",
                "@" + seen,
                "--value",
                "{\"value\":10.50 ,\"container\":\"users\"}"))
        .isZero();

    assertThat(request().getMap()).containsEntry("expected", value).containsEntry("value", "10.50");
  }

  @Test
  void theLineOfAnotherRowIsRefused() {
    JsonObject row = JsonObject.of("key", "43", "value", "true");
    console.on("api/v1/rows/read", JsonObject.of("rows", JsonArray.of(row)));
    String line = "{\"container\":\"users\",\"key\":42,\"value\":true}";

    assertThat(rows("remove", "users", "--row", "43", "--expect", line)).isEqualTo(2);

    assertThat(err.toString()).contains("the line of another row");
    assertThat(console.requests).hasSize(1);
  }

  @Test
  void aRowWithTheNamesOfALineIsNoLine() {
    String value = "{\"container\":\"MSCU1234565\",\"value\":900}";
    console.on("api/v1/rows/put", JsonObject.of("key", "1", "value", value));

    assertThat(rows("put", "freight", "--row", "1", "--value", value)).isZero();

    assertThat(request().getString("value")).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16"})
  void aFileInAnotherEncodingIsNotSent(String charset, @TempDir Path home) throws IOException {
    Path file = Files.writeString(home.resolve("motto.json"), "\"café\"", Charset.forName(charset));

    assertThat(rows("put", "motto", "--value", "@" + file)).isEqualTo(2);

    assertThat(err.toString()).contains("motto.json", "save it as UTF-8");
    assertThat(console.requests).isEmpty();
  }

  @Test
  void getSendsARangeAndTheFilterOfDuplicates() {
    console.on(
        "api/v1/rows/read", JsonObject.of("rows", JsonArray.of(), "total", 0, "revision", 7));

    assertThat(rows("get", "byName", "--from", "a", "--to", "c", "--duplicates")).isZero();

    assertThat(request().getMap())
        .containsEntry("from", "a")
        .containsEntry("to", "c")
        .containsEntry("duplicates", true);
  }

  @Test
  void aCallWithAnUnknownOutcomeIsNotRepeated() {
    console.on(
        "api/v1/rows/call",
        500,
        JsonObject.of("error", "timeout", "code", "TIMEOUT", "outcome", "UNKNOWN"));

    assertThat(rows("call", "backfill", "--url", console.url())).isEqualTo(5);

    assertThat(err.toString()).contains("is unknown, so it was not repeated");
    assertThat(console.requests).filteredOn(each -> each.method().equals("POST")).hasSize(1);
  }

  @Test
  void aValueThatTheLocaleHasDamagedIsNotSent() {
    assertThat(rows("put", "motto", "--value", "\"caf\ufffd\"")).isEqualTo(2);

    assertThat(err.toString()).contains("LC_ALL");
    assertThat(console.requests).isEmpty();
  }
}
