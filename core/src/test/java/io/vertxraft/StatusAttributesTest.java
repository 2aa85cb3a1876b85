package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The status values that 0.0.10 sends and reads as attributes. */
class StatusAttributesTest {
  private static final JsonObject OF_MEMBER =
      JsonObject.of(
          "raft.stopping", "true",
          "raft.awaitsBootstrap", "advice",
          "raft.notice", "notice",
          "raft.backlog", "work",
          "raft.stalled", "true",
          "raft.logTimeMs", "17");

  @Test
  void aMembersAttributesYieldItsProperties() {
    RaftStatus status = new RaftStatus(JsonObject.of("attributes", OF_MEMBER));

    assertThat(status.isStopping()).isTrue();
    assertThat(status.getBootstrapAdvice()).isEqualTo("advice");
    assertThat(status.getNotice()).isEqualTo("notice");
    assertThat(status.getBacklog()).isEqualTo("work");
    assertThat(status.isStalled()).isTrue();
    assertThat(status.getLogTimeMs()).isEqualTo(17);
  }

  @Test
  void thePropertiesAreWrittenOnlyAsAttributes() {
    JsonObject json =
        new RaftStatus()
            .setAttributes(Map.of("raft.stopping", "true"))
            .setBootstrapAdvice("advice")
            .setNotice("notice")
            .setBacklog("work")
            .setStalled(true)
            .setLogTimeMs(17)
            .toJson();

    assertThat(json.getJsonObject("attributes")).isEqualTo(OF_MEMBER);
    assertThat(json.fieldNames())
        .doesNotContain("stopping", "bootstrapAdvice", "notice", "backlog", "stalled", "logTimeMs");
  }

  @Test
  void absentValuesLeaveNoAttribute() {
    RaftStatus status =
        new RaftStatus().setNotice("notice").setNotice(null).setStalled(false).setLogTimeMs(-1);

    assertThat(status.getAttributes()).isEmpty();
    assertThat(status.getLogTimeMs()).isEqualTo(-1);
  }

  @Test
  void aHostsAttributesYieldItsValues() {
    JsonObject attributes =
        OF_MEMBER
            .copy()
            .put("raft.refilling", "empty")
            .put("raft.recovering", "3")
            .put("raft.unrecovered", "2");
    HostStatus status =
        HostStatus.fromJson(
            JsonObject.of(
                "state",
                "RUNNING",
                "replicas",
                JsonObject.of(),
                "budget",
                JsonObject.of(),
                "attributes",
                attributes));

    assertThat(status.stopping()).isTrue();
    assertThat(status.bootstrapAdvice()).isEqualTo("advice");
    assertThat(status.notice()).isEqualTo("notice");
    assertThat(status.refillObstacle()).isEqualTo("empty");
    assertThat(status.recoveringReplicas()).isEqualTo(3);
    assertThat(status.unrecoveredReplicas()).isEqualTo(2);
  }
}
