package io.vertxraft.metrics;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStage;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.SnapshotActivity;
import io.vertxraft.StageStatus;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The registered meters of one member. They read the latest sample. */
final class Meters {
  private final MeterRegistry registry;
  private final Tags tags;
  private final Sample sample;
  private final List<Meter> ofMember = new ArrayList<>();
  private final Map<String, List<Meter>> ofPeers = new HashMap<>();
  private final Map<RaftEventType, Counter> events = new EnumMap<>(RaftEventType.class);
  private final StateMeters containers;
  private boolean removed;

  Meters(MeterRegistry registry, Sample sample) {
    RaftStatus status = sample.newest();
    this.registry = registry;
    this.sample = sample;
    this.tags =
        Tags.of(
            "cluster", String.valueOf(status.getClusterId()),
            "group", String.valueOf(status.getGroupId()),
            "node", String.valueOf(status.getNodeId()));
    this.containers = new StateMeters(registry, "raft.", tags);
  }

  Tags tags() {
    return tags;
  }

  /** Registers the meters that do not depend on the membership. */
  void register() {
    if (registry.find("raft.term").tags(tags).meter() != null) {
      throw new IllegalStateException(
          format("the registry already has metrics of this member (%s): close the previous", tags)
              + " RaftMetrics, or use another registry");
    }
    Catalogue.MEMBER.forEach(metric -> add(ofMember, metric, tags, Function.identity()));
    Catalogue.SNAPSHOTS.forEach(metric -> add(ofMember, metric, tags, RaftStatus::getSnapshots));
    registerQuorumAndResources();
    for (RaftStage stage : RaftStage.values()) {
      Tags of = tags.and("stage", stage.name());
      Catalogue.STAGE.forEach(metric -> add(ofMember, metric, of, status -> of(status, stage)));
      Catalogue.QUANTILES.forEach(
          (quantile, value) ->
              add(
                  ofMember,
                  Catalogue.latency(value),
                  of.and("quantile", quantile),
                  status -> of(status, stage)));
    }
    for (RaftRole role : RaftRole.values()) {
      oneOf(
          "raft.role",
          "1 for this member's current role, 0 for the others",
          "role",
          role.name(),
          status -> status.getRole() == role);
    }
    for (SnapshotActivity activity : SnapshotActivity.values()) {
      oneOf(
          "raft.snapshot.activity",
          "1 for this member's current snapshot activity, 0 for the others",
          "activity",
          activity.name(),
          status -> status.getSnapshots().getActivity() == activity);
    }
    for (ReplicaVerdict verdict : ReplicaVerdict.values()) {
      oneOf(
          "raft.replica.verdict",
          "1 for this member's verdict in replica checks, 0 for the others",
          "verdict",
          verdict.name(),
          status -> status.getReplicaVerdict() == verdict);
    }
    for (String code : Catalogue.ALARMS) {
      oneOf(
          "raft.alarm",
          "1 while the alarm is active on this member, else 0",
          "code",
          code,
          status -> status.getAlarms().stream().anyMatch(alarm -> code.equals(alarm.getCode())));
    }
    // Only a console has that event.
    for (RaftEventType type : EnumSet.complementOf(EnumSet.of(RaftEventType.ROWS_CHANGED))) {
      Counter counter =
          Counter.builder("raft.events")
              .description("Events of this member by type, since the metrics were bound")
              .tags(tags.and("type", type.name()))
              .register(registry);
      events.put(type, counter);
      ofMember.add(counter);
    }
    ofMember.add(
        Gauge.builder("raft.status.age.seconds", sample, Sample::ageSeconds)
            .description("Age of the status sample behind these metrics")
            .baseUnit("seconds")
            .tags(tags)
            .strongReference(true)
            .register(registry));
  }

  private void registerQuorumAndResources() {
    Catalogue.QUORUM.forEach(metric -> addOfSample(ofMember, metric, tags, Sample::verdict));
    addOfSample(ofMember, Catalogue.voter(sample.newest().getNodeId()), tags, Sample::verdict);
    for (NodeState state : NodeState.values()) {
      oneOf(
          "raft.node.state",
          "1 for this node's lifecycle state, 0 for the others",
          "state",
          state.name(),
          status -> status.getState() == state);
    }
    Catalogue.RESOURCES.forEach(
        (resource, used) ->
            add(
                ofMember,
                Metric.gauge(
                    "raft.resource.used.ratio", "Used share of the resource, 0 to 1", used),
                tags.and("resource", resource),
                RaftStatus::getProcess));
  }

  void count(RaftEventType type) {
    Counter counter = events.get(type);
    if (counter != null) {
      counter.increment();
    }
  }

  /** Registers meters for added peers and containers, and removes those of removed ones. */
  synchronized void follow(RaftStatus status) {
    if (removed) {
      return;
    }
    containers.take(status.getContainers());
    Set<String> peers = new HashSet<>();
    for (Member member : status.getMembers()) {
      if (!member.getNodeId().equals(status.getNodeId())) {
        peers.add(member.getNodeId());
      }
    }
    for (String gone : List.copyOf(ofPeers.keySet())) {
      if (!peers.contains(gone)) {
        ofPeers.remove(gone).forEach(registry::remove);
      }
    }
    for (String peer : peers) {
      ofPeers.computeIfAbsent(peer, this::registerPeer);
    }
  }

  synchronized void remove() {
    removed = true;
    containers.remove();
    ofMember.forEach(registry::remove);
    ofPeers.values().forEach(meters -> meters.forEach(registry::remove));
    ofMember.clear();
    ofPeers.clear();
  }

  private List<Meter> registerPeer(String peer) {
    List<Meter> meters = new ArrayList<>();
    Tags of = tags.and("peer", peer);
    Catalogue.PEER.forEach(
        metric -> add(meters, metric, of, status -> new Catalogue.Peer(status, peer)));
    addOfSample(meters, Catalogue.followerUp(peer), of, Sample::verdict);
    return meters;
  }

  private <T> void add(
      List<Meter> meters, Metric<T> metric, Tags of, Function<RaftStatus, T> measured) {
    addOfSample(meters, metric, of, now -> measured.apply(now.newest()));
  }

  private <T> void addOfSample(
      List<Meter> meters, Metric<T> metric, Tags of, Function<Sample, T> measured) {
    meters.add(metric.register(registry, of, sample, measured));
  }

  private void oneOf(
      String name,
      String about,
      String tag,
      String value,
      java.util.function.Predicate<RaftStatus> holds) {
    add(
        ofMember,
        Metric.<RaftStatus>gauge(name, about, status -> Metric.flag(holds.test(status))),
        tags.and(tag, value),
        Function.identity());
  }

  private static StageStatus of(RaftStatus status, RaftStage stage) {
    return status.getStages().stream()
        .filter(candidate -> candidate.getStage() == stage)
        .findFirst()
        .orElseGet(StageStatus::new);
  }
}
