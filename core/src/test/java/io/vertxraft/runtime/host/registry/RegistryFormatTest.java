package io.vertxraft.runtime.host.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Command;
import io.vertxraft.runtime.host.model.Roster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The golden log has every operation, including delayed and conflicting ones. */
class RegistryFormatTest {
  private static List<String> golden(String name) throws IOException {
    try (InputStream in = RegistryFormatTest.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  private static List<String> encode(Roster roster, GroupTable table) {
    List<String> lines =
        new ArrayList<>(List.of(JsonObject.of("version", 1, "roster", roster.toJson()).encode()));
    table.rows().forEachRemaining(row -> lines.add(row.encode()));
    return lines;
  }

  @Test
  void theGoldenLogGivesTheGoldenSnapshot() throws IOException {
    RegistryState state = new RegistryState();
    long index = 0;
    for (String entry : golden("log-1.jsonl")) {
      assertThat(state.apply(List.of(Command.of(++index, Buffer.buffer(entry)))).succeeded())
          .isTrue();
    }

    assertThat(encode(state.roster(), state.table())).isEqualTo(golden("snapshot-1.jsonl"));
  }

  @Test
  void formatOneAddsTheIntent() throws IOException {
    RegistryState state = new RegistryState();
    long index = 0;
    for (String entry : golden("log-1.jsonl")) {
      state.apply(List.of(Command.of(++index, Buffer.buffer(entry))));
    }
    for (String entry : golden("log-intent.jsonl")) {
      state.apply(List.of(Command.of(++index, Buffer.buffer(entry)).withFormatVersion(1)));
    }
    List<String> lines = encode(state.roster(), state.table());
    GroupTable loaded = new GroupTable();
    lines.stream().skip(1).map(JsonObject::new).forEach(loaded::load);

    assertThat(lines).isEqualTo(golden("snapshot-intent.jsonl"));
    assertThat(encode(Roster.fromJson(state.roster().toJson()), loaded)).isEqualTo(lines);
  }

  @Test
  void formatTwoAddsTheRebalanceAndIgnoresADelayedRequest() throws IOException {
    RegistryState state = new RegistryState();
    long index = 0;
    List<String> logs = List.of("log-1.jsonl", "log-intent.jsonl", "log-rebalance.jsonl");
    for (int format = 0; format < logs.size(); format++) {
      for (String entry : golden(logs.get(format))) {
        state.apply(List.of(Command.of(++index, Buffer.buffer(entry)).withFormatVersion(format)));
      }
    }

    assertThat(state.roster().toJson().getJsonObject("intent").getJsonObject("rebalance").encode())
        .isEqualTo("{\"state\":\"RUNNING\",\"node\":\"n2\",\"changes\":2}");
    assertThat(Roster.fromJson(state.roster().toJson())).isEqualTo(state.roster());
    assertThat(state.table().live()).isNotEmpty().allMatch(id -> state.table().wanted(id) == 7);
  }

  @Test
  void theGoldenSnapshotLoadsWithItsIndexes() throws IOException {
    List<String> lines = golden("snapshot-1.jsonl");
    GroupTable table = new GroupTable();
    lines.stream().skip(1).map(JsonObject::new).forEach(table::load);

    assertThat(encode(Roster.fromJson(new JsonObject(lines.get(0)).getJsonObject("roster")), table))
        .isEqualTo(lines);
    assertThat(table.duplicates()).containsExactly("double");
    assertThat(table.ending()).containsExactly("made");
  }
}
