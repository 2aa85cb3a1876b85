package io.vertxraft.metrics;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.metrics.Metric.counter;
import static io.vertxraft.metrics.Metric.flag;
import static io.vertxraft.metrics.Metric.gauge;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.json.JsonArray;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.RegistryStatus;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The registered meters of one host. They read the latest sample. Thread-safe. */
final class HostMeters {
  private static final List<Metric<HostStatus>> HOST =
      List.of(
          gauge(
              "raft.host.failed",
              "1 if this host as a whole has failed, else 0",
              s -> flag(s.state() == NodeState.FAILED)),
          gauge(
              "raft.host.warning",
              "1 while this host advertises a warning, else 0",
              s -> flag(s.attributes().containsKey(RaftStatus.WARNING))),
          gauge(
              "raft.host.storage.shortage",
              "1 while this host rejects entries because of low disk space, else 0",
              s ->
                  flag(s.alarms().stream().anyMatch(a -> RaftAlarm.DISK_FULL.equals(a.getCode())))),
          gauge("raft.host.leaders", "Groups that this host leads", HostStatus::leaders),
          gauge("raft.host.replicas.max", "The limit groupsMax", s -> s.budget().groupsMax()),
          gauge(
              "raft.host.memory.max.bytes",
              "The limit memoryBytesMax",
              s -> s.budget().memoryBytesMax()),
          gauge(
              "raft.host.memory.proposals.bytes",
              "Memory reserved for pending commands",
              s -> s.budget().proposalBytes()),
          gauge(
              "raft.host.memory.cache.bytes",
              "Memory reserved for log caches",
              s -> s.budget().cacheBytes()),
          counter(
              "raft.host.overloads",
              "Commands rejected by the memory limit",
              s -> s.budget().overloads()),
          counter(
              "raft.host.failures",
              "Attempts of commands and queries that have failed",
              s -> s.traffic() == null ? 0 : s.traffic().failures()),
          gauge(
              "raft.host.snapshot.saves",
              "Snapshot saves in progress",
              s -> s.budget().snapshotSaves()),
          gauge(
              "raft.host.snapshot.saves.queued",
              "Snapshot saves that wait",
              s -> s.budget().snapshotSavesQueued()),
          gauge(
              "raft.host.snapshot.installs",
              "Snapshot installs in progress",
              s -> s.budget().snapshotInstalls()),
          gauge(
              "raft.host.snapshot.installs.queued",
              "Snapshot installs that wait",
              s -> s.budget().snapshotInstallsQueued()),
          gauge(
              "raft.host.nodes",
              "Nodes that this host knows, including itself",
              s -> s.nodes().size()),
          gauge(
              "raft.host.nodes.up",
              "Nodes that answer this host, including itself",
              s -> s.nodes().stream().filter(NodeInfo::up).count()),
          gauge(
              "raft.host.draining",
              "1 while this host is drained or being drained, else 0",
              s ->
                  flag(
                      s.nodes().stream()
                          .anyMatch(n -> n.draining() && n.nodeId().equals(s.nodeId())))));

  private static final List<Metric<LedGroups>> LED =
      List.of(
          gauge(
              "raft.host.read.only",
              "Groups in read-only mode that this host leads",
              LedGroups::readOnly),
          gauge(
              "raft.host.fault.tolerance",
              "The lowest raft.fault.tolerance of the groups that this host leads",
              LedGroups::faultTolerance));

  private final MeterRegistry registry;
  private final Tags tags;
  private final MissingGroups missing;
  private final List<Meter> fixed = new ArrayList<>();
  private final Map<String, Meter> peers = new HashMap<>();
  private final Map<String, Meter> causes = new HashMap<>();
  private final Map<String, Meter> alarms = new HashMap<>();
  private final StateMeters containers;
  private volatile HostStatus status;
  private volatile long takenNanos = System.nanoTime();

  /** The status of any replica, or null if none runs. */
  private volatile RaftStatus replica;

  private volatile LedGroups led = LedGroups.NONE;
  private boolean removed;

  HostMeters(MeterRegistry registry, String clusterId, HostStatus first, MissingGroups missing) {
    this.missing = missing;
    this.registry = registry;
    this.tags = Tags.of("cluster", clusterId, "node", first.nodeId());
    this.status = first;
    this.containers = new StateMeters(registry, "raft.host.", tags);
  }

  Tags tags() {
    return tags;
  }

  /** Publishes the sums over the replicas, which takes time if there are thousands. */
  void takeStates(List<ObservedState> states) {
    JsonArray sizes = new JsonArray();
    states.forEach(state -> state.containers().forEach(part -> sizes.add(part.toJson())));
    containers.take(sizes);
  }

