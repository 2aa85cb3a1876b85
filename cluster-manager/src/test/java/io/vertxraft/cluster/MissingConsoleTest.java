package io.vertxraft.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.coordination.CoordinationOptions;
import org.junit.jupiter.api.Test;

/** This module lacks the optional dependencies of coordination, as its users do. */
class MissingConsoleTest {
  @Test
  void aVoterWithAConsoleNamesTheDependency() {
    JsonObject voter = JsonObject.of("nodeId", "n1", "members", "n1=127.0.0.1:1", "data", "unused");
    CoordinationOptions options =
        new CoordinationOptions(new CoordinationOptions(voter).toJson()).validate();

    assertThatThrownBy(options.setConsole(JsonObject.of("port", 0))::validate)
        .hasMessageContaining("add the dependency io.vertxraft:vertx-raft");
    assertThatThrownBy(() -> new CoordinationOptions(voter.put("console", 0)))
        .hasMessageContaining("add the dependency io.vertxraft:vertx-raft");
  }
}
