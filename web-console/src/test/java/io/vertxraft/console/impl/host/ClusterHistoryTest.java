package io.vertxraft.console.impl.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.HostStatus.Traffic;
import io.vertxraft.NodeInfo;
import io.vertxraft.NodeState;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.impl.cluster.SeriesStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClusterHistoryTest {
  private static final Traffic IDLE = new Traffic(0, 0, -1, -1);

  private final ClusterHistory history = new ClusterHistory(new RaftConsoleOptions());
  private final List<String> down = new ArrayList<>();
  private List<String> nodes = List.of("n1", "n2");
  private Map<GroupState, Integer> replicas = Map.of(GroupState.QUIESCENT, 9_000);
  private List<DrainReport> operations = List.of();
  private long timeMs = 1_000_000;

  private HostStatus status(String nodeId, Traffic traffic) {
    return new HostStatus(
        nodeId,
        NodeState.RUNNING,
        null,
        replicas,
        0,
        Map.of(),
        new HostStatus.Budget(0, 0, 0, 0, 0, 0, 0, 0, 0),
        List.of(),
        nodeId.equals("n1") ? operations : List.of(),
        nodes.stream()
            .map(id -> new NodeInfo(id, id, !down.contains(id), 0, 0, 0, false, false))
            .toList(),
        Map.of(),
        0,
        null,
        null,
        traffic);
  }

  /** Takes a sample two seconds later, from as many nodes as there are counters. */
  private void see(Traffic... counters) {
    timeMs += 2_000;
    List<HostStatus> statuses = new ArrayList<>();
    for (Traffic each : counters) {
      statuses.add(status("n" + (statuses.size() + 1), each));
    }
    history.see(statuses, timeMs, TimeUnit.MILLISECONDS.toNanos(timeMs));
  }

  private List<Object> series(String name) {
    JsonObject all = history.series().toJson(SeriesStore.Range.MINUTES, timeMs, name::equals);
    return all.getJsonArray("series").getJsonObject(0).getJsonArray("max").stream()
        .filter(Objects::nonNull)
        .toList();
  }

  private List<String> events() {
    return history.events().toJson("n1", 0).getJsonArray("events").stream()
        .map(event -> ((JsonObject) event).getString("text"))
        .toList();
  }

  @Test
  void theRatesOfTheNodesAddUpAndARestartIsNoNegativeLoad() {
    see(new Traffic(100, 0, -1, -1), new Traffic(500, 50, -1, -1));
    assertThat(history.figures().getValue("writesPerSecond")).isNull();

    see(new Traffic(120, 10, 9_000, 20_000), new Traffic(700, 60, 2_000, 5_000));
    assertThat(history.figures().getMap())
        .containsEntry("readsPerSecond", 10.0)
        .containsEntry("commitP50Ms", 2.0)
        .containsEntry("commitP99Ms", 20.0);

    see(new Traffic(140, 10, -1, -1), IDLE);
    see(new Traffic(180, 10, -1, -1), null);
    assertThat(series("writesPerSecond")).containsExactly(110.0, 10.0, 20.0);
  }

  @Test
  void noGroupIsCalledAvailableWhileANodeIsSilentOrHasTrouble() {
    see(IDLE, IDLE);
    see(IDLE);
    replicas = Map.of(GroupState.NO_LEADER, 1);
    see(IDLE, IDLE);

    assertThat(series("unavailableGroups")).containsExactly(0.0);
  }

  @Test
  void aFailureThatAffectsThousandsOfGroupsIsAFewEvents() {
    see(IDLE, IDLE);
    down.add("n2");
    for (int leaderless : List.of(4_000, 1_000, 0)) {
      replicas = Map.of(GroupState.NO_LEADER, leaderless);
      see(IDLE);
    }
    nodes = List.of("n1", "n3");
    see(IDLE);

    assertThat(events())
        .containsExactly(
            "n2 is down or unreachable",
            "n1 has 4,000 replicas without a leader",
            "n1 has no more replicas without a leader",
            "n2 left the cluster",
            "n3 joined the cluster");
  }

  @Test
  void aSilentNodeHasNotRecovered() {
    replicas = Map.of(GroupState.FAILED, 1);
    see(IDLE, IDLE);
    see(IDLE);
    see(IDLE, IDLE);

    assertThat(events())
        .containsExactly("n1 has 1 replica that failed", "n2 has 1 replica that failed");
  }

  @Test
  void aPausedRepairIsReportedWithItsReasonAndNotAsStarted() {
    for (String problem :
        new String[] {"zone a is down", "zone a is down", null, null, "no heap"}) {
      List<DrainReport.Step> steps = List.of(new DrainReport.Step("*", "n2", null, problem));
      operations =
          List.of(new DrainReport(DrainReport.Kind.REPAIR, "n2", false, false, 0, 1, steps));
      see(IDLE);
    }
    operations = List.of();
    see(IDLE);

    assertThat(events())
        .containsExactly(
            "The repair of n2 is paused: zone a is down",
            "The repair of n2 continues",
            "The repair of n2 is paused: no heap",
            "The repair of n2 ended");
  }

  @Test
  void anOperationEndsOnce() {
    for (boolean isFinished : List.of(false, true)) {
      operations =
          List.of(
              new DrainReport(DrainReport.Kind.DRAIN, "n1", false, isFinished, 1, 0, List.of()));
      see(IDLE);
    }
    operations = List.of();
    see(IDLE);

    assertThat(events()).containsExactly("The drain of n1 started", "The drain of n1 finished");
  }
}
