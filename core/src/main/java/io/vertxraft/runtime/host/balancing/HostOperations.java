package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.Member;
import io.vertxraft.NodeInfo;
import io.vertxraft.NodeState;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.impl.host.Absence;
import io.vertxraft.impl.quorum.GroupIndex;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.quorum.NodeMoveCheck;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.runtime.host.lifecycle.GroupLifecycle;
import io.vertxraft.runtime.host.listing.Gaps;
import io.vertxraft.runtime.host.listing.GroupCensus;
import io.vertxraft.runtime.host.listing.NodeAlarms;
import io.vertxraft.runtime.host.listing.Refill;
import io.vertxraft.runtime.host.listing.ReplicaFeed;
import io.vertxraft.runtime.host.liveness.HostLiveness;
import io.vertxraft.runtime.host.liveness.NodeMoves;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.NodeMove;
import io.vertxraft.runtime.host.reconciliation.Mover;
import io.vertxraft.runtime.host.reconciliation.Reconciler;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.meters.ProcessReports;
import io.vertxraft.runtime.node.Attributes;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.RaftScheduler;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists groups, balances leaders, and drains and repairs nodes. Confined to the host's context. */
public final class HostOperations {
  /** The components that answer other hosts. */
  public record Servers(
      ReplicaFeed feed,
      LeaderOffers offers,
      NodeDuties duties,
      Reconciler reconciler,
      HostUpgrade upgrade,
      HostReadOnly readOnly,
      HostPurge purge,
      LostGroups lost) {}

  private final HostParts parts;
  private final Attributes attributes;
  private final ReplicaFeed feed;
  private final GroupCensus census;
  private final GroupLifecycle lifecycle;
  private final Registry registry;
  private final Gaps gaps;
  private final Mover mover;
  private final Reconciler reconciler;
  private final RecordedOperations recorded;
  private final NodeAlarms alarms;
  private final Refill refill;
  private final LeaderOffers offers;
  private final LeaderBalancer balancer;
  private final LeaderDrain drain;
  private final NodeDuties duties;
  private final OperationCalls operations;
  private final HostUpgrade upgrade;
  private final HostReadOnly readOnly;
  private final HostPurge purge;
  private final LostGroups lost;
  private NodeState state = NodeState.STARTING;
  private long openedAt;
  private RaftScheduler.Timer timer;

  public HostOperations(HostParts parts, GroupLifecycle lifecycle, Attributes attributes) {
    this.parts = parts;
    this.attributes = attributes;
    this.feed = new ReplicaFeed(parts, attributes::isStopping);
    this.census = new GroupCensus(parts, feed);
    this.lifecycle = lifecycle;
    this.registry = lifecycle.registry();
    this.gaps = new Gaps(parts, registry, census);
    this.alarms = new NodeAlarms(parts, registry, gaps);
    this.refill = new Refill(parts, registry, census, attributes);
    this.offers = new LeaderOffers(parts);
    this.balancer = new LeaderBalancer(parts, offers);
    this.drain = new LeaderDrain(parts, offers);
    this.mover = new Mover(parts, lifecycle, census);
    this.duties = new NodeDuties(parts, registry, drain);
    this.reconciler = new Reconciler(parts, registry, gaps, mover);
    this.recorded = new RecordedOperations(parts, registry, reconciler);
    this.operations = new OperationCalls(parts, recorded, duties);
    this.upgrade = new HostUpgrade(parts, lifecycle);
    this.readOnly = new HostReadOnly(parts, census);
    this.purge = new HostPurge(parts);
    this.lost = new LostGroups(parts, census);
  }

  public Servers servers() {
    return new Servers(feed, offers, duties, reconciler, upgrade, readOnly, purge, lost);
  }

  /** Starts; the host counts as starting until its replicas are {@code reopened}. */
  public void start(Future<Void> reopened) {
    reopened.onComplete(
        done -> {
          openedAt = parts.scheduler().nanoTime();
          state = NodeState.RUNNING;
        });
    balancer.start();
    refill.start();
    tick();
  }

