package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.RaftAlarm;
import io.vertxraft.app.testkit.Parcels.Deliver;
import io.vertxraft.app.testkit.Parcels.Delivered;
import io.vertxraft.app.testkit.Parcels.Deliveries;
import io.vertxraft.app.testkit.Parcels.Send;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The workers and wall clocks of a test cluster. */
@Tag("integration")
class TestClusterWorkersTest {
  private static final long HOUR_MS = 3_600_000;

  @RegisterExtension final TestCluster cluster = TestCluster.of(3, Parcels.MODEL);

  private UUID send() {
    return cluster.client().apply(new Send("ada", HOUR_MS)).await();
  }

  private int deliveries(UUID id) {
    return cluster.client().read(new Deliveries(id)).await();
  }

  @Test
  void aWorkerRunsOnAllMembersAlsoAfterTheirRestarts() {
    cluster.worker(Deliver.class, task -> Future.succeededFuture(new Delivered(task.id())));
    UUID first = send();
    Await.until("the first delivery", () -> deliveries(first) == 1);

    cluster.nodeIds().forEach(cluster::restart);
    UUID second = send();

    Await.until("the second delivery", () -> deliveries(second) == 1);
  }

  @Test
  void aRowExpiresOnlyWhenTheClocksOfAQuorumAreAhead() {
    UUID id = send();

    cluster.skewClock(cluster.leader().node().nodeId(), Duration.ofDays(1));
    Await.until(
        "the alarm",
        () ->
            cluster.leader().node().status().await().getAlarms().stream()
                .anyMatch(alarm -> alarm.getCode().equals(RaftAlarm.CLOCK_SKEW)));
    assertThat(deliveries(id)).isZero();

    cluster.skewClock(cluster.follower().node().nodeId(), Duration.ofDays(1));
    Await.until("the removal", () -> deliveries(id) == -1);
  }
}
