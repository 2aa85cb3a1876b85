package io.vertxraft.impl.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people set beside a command line counts, or is refused by name. */
class OutsideOptionsTest {
  private static final List<String> FLAGS =
      List.of("--id", "--members", "--election-timeout-ms", "--serve-clients", "--config");

  @TempDir Path directory;

  private OutsideOptions read(Map<String, String> environment, String content) throws IOException {
    Path file = Files.writeString(directory.resolve("n1.conf"), content);
    return OutsideOptions.read("RAFT_KV_", environment, List.of("--config", "" + file), FLAGS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"id\": \"n1\", \"members\": [\"n1=h:1\", \"n2=h:2\"], \"electionTimeoutMs\": 2000}",
        "{\"_\": \"why\", \"ID\": \"n1\", \"members\": {\"n1\": \"h:1\", \"n2\": \"h:2\"},"
            + " \"election_timeout_ms\": 2000}",
        "{\"id\": \"n1\", \"election-timeout-ms\": \"2000\", \"members\":"
            + " [{\"nodeId\": \"n1\", \"host\": \"h\", \"port\": 1}, \"n2=h:2\"]}",
        "// n1\n/* of three */ {\"//\": \"a\", \"//\": \"b\", \"id\": \"n1\", # this node\n"
            + " \"members\": \"n1=h:1,n2=h:2\", \"electionTimeoutMs\": 2000,}",
        """
        ; n1
        id = n1 # this node
        id = n1
        members = n1=h:1,\\
        n2=h:2
        serve-clients = # later
        election-timeout-ms 2000 // slow
        """,
        "# comment\nid = n1\nmembers=n1=h:1,n2=h:2\nelection-timeout-ms: 2000\n",
        "RAFT_KV_ID=\"n1\"\r\nRAFT_KV_MEMBERS='n1=h:1,n2=h:2'\r\nelectionTimeoutMs=2000\r\n",
      })
  void a_file_is_read_in_the_forms_that_people_write(String content) throws IOException {
    OutsideOptions options = read(Map.of(), content);

    assertThat(options.value("--id", ",")).isEqualTo("n1");
    assertThat(options.value("--members", ",")).isEqualTo("n1=h:1,n2=h:2");
    assertThat(options.value("--election-timeout-ms", ",")).isEqualTo("2000");
    assertThat(options.value("--serve-clients", ",")).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "electionTimeoutMs = 50.000",
        "electionTimeoutMs = 50.000 ms",
        "{\"electionTimeoutMs\": 50.000}"
      })
  void a_point_that_may_separate_thousands_is_refused(String content) throws IOException {
    String flag = "--election-timeout-ms";
    String text = read(Map.of(), content).value(flag, ",");

    assertThatThrownBy(() -> OptionText.number(flag, flag, text))
        .hasMessageContaining("such as 50000");
    assertThat(OptionText.number(flag, flag, "1.250s")).isEqualByComparingTo("1250");
  }

  @Test
  void a_variable_counts_before_the_file_and_a_blank_one_does_not() throws IOException {
    OutsideOptions options =
        read(Map.of("RAFT_KV_ID", "n2", "RAFT_KV_MEMBERS", " "), "id=n1\nmembers=n1=h:1");

    assertThat(options.value("--id", ",")).isEqualTo("n2");
    assertThat(options.value("--members", ",")).isEqualTo("n1=h:1");
    assertThat(options.origins("--id is 'n2', one of --members"))
        .startsWith(" (--id is the environment variable RAFT_KV_ID; --members is 'members' in '");
    assertThat(options.origins("--serve-clients is odd")).isEmpty();
  }

  @Test
  void an_empty_protection_is_refused_unless_a_flag_sets_it() {
    Map<String, String> empty = Map.of("RAFT_KV_CREDENTIALS", "");
    List<String> flags = List.of("--id", "--credentials");

    for (List<String> line : List.of(List.of("--credentials", "a"), List.of("--credentials=a"))) {
      assertThat(OutsideOptions.read("RAFT_KV_", empty, line, flags).warnings())
          .singleElement()
          .asString()
          .contains("therefore unused");
    }
    assertThatThrownBy(
            () -> OutsideOptions.read("RAFT_KV_", empty, List.of("--id", "credentials"), flags))
        .hasMessageContaining("turns a protection off");
  }

  @Test
  void the_variable_of_the_file_counts_unless_the_line_names_another() throws IOException {
    Path first = Files.writeString(directory.resolve("first"), "id=n1");
    Path second = Files.writeString(directory.resolve("second"), "id=n2");
    Map<String, String> environment = Map.of("RAFT_KV_CONFIG", first.toString());

    assertThat(OutsideOptions.read("RAFT_KV_", environment, List.of(), FLAGS).value("--id", ","))
        .isEqualTo("n1");
    assertThat(
            OutsideOptions.read("RAFT_KV_", environment, List.of("--config=" + second), FLAGS)
                .value("--id", ","))
        .isEqualTo("n2");
  }

  @Test
  void variables_that_an_orchestrator_sets_are_left_alone_and_unknown_ones_are_reported() {
    OutsideOptions options =
        OutsideOptions.read(
            "RAFT_KV_",
            Map.of(
                "RAFT_KV_SERVICE_HOST", "10.0.0.1",
                "RAFT_KV_PORT", "tcp://10.0.0.1:8101",
                "RAFT_KV_VERSION", "1.2",
                "PATH", "/bin"),
            List.of(),
            FLAGS);

    assertThat(options.warnings())
        .containsExactly(
            "unknown environment variable RAFT_KV_VERSION is unused: correct or remove it");
  }

  @Test
  void a_variable_that_resembles_a_flag_is_refused() {
    assertThatThrownBy(() -> read(Map.of("RAFT_KV_ELECTION_TIMEOUT", "2000"), ""))
        .hasMessage(
            "unknown environment variable RAFT_KV_ELECTION_TIMEOUT; did you mean"
                + " RAFT_KV_ELECTION_TIMEOUT_MS?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "election-timeout=5|unknown option 'election-timeout'; did you mean 'election-timeout-ms'?",
        "'id=a\n\nid=b'|line 3: 'id' appears twice, first in line 1",
        "'id=a\nid='|line 2: 'id' appears twice",
        "{\"id\": \"a\", \"id\": \"b\"}|'id' appears twice",
        "{\"members\": {\"n1\": \"h:1\", \"n1\": \"h:2\"}}|'n1' appears twice",
        "{\"id\": \"a\"} {}|more text after the closing brace",
        "colour=red|unknown option 'colour': remove it",
        "{\"id\": |it is not a JSON object",
        "{\"id\": \"a\", \"ID\": \"b\"}|'ID' appears twice",
        "{\"members\": [{\"nodeId\": \"n1\", \"priority\": 2}]}|a member in 'members' has 'priority'",
        "{\"members\": {\"n1\": {\"host\": \"h\"}}}|'n1' in 'members' must be a string"
            + " or a number",
      })
  void invalid_content_is_refused_with_the_name_of_the_file(String content, String message) {
    assertThatThrownBy(() -> read(Map.of(), content))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("configuration file '" + directory.resolve("n1.conf") + "'")
        .hasMessageContaining(message);
  }

  @Test
  void a_file_that_is_not_there_or_not_in_utf8_is_named() throws IOException {
    assertThatThrownBy(
            () -> OutsideOptions.read("X_", Map.of(), List.of("--config", "/no/such"), FLAGS))
        .hasMessageStartingWith("configuration file '" + Path.of("/no/such") + "' does not exist");
    Path file = directory.resolve("utf-16");
    Files.write(file, "\uFEFFid=n1\r\n".getBytes(StandardCharsets.UTF_16LE));

    assertThatThrownBy(
            () -> OutsideOptions.read("X_", Map.of(), List.of("--config", "" + file), FLAGS))
        .hasMessage("configuration file '" + file + "': it is not UTF-8 text: save it as UTF-8");
  }

  @Test
  void only_the_name_of_a_machine_is_looked_up() {
    assertThat(OwnHost.isName("db-1.example")).isTrue();
    assertThat(List.of("127.0.1.1", "localhost", "::1")).noneMatch(OwnHost::isName);
    // A literal address is somebody's choice, whatever it is.
    assertThat(OwnHost.listenable("127.0.1.1")).isEqualTo("127.0.1.1");
    assertThat(OwnHost.listenable("no-such-host.invalid")).isEqualTo("no-such-host.invalid");
  }
}
