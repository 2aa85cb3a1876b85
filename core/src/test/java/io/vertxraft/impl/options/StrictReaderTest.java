package io.vertxraft.impl.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictReaderTest {
  private static JsonObject read(String json) {
    return OptionReader.strict(RaftOptions.class).read(new JsonObject(json.replace('`', '"')));
  }

  @Test
  void spellingsAndUnitsAreNormalizedAndNoDefaultIsAdded() {
    assertThat(read("{`election-timeout`: `2s`, `snapshots.log_bytes`: `1MiB`}").encode())
        .isEqualTo("{\"electionTimeoutMs\":2000,\"snapshots\":{\"logBytes\":1048576}}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{`electionTimoutMs`: 5}|did you mean electionTimeoutMs",
        "{`electionTimeout`: 5}|did you mean electionTimeoutMs",
        "{`colour`: 5}|unknown option colour; choose from",
        "{`snapshots`: {`entris`: 5}}|snapshots: unknown option entris",
        "{`snapshots`: {`entries`: `many`}}|snapshots: entries",
        "{`members`: [{`nodeId`: `n1`, `prot`: 1}]}|members: unknown option prot",
        "{`electionTimeoutMs`: 1.5}|must be a whole number",
        "{`appendEntriesMax`: 4294967300}|too large"
      })
  void theWarningsOfATolerantReaderAreErrors(String json, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(json))
        .withMessageContaining(message);
  }
}