  /** Transfers the leaderships, and accepts no more. Completes after one attempt for each. */
  public Future<Void> withdraw() {
    balancer.stop();
    offers.refuseAll();
    return drain.transferAll();
  }

  public Future<Void> close() {
    if (timer != null) {
      timer.cancel();
    }
    balancer.stop();
    duties.close();
    mover.close();
    refill.close();
    operations.close();
    return Future.succeededFuture();
  }

  private void tick() {
    timer = parts.scheduler().schedule(parts.electionTimeoutNanos(), this::tick);
    long now = parts.scheduler().nanoTime();
    census.tick(now);
    offers.tick(now);
    duties.tick();
    reconciler.tick(now);
    recorded.tick();
    gaps.tick();
    alarms.tick(now);
  }

  public Future<GroupPage> listGroups(GroupFilter filter) {
    return census.list(filter, GroupOverview.Lost.NONE);
  }

  public Future<GroupPage> listWithLost(GroupFilter filter) {
    return filter.isLocal()
        ? listGroups(filter)
        : lost.find().compose(found -> census.list(filter, found));
  }

  public Future<HostStatus> nodeStatus(String nodeId) {
    if (parts.nodeId().equals(nodeId)) {
      return status();
    }
    operations.requireKnown(nodeId);
    operations.requireUp(nodeId);
    return parts.calls().call(nodeId, HostProtocol.STATUS, null);
  }

  public Future<Void> collectGarbage() {
    parts.scheduler().collectGarbage();
    return Future.succeededFuture();
  }

  /** Lets a running replica save a snapshot, without waiting for it. */
  public Future<Void> saveSnapshot(String groupId) {
    Replica replica = parts.replicas().get(groupId);
    if (replica != null && replica.node() != null) {
      replica.node().snapshot();
    }
    return Future.succeededFuture();
  }

  public Future<GroupOverview> overview(boolean isLocal) {
    return census.overview(isLocal);
  }

  public Future<GroupOverview.Lost> lostGroups() {
    return lost.find();
  }

  public Future<HostStatus> status() {
    return feed.groups().map(this::status);
  }

  private HostStatus status(GroupIndex replicas) {
    long now = parts.scheduler().nanoTime();
    Map<GroupState, Integer> counts = new EnumMap<>(GroupState.class);
    replicas
        .cohorts()
        .forEach(
            cohort ->
                counts.merge(cohort.firstEntry().getValue().state(), cohort.size(), Integer::sum));
    String failure = failure();
    return new HostStatus(
        parts.nodeId(),
        failure == null ? state : NodeState.FAILED,
        failure,
        counts,
        parts.liveness().leaders(),
        parts.liveness().wakeUps(),
        parts.nodeFactory().budgets().describe(parts.options().getGroupsMax()),
        alarms.current(now),
        Stream.of(duties.reports(), recorded.reports(), reconciler.repairs())
            .flatMap(List::stream)
            .toList(),
        parts.nodes().all().stream().map(node -> describe(node, now)).toList(),
        currentAttributes(),
        upgrade.pending(feed),
        parts.options().getZone(),
        ProcessReports.withState(
            ProcessReports.of(parts.scheduler().processUse(), parts.catalog().room()),
            parts.states(),
            parts.states().limits()),
        parts.nodeFactory().traffic().describe(now),
        registry.status(gaps.current()));
  }

  /** Returns why the host needs a restart, or null. */
  private String failure() {
    Throwable lost = parts.nodeFactory().lostTask();
    if (lost != null) {
      return lost instanceof OutOfMemoryError
          ? "a task of the host has ended with "
              + lost
              + ": restart the process with more memory (-Xmx)"
          : lost.getMessage();
    }
    return parts.catalog().stalledNanos() == Long.MAX_VALUE
        ? "the storage has failed: see the log, repair the disk and restart the node"
        : null;
  }

