package io.vertxraft.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaVerdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaMetricsTest {
  @Test
  void every_alarm_of_a_member_has_a_gauge() throws ReflectiveOperationException {
    assertThat(Catalogue.ALARMS)
        .contains(RaftAlarm.DISK_FULL)
        .doesNotContain(RaftAlarm.REPLICATION_GAP);
    for (String code : Catalogue.ALARMS) {
      assertThat(RaftAlarm.class.getField(code).get(null)).isEqualTo(code);
    }
  }

  @Test
  void verdict_isolation_and_versions_are_exported() throws Exception {
    RaftStatus status =
        Scripted.follower()
            .setReplicaVerdict(ReplicaVerdict.DIVERGED)
            .setIsolated(true)
            .setApplicationVersion(3)
            .setEffectiveApplicationVersion(2);
    status.setAlarms(List.of(new RaftAlarm().setCode(RaftAlarm.STATE_DIVERGED)));
    MeterRegistry registry = new SimpleMeterRegistry();
    Vertx vertx = Vertx.vertx();
    try {
      RaftMetrics.bind(vertx, new Scripted(status).node(), registry, new RaftMetricsOptions())
          .await();

      assertThat(registry.get("raft.alarm").tag("code", "STATE_DIVERGED").gauge().value()).isOne();
      assertThat(registry.get("raft.replica.verdict").tag("verdict", "DIVERGED").gauge().value())
          .isOne();
      assertThat(registry.get("raft.node.isolated").gauge().value()).isOne();
      assertThat(registry.get("raft.application.version.supported").gauge().value()).isEqualTo(3);
      assertThat(registry.get("raft.application.version.effective").gauge().value()).isEqualTo(2);
    } finally {
      vertx.close().await();
    }
  }
}
