package io.vertxraft.impl.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionReaderTest {
  private static JsonObject json(String text) {
    return new JsonObject(text.replace('`', '"'));
  }

  private static JsonObject read(String json) {
    return OptionReader.strict(RaftOptions.class).read(json(json));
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
  void aStrictReaderRefusesEveryMistake(String json, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(json))
        .withMessageContaining(message);
  }

  @Test
  void aConstructorReadsEveryFormAndIgnoresTheKeysOfAnApplication() {
    RaftOptions options =
        new RaftOptions(
            json(
                """
                {`node-id`: 1, `clusterId`: ` shop `, `groupId`: `7`, `ELECTION_TIMEOUT_MS`: `1.5s`,
                 `snapshots.log_bytes`: `64 KiB`, `forwardToLeader`: `off`, `readsInFlightMax`: `50_000`,
                 `members`: `1=10.0.0.1:7101,n2=[fd00::1]:7101`, `httpPort`: 8080}"""));

    assertThat(options.toJson())
        .isEqualTo(
            new RaftOptions()
                .setNodeId("1")
                .setClusterId("shop")
                .setGroupId("7")
                .setElectionTimeoutMs(1_500)
                .setSnapshots(new SnapshotOptions().setLogBytes(65_536))
                .setForwardToLeader(false)
                .setReadsInFlightMax(50_000)
                .addMember(new Member("1", "10.0.0.1", 7101))
                .addMember(new Member("n2", "fd00::1", 7101))
                .toJson());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{`electionTimoutMs`: 5}|did you mean electionTimeoutMs",
        "{`electionTimeout`: `2s`}|did you mean electionTimeoutMs",
        "{`electionTimeoutMs`: `soon`}|electionTimeoutMs is 'soon': use milliseconds",
        "{`election-timeout-ms`: `5`}|electionTimeoutMs is 5",
        "{`electionTimeoutMs`: 900, `election-timeout-ms`: 800}|are the same option",
        "{`electionTimeoutMs`: 900.5}|must be a whole number",
        "{`appendEntriesMax`: 4294967300}|too large",
        "{`forwardToLeader`: `maybe`}|use true or false",
        "{`snapshots`: {`entries`: `50,000`}}|entries is '50,000'",
        "{`snapshots`: `often`}|snapshots must be an object",
        "{`nodeId`: 1.10}|put it in quotes"
      })
  void aMistakeInTheJsonOfAConstructorFailsTheStart(String json, String message) {
    JsonObject typed = json("{`nodeId`: `n1`, `members`: `n1=h:1`}").mergeIn(json(json));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new RaftOptions(typed).validate())
        .withMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{`group-id`: `7`}",
        "{`GROUP_ID`: `7`}",
        "{`group.id`: `7`}",
        "{`groupId`: 7}",
        "{`cluster-id`: `7`}",
        "{`clusterId`: 7}"
      })
  void anIdThatAConstructorNeverAppliedIsRefused(String json) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new RaftOptions(json(json)))
        .withMessageContainingAll("is 7", "remove it if this member has data", "Id\": \"7\"");
    assertThat(read(json).getMap().values()).as("a strict reader").containsExactly("7");
  }
}
