package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.compatibility.Shipments.Recall;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deploys a model from {@code RaftModel.of} on directories that earlier releases wrote. */
class EarlierCustomStateTest {
  private final Vertx vertx = Vertx.vertx();
  @TempDir Path directory;

  @AfterEach
  void stop() {
    result(vertx.close());
  }

  @ParameterizedTest
  @CsvSource({
    "COMMIT_9BDDCFF8, 0",
    "COMMIT_4886CF37, 1",
    "COMMIT_FF52EA22, 2",
    "COMMIT_9E478FD5, 4",
    "COMMIT_FF426169, 4"
  })
  void state_timers_events_and_sessions_continue(EarlierRelease release, int formatVersion)
      throws Exception {
    Cluster.unzip(release.file(ShipmentRecorder.FOLDER + "/members.zip"), directory);
    JsonObject recorded = release.json(ShipmentRecorder.FOLDER + "/members.json");

    // The second start loads a snapshot of the earlier format that this release has written.
    for (int start = 0; start < 2; start++) {
      try (SingleMember member = start()) {
        assertContent(member, recorded);
        assertThat(result(member.node().status()).getEffectiveFormatVersion())
            .isEqualTo(formatVersion);
        member.snapshot();
      }
    }
    try (SingleMember member = start()) {
      Calls.retried(() -> result(member.node().finalizeUpgrade()));
      member.snapshot();
    }

    try (SingleMember member = start()) {
      assertContent(member, recorded);
      for (String id : List.of("snapshot-later", "log-later")) {
        assertThat(result(member.app().apply(new Recall(id)))).as("timer of %s", id).isTrue();
      }
    }
  }

  private SingleMember start() {
    return new SingleMember(vertx, Shipments.MODEL, directory.resolve("n1"));
  }

  private static void assertContent(SingleMember member, JsonObject recorded) {
    // A second execution of any of these commands would have another reply.
    for (JsonObject session : Cluster.objects(recorded, "sessions")) {
      assertThat(Sessions.retry(member.node(), session)).isEqualTo(session.getBuffer("reply"));
    }
    JsonObject content = ShipmentRecorder.read(member.app());
    assertThat(content.put("sessions", recorded.getValue("sessions")).encodePrettily())
        .isEqualTo(recorded.encodePrettily());
  }
}
