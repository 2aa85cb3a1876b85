package io.vertxraft.console.impl.host;

import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.ProcessStatus;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.impl.cluster.SeriesStore;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Records the time series and the events of a cluster from the statuses of its nodes, which cost
 * the same for any number of groups. Confined to the console's context.
 */
public final class ClusterHistory {
  /** The series of more nodes would not fit the store, and no chart could show them. */
  private static final int NODES_MAX = 32;

  private final boolean keepsSeries;
  private final ClusterTraffic traffic = new ClusterTraffic();
  private final SeriesStore series = new SeriesStore();
  private final ClusterEvents events;

  public ClusterHistory(RaftConsoleOptions options) {
    this.keepsSeries = options.getHistoryMs() > 0;
    this.events = new ClusterEvents(options.getEventsMax());
  }

  public SeriesStore series() {
    return series;
  }

  public ClusterEvents events() {
    return events;
  }

  /** Returns the latest key figures. */
  JsonObject figures() {
    return traffic.toJson();
  }

  /** Takes the local host's status, followed by those of the peers that have answered. */
  void see(List<HostStatus> statuses, long timeMs, long nanos) {
    traffic.see(statuses, nanos);
    events.see(statuses, timeMs);
    List<NodeInfo> nodes = statuses.get(0).nodes();
    if (!keepsSeries || nodes.isEmpty()) {
      return;
    }
    figures().forEach(each -> series.add(timeMs, each.getKey(), null, (Number) each.getValue()));
    series.add(timeMs, "nodesUp", null, nodes.stream().filter(NodeInfo::up).count());
    if (statuses.size() == nodes.size() && statuses.stream().allMatch(ClusterHistory::isInOrder)) {
      unavailable(0, timeMs);
    }
    statuses.stream()
        .sorted(Comparator.comparing(HostStatus::nodeId))
        .limit(NODES_MAX)
        .forEach(one -> add(one, (name, value) -> series.add(timeMs, name, one.nodeId(), value)));
  }

  /** Records the number of unavailable groups, which only a listing reveals during a failure. */
  void unavailable(int groups, long timeMs) {
    if (keepsSeries) {
      series.add(timeMs, "unavailableGroups", null, groups);
    }
  }

  private static boolean isInOrder(HostStatus status) {
    return status.replicaCount()
        == status.replicas().get(GroupState.ACTIVE) + status.replicas().get(GroupState.QUIESCENT);
  }

  private void add(HostStatus status, BiConsumer<String, Number> sink) {
    ClusterTraffic.Rates rates = traffic.of(status.nodeId());
    sink.accept("nodeWritesPerSecond", rates == null ? null : rates.writes());
    sink.accept("replicas", status.replicaCount());
    sink.accept("leaders", status.leaders());
    sink.accept("leaderlessReplicas", status.replicas().get(GroupState.NO_LEADER));
    ProcessStatus process = status.process();
    if (process != null) {
      sink.accept("cpuPercent", process.getCpuPercent());
      sink.accept("heapUsedBytes", process.getHeapUsedBytes());
      sink.accept("diskFreeBytes", process.getDiskFreeBytes());
    }
  }
}