  private Map<String, String> currentAttributes() {
    // A replica needs a moment to hear its leader. One that has none must not delay the host.
    boolean isEarly = parts.scheduler().nanoTime() - openedAt < parts.electionTimeoutNanos();
    count(
        OwnAttributes.RECOVERING,
        each ->
            each.isRecovering() && (isEarly || each.view().replaying().contains(parts.nodeId())));
    count(OwnAttributes.UNRECOVERED, Replica::hasFailedToRecover);
    Map<String, String> noticed =
        OwnAttributes.with(attributes.all(), OwnAttributes.NOTICE, firstNotice());
    noticed = OwnAttributes.with(noticed, Absence.ATTRIBUTE, parts.liveness().updateAbsences());
    noticed = OwnAttributes.with(noticed, OwnAttributes.REFILLING, parts.unknown().obstacle());
    return OwnAttributes.with(noticed, OwnAttributes.AWAITS_BOOTSTRAP, lifecycle.bootstrapAdvice());
  }

  /** Returns the notice of one group, or null. All of them would not fit into a status. */
  private String firstNotice() {
    for (Replica each : parts.replicas().all().values()) {
      NodeRuntime node = each.node();
      String notice = node == null ? null : node.notice();
      if (notice != null) {
        return format("in group '%s', %s", each.groupId(), notice);
      }
    }
    return null;
  }

  private void count(String attribute, Predicate<Replica> test) {
    long count = parts.replicas().all().values().stream().filter(test).count();
    attributes.put(attribute, count == 0 ? null : Long.toString(count));
  }

  private NodeInfo describe(Member node, long now) {
    String id = node.getNodeId();
    HostLiveness liveness = parts.liveness();
    PeerHost peer = liveness.peer(id);
    String address = NodeMove.address(node);
    boolean isLeaving = parts.roster().excludes(id) || duties.hasPausedDecommission(id);
    if (peer == null) {
      return new NodeInfo(
          id,
          address,
          true,
          0,
          parts.replicas().size(),
          liveness.leaders(),
          liveness.isDraining(id),
          isLeaving,
          parts.nodes().zone(id),
          null);
    }
    return new NodeInfo(
        id,
        address,
        peer.isUp() || peer.state() == NodeLiveness.State.NO_HOST,
        peer.wasHeard() ? TimeUnit.NANOSECONDS.toMillis(now - peer.lastContact()) : -1,
        peer.replicas(),
        peer.leaders(),
        peer.isDraining() || (!peer.isUp() && parts.roster().intent().drained().contains(id)),
        peer.isDecommissioning() || isLeaving,
        parts.nodes().zone(id),
        peer.isUp() ? parts.endpoint().ignoredCaller(id) : parts.endpoint().trouble(id));
  }

  public Future<DrainReport> drain(DrainOptions options) {
    return operations.begin(Kind.DRAIN, options);
  }

  public Future<Void> undrain(String nodeId) {
    return operations.undrain(nodeId);
  }

  public Future<DrainReport> decommission(DrainOptions options) {
    return operations.begin(Kind.DECOMMISSION, options);
  }

  public Future<Void> moveNode(String nodeId, String address) {
    return status()
        .map(status -> NodeMoveCheck.target(status, nodeId, address))
        .compose(new NodeMoves(parts.calls(), parts.nodes(), parts.liveness())::move);
  }

  public Future<DrainReport> rebalance(DrainOptions options) {
    return operations.begin(Kind.REBALANCE, options);
  }

  public Future<Void> setReadOnly(boolean enabled) {
    return readOnly.set(enabled);
  }

  public Future<Void> finalizeUpgrade() {
    return upgrade.run();
  }

  public Future<Void> cancelRebalance() {
    return operations
        .cancel(Kind.REBALANCE, parts.nodeId())
        .compose(ended -> recorded.cancelRebalance());
  }

  /** See {@link GroupCensus#duplicates}. */
  public List<String> duplicates() {
    return census.duplicates();
  }
}
