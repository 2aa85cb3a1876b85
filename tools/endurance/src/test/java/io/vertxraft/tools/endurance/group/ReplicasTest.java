package io.vertxraft.tools.endurance.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.endurance.load.Answer;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicasTest {
  private static Answer check(String... verdicts) {
    JsonArray replicas = new JsonArray();
    for (String verdict : verdicts) {
      replicas.add(JsonObject.of("verdict", verdict));
    }
    return new Answer(
        200, 0, JsonObject.of("result", JsonObject.of("replicas", replicas)).toBuffer());
  }

  @Test
  void a_check_passes_only_if_every_member_agrees() {
    assertThat(Replicas.allAgree(check("AGREES", "AGREES"))).isTrue();
    assertThat(Replicas.allAgree(check("UNVERIFIED", "AGREES"))).isFalse();
    assertThat(Replicas.allAgree(new Answer(409, 0, Buffer.buffer()))).isFalse();
    assertThatThrownBy(() -> Replicas.allAgree(check("AGREES", "DIVERGED")))
        .isInstanceOf(Violation.class);
    assertThatThrownBy(() -> Replicas.allAgree(check("DISPUTED"))).isInstanceOf(Violation.class);
  }

  @Test
  void an_alarm_before_a_restart_is_a_violation(@TempDir Path home) throws IOException {
    Path log = home.resolve("n1.log");
    List<ServerProcess> members = List.of(new ServerProcess("n1", home, home, List.of()));
    Files.writeString(log, "started\n");
    Replicas.requireNoAlarm(members);

    Files.writeString(log, "it differed [STATE_DIVERGED]\nstarted\n");

    assertThatThrownBy(() -> Replicas.requireNoAlarm(members))
        .hasMessageContaining("n1 has diverged: it differed");
  }
}
