package io.vertxraft.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaVerdict;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplicaMetricsTest {
  @Test
  void every_alarm_code_has_a_gauge() {
    // Only hosts raise these, and their gauges need no list of codes.
    assertThat(
            Stream.concat(
                Catalogue.ALARMS.stream(),
                Stream.of(
                    RaftAlarm.TIMING_DIFFERS,
                    RaftAlarm.REGISTRY_UNAVAILABLE,
                    RaftAlarm.DUPLICATE_GROUP,
                    RaftAlarm.REPLICATION_GAP,
                    RaftAlarm.DISK_FULL)))
        .hasSameElementsAs(Stream.of(RaftAlarm.class.getFields()).map(Field::getName).toList());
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