  synchronized void register() {
    if (registry.find("raft.host.leaders").tags(tags).meter() != null) {
      throw new IllegalStateException(
          format(
              "the registry already has metrics of this host (%s): close the previous RaftHostMetrics, or use another registry",
              tags));
    }
    HOST.forEach(metric -> fixed.add(add(metric, tags)));
    for (GroupState state : GroupState.values()) {
      Metric<HostStatus> replicas =
          gauge(
              "raft.host.replicas", "Replicas on this host by state", s -> s.replicas().get(state));
      fixed.add(add(replicas, tags.and("state", state.name())));
    }
    for (DrainReport.Kind kind : DrainReport.Kind.values()) {
      Metric<HostStatus> steps =
          gauge(
              "raft.host.steps.remaining",
              "Transfers or moves that remain in the operations that this host runs",
              s ->
                  s.operations().stream()
                      .filter(o -> o.kind() == kind && !o.finished())
                      .mapToInt(DrainReport::remaining)
                      .sum());
      fixed.add(add(steps, tags.and("operation", kind.name())));
    }
    for (RegistryStatus.Kind kind : RegistryStatus.Kind.values()) {
      Metric<HostStatus> gaps =
          gauge(
              "raft.host.gaps",
              "Groups that differ from the registry's record; its leader counts them",
              s -> s.registry() == null ? 0 : s.registry().count(kind));
      fixed.add(add(gaps, tags.and("kind", kind.name())));
    }
    LED.forEach(metric -> fixed.add(metric.register(registry, tags, this, meters -> meters.led)));
    Catalogue.RESOURCES.forEach(
        (resource, used) -> {
          Metric<HostStatus> ratio =
              gauge(
                  "raft.host.resource.used.ratio",
                  "Used share of the resource, 0 to 1",
                  s -> ofReplica(one -> used.applyAsDouble(one.getProcess())));
          fixed.add(add(ratio, tags.and("resource", resource)));
        });
    fixed.add(
        add(
            gauge(
                "raft.host.groups.missing",
                "Registered groups of which no node reports a replica; one host counts them",
                s -> missing.count()),
            tags));
    fixed.add(
        add(
            gauge(
                "raft.host.status.age.seconds",
                "Age of the status sample behind these metrics",
                s -> (System.nanoTime() - takenNanos) / 1e9),
            tags));
    take(status);
  }

  private double ofReplica(ToDoubleFunction<RaftStatus> value) {
    RaftStatus known = replica;
    return known == null ? Double.NaN : value.applyAsDouble(known);
  }

  void takeLed(LedGroups groups) {
    led = groups;
  }

  void takeProcess(RaftStatus anyReplica) {
    replica = anyReplica;
  }

  /** Publishes a sample, and registers or removes the meters that depend on it. */
  synchronized void take(HostStatus sample) {
    status = sample;
    takenNanos = System.nanoTime();
    if (removed) {
      return;
    }
    Set<String> others =
        sample.nodes().stream()
            .map(NodeInfo::nodeId)
            .filter(id -> !id.equals(sample.nodeId()))
            .collect(Collectors.toSet());
    for (String peer : List.copyOf(peers.keySet())) {
      if (!others.contains(peer)) {
        registry.remove(peers.remove(peer));
      }
    }
    others.forEach(peer -> peers.computeIfAbsent(peer, this::addPeer));
    sample.wakeUps().keySet().forEach(cause -> causes.computeIfAbsent(cause, this::addCause));
    alarms.computeIfAbsent(RaftAlarm.PEER_UNREACHABLE, this::addAlarm);
    sample.alarms().forEach(alarm -> alarms.computeIfAbsent(alarm.getCode(), this::addAlarm));
  }

  private Meter addPeer(String peer) {
    return add(
        gauge(
            "raft.host.peer.up",
            "1 if the peer answers this host, else 0",
            s -> flag(s.nodes().stream().anyMatch(n -> n.up() && n.nodeId().equals(peer)))),
        tags.and("peer", peer));
  }

  private Meter addCause(String cause) {
    return add(
        counter(
            "raft.host.wakeups",
            "Replicas that have left quiescence, by cause",
            s -> s.wakeUps().getOrDefault(cause, 0L)),
        tags.and("cause", cause));
  }

  private Meter addAlarm(String code) {
    return add(
        gauge(
            "raft.host.alarms",
            "Active alarms of this host by code",
            s -> s.alarms().stream().filter(alarm -> code.equals(alarm.getCode())).count()),
        tags.and("code", code));
  }

  private Meter add(Metric<HostStatus> metric, Tags of) {
    return metric.register(registry, of, this, meters -> meters.status);
  }

  synchronized void remove() {
    removed = true;
    containers.remove();
    for (Collection<Meter> some :
        List.of(fixed, peers.values(), causes.values(), alarms.values())) {
      some.forEach(registry::remove);
      some.clear();
    }
  }
}
