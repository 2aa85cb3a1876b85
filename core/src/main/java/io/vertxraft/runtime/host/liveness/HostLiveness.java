package io.vertxraft.runtime.host.liveness;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.consensus.WakeCause;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.runtime.host.link.HostCalls;
import io.vertxraft.runtime.host.link.HostContexts;
import io.vertxraft.runtime.host.link.HostRecord;
import io.vertxraft.runtime.host.link.KnownCluster;
import io.vertxraft.runtime.host.link.NodeDirectory;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ListingMessages.LiveNodes;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Exchanges one ping per heartbeat interval with each known node, and decides which are up. That is
 * not persisted. Confined to the host's context, except for the methods of {@link NodeLiveness}.
 */
public final class HostLiveness implements NodeLiveness {
  /** Every so many pings, one peer is sent the node list, in case the first one was lost. */
  private static final int PINGS_PER_LIST = 50;

  private final RaftHostOptions options;
  private final RaftScheduler scheduler;
  private final HostEndpoint endpoint;
  private final HostCalls calls;
  private final NodeDirectory nodes;
  private final KnownCluster cluster;
  private final GroupCatalog catalog;
  private final IntSupplier replicas;
  private final BooleanSupplier isAnyRecovering;
  private final long timeoutNanos;
  private final long intervalNanos;
  private final long epoch;
  private final Congestion congestion;
  private final List<ReplicaLoop> loops;
  private final StallWatch stalls;
  private final PauseGrace grace;
  private final LeaderDigests digests;
  private final HostStates states;
  private final AtomicLongArray wakeUps = new AtomicLongArray(WakeCause.values().length);
  private final List<Consumer<PeerHost>> listeners = new ArrayList<>();

  private volatile Map<String, PeerHost> peers = Map.of();
  private volatile int flags;
  private boolean isRestarting = true;
  private boolean isCatchingUp = true;
  private String stall;
  private long pings;
  private AbsenceLog absences;
  private RaftScheduler.Timer timer;

  public HostLiveness(
      RaftHostOptions options,
      HostContexts contexts,
      HostEndpoint endpoint,
      HostCalls calls,
      NodeDirectory nodes,
      KnownCluster cluster,
      GroupCatalog catalog,
      HostRecord stored,
      IntSupplier replicas,
      BooleanSupplier isAnyRecovering) {
    this.options = options;
    this.scheduler = contexts.host();
    this.endpoint = endpoint;
    this.calls = calls;
    this.nodes = nodes;
    this.cluster = cluster;
    this.catalog = catalog;
    this.replicas = replicas;
    this.isAnyRecovering = isAnyRecovering;
    this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timing().getElectionTimeoutMs());
    this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(timing().getHeartbeatIntervalMs());
    this.epoch = 1 + scheduler.random(Long.MAX_VALUE);
    this.congestion = new Congestion(timeoutNanos);
    int campaignsMax = Math.max(1, options.getCampaignsMax() / contexts.loops().size());
    this.loops =
        contexts.loops().stream()
            .map(loop -> new ReplicaLoop(loop, timing(), congestion, campaignsMax))
            .toList();
    this.stalls = new StallWatch(timing(), loops, catalog);
    this.grace = new PauseGrace(timing(), scheduler.nanoTime());
    this.digests = new LeaderDigests(options.getNodeId(), calls, timeoutNanos);
    this.states =
        new HostStates(
            StateBudget.Limit.of(
                options.getNodeId(),
                timing().getStateBytesMax(),
                scheduler.processUse().heapMaxBytes()),
            catalog,
            stored,
            this::peers,
            scheduler.nanoTime());
    nodes.onChange(this::nodesChanged);
    nodesChanged();
  }

  private RaftOptions timing() {
    return options.getGroupDefaults();
  }

  public void start() {
    absences = new AbsenceLog(scheduler, catalog.events(), timing().getHeartbeatIntervalMs());
    loops().forEach(ReplicaLoop::start);
    tick();
  }

  public void stop() {
    loops().forEach(ReplicaLoop::stop);
    if (timer != null) {
      timer.cancel();
    }
  }

  // --- for the host's components ----------------------------------------------------------------

  /** Returns another node, or null if it is unknown. Thread-safe. */
  public PeerHost peer(String nodeId) {
    return peers.get(nodeId);
  }

  /** Returns the other nodes, ordered by id. Thread-safe. */
  public Collection<PeerHost> peers() {
    return peers.values();
  }

  /** Returns whether a node is the local one or answers pings. Thread-safe. */
  public boolean isUp(String nodeId) {
    PeerHost peer = peer(nodeId);
    return peer == null ? nodeId.equals(options.getNodeId()) : peer.isUp();
  }

  /** Returns whether a node, which may be the local one, has last reported a full disk. */
  public boolean isDiskFull(String nodeId) {
    PeerHost peer = peer(nodeId);
    return peer == null
        ? nodeId.equals(options.getNodeId()) && catalog.room().low()
        : peer.isDiskFull();
  }

  /** Returns the budget for the states on a node, or null if it is unknown. Thread-safe. */
  public StateBudget stateOf(String nodeId) {
    PeerHost peer = peer(nodeId);
    return peer != null
        ? peer.states().budget()
        : nodeId.equals(options.getNodeId()) ? states.own() : null;
  }

  /** Returns the random number of this host's process, as its pings announce it. */
  public long ownEpoch() {
    return epoch;
  }

  /** Adds a listener for changes of a peer's state or process. */
  public void onChange(Consumer<PeerHost> listener) {
    listeners.add(listener);
  }

  /** Sets what pings announce. A draining node campaigns after all others. */
  public void announce(boolean isDraining, boolean isDecommissioning) {
    int before = flags;
    flags = (isDraining ? Ping.DRAINING : 0) | (isDecommissioning ? Ping.DECOMMISSIONING : 0);
    if (flags != before && timer != null) {
      // The node that has asked for the change must know it before its call completes.
      peers().forEach(peer -> ping(peer, scheduler.nanoTime()));
    }
  }

  /** Returns whether pings announce the decommission of this node. */
  public boolean isDecommissioning() {
    return (flags & Ping.DECOMMISSIONING) != 0;
  }

  /** Returns whether this host, or another that is up, is opening or closing its replicas. */
  public boolean isAnyRestarting() {
    return isRestarting || !restartingPeers().isEmpty();
  }

  /** Returns the ids of the other hosts that are up, and opening or closing their replicas. */
  public List<String> restartingPeers() {
    return peers().stream()
        .filter(peer -> peer.isUp() && peer.isRestarting())
        .map(PeerHost::nodeId)
        .toList();
  }

  /** Returns the largest number of replicas on one host. */
  public int replicasMax() {
    return peers().stream().mapToInt(PeerHost::replicas).reduce(replicas.getAsInt(), Math::max);
  }

  /** Sets whether pings announce that this host is opening or closing its replicas. */
  public void restarting(boolean restarts) {
    isRestarting = restarts;
    peers().forEach(peer -> ping(peer, scheduler.nanoTime()));
  }

  /** Records a pause that the timer has not noticed yet, and returns the absences, or null. */
  public String updateAbsences() {
    if (absences == null) {
      return null;
    }
    absences.ran();
    return absences.attribute();
  }

  /** Returns the number of groups that this node leads. */
  public int leaders() {
    return digests.leaders();
  }

  /** Returns how often replicas have woken since the start, by cause. */
  public Map<String, Long> wakeUps() {
    Map<String, Long> counts = new TreeMap<>();
    for (WakeCause cause : WakeCause.values()) {
      counts.put(cause.name().toLowerCase(Locale.ROOT), wakeUps.get(cause.ordinal()));
    }
    return counts;
  }

  /** Returns the replicas' event loops, in the order of {@link HostContexts#loops()}. */
  public List<ReplicaLoop> loops() {
    return loops;
  }

  public Congestion congestion() {
    return congestion;
  }

  /** Thread-safe. */
  long quiesceAfterNanos() {
    return TimeUnit.MILLISECONDS.toNanos(options.effectiveQuiesceAfterMs());
  }

  GroupCatalog catalog() {
    return catalog;
  }

  NodeDirectory nodes() {
    return nodes;
  }

  public LeaderDigests digests() {
    return digests;
  }

  /** Thread-safe. */
  void woke(WakeCause cause) {
    wakeUps.incrementAndGet(cause.ordinal());
  }

  // --- for the replicas -------------------------------------------------------------------------

  @Override
  public State state(String nodeId) {
    PeerHost peer = peer(nodeId);
    return peer == null ? State.NO_HOST : peer.state();
  }

  @Override
  public long epoch(String nodeId) {
    PeerHost peer = peer(nodeId);
    return peer == null ? 0 : peer.epoch();
  }

  @Override
  public long silence(String nodeId, long now) {
    PeerHost peer = peer(nodeId);
    return peer == null || !peer.wasHeard()
        ? Long.MAX_VALUE
        : Math.max(0, now - peer.lastContact());
  }

  @Override
  public boolean isRestarting(String nodeId) {
    PeerHost peer = peer(nodeId);
    return peer != null && peer.isRestarting();
  }

  @Override
  public int priority(String nodeId, int otherwise) {
    Member node = nodes.get(nodeId);
    return node == null ? otherwise : node.getPriority();
  }

  @Override
  public boolean isDraining(String nodeId) {
    if (cluster.roster().excludes(nodeId)) {
      return true;
    }
    PeerHost peer = peer(nodeId);
    return peer == null
        ? nodeId.equals(options.getNodeId()) && (flags & Ping.DRAINING) != 0
        : peer.isDraining();
  }

  // --- pings ------------------------------------------------------------------------------------

  private void tick() {
    timer = scheduler.schedule(intervalNanos, this::tick);
    long now = scheduler.nanoTime();
    congestion.lagged(grace.age(now) - intervalNanos);
    loops.forEach(loop -> congestion.lagged(loop.lag(now)));
    congestion.adapt();
    grace.ran(now);
    absences.ran();
    if (grace.remaining(now) == 0) {
      stall = stalls.check(areMostDisksSlow(now), now);
    }
    isCatchingUp = isCatchingUp && (isRestarting || isAnyRecovering.getAsBoolean());
    states.tick(now);
    for (PeerHost peer : peers()) {
      if (judge(peer, now)) {
        changed(peer);
      }
      ping(peer, now);
    }
    if (++pings % PINGS_PER_LIST == 0 && !peers.isEmpty()) {
      sendList(List.copyOf(peers()).get((int) (pings / PINGS_PER_LIST % peers.size())));
    }
  }

  private boolean areMostDisksSlow(long now) {
    List<PeerHost> live =
        peers().stream().filter(peer -> now - peer.lastContact() < timeoutNanos).toList();
    return 2 * live.stream().filter(PeerHost::isDiskSlow).count() > live.size();
  }

  private void ping(PeerHost peer, long now) {
    if (stall != null) {
      return;
    }
    Ping last = peer.last();
    Ping ping =
        new Ping(
            epoch,
            now,
            last == null ? 0 : last.epoch(),
            last == null ? 0 : last.sentAt(),
            digests.ledHash(peer.nodeId()),
            leaders(),
            replicas.getAsInt(),
            flags
                | (isRestarting ? Ping.RESTARTING : 0)
                | (isCatchingUp ? Ping.CATCHING_UP : 0)
                | (catalog.room().low() ? Ping.DISK_FULL : 0)
                | (stalls.isDiskSlow() ? Ping.DISK_SLOW : 0),
            (int) timing().getElectionTimeoutMs(),
            timing().getClockDriftMaxPercent(),
            nodes.get(options.getNodeId()),
            new Ping.Traits(cluster.roster().cluster(), options.getGroupsMax(), options.getZone()),
            states.announcement());
    endpoint.send(peer.nodeId(), ping.encode());
  }

  public void receive(String from, byte[] frame) {
    Ping before = peer(from) == null ? null : peer(from).last();
    Ping ping = Ping.decode(from, frame, before);
    boolean isSameProcess = ping != null && before != null && ping.epoch() == before.epoch();
    if (ping == null || (isSameProcess && ping.sentAt() - before.sentAt() < 0)) {
      return;
    }
    if (isOtherCluster(ping.traits().cluster())) {
      // One end had no identity yet when the connection was opened.
      endpoint.reconnect(from);
      return;
    }
    nodes.learn(ping.sender());
    PeerHost peer = peer(from);
    if (peer == null) {
      return;
    }
    nodes.learnZone(from, ping.traits().zone());
    long now = scheduler.nanoTime();
    boolean wasRestarting = peer.isRestarting();
    if (isSameProcess && ping.echoEpoch() == epoch && ping.echoSentAt() != before.echoSentAt()) {
      // The peer has held the echo for up to one interval; the rest is queueing in both directions.
      congestion.lagged((peer.excessRoundTrip(now - ping.echoSentAt()) - intervalNanos) / 2);
    }
    peer.heard(ping, epoch, now);
    states.heard(peer, ping.states());
    if (judge(peer, now) || !isSameProcess) {
      changed(peer);
      // Answer at once, so that both sides are up after one more message.
      ping(peer, now);
    } else if (wasRestarting && !peer.isRestarting()) {
      notifyReplicas(from);
    }
    if (peer.isUp()) {
      digests.pinged(from, ping.ledHash(), isRestarting, now);
    }
  }

  private boolean isOtherCluster(long identity) {
    long own = cluster.roster().cluster();
    return own != 0 && identity != 0 && own != identity;
  }

  public void gone(String nodeId) {
    PeerHost peer = peer(nodeId);
    if (peer != null) {
      peer.gone();
      if (peer.becomes(State.DOWN, scheduler.nanoTime())) {
        changed(peer);
      }
    }
  }

  /** Updates a peer's state, and returns whether it has changed. */
  private boolean judge(PeerHost peer, long now) {
    // An echo waits for up to one interval at each side. A stalled host sees its peers as they see
    // it.
    if (stall != null || !peer.answers(timeoutNanos, timeoutNanos + 2 * intervalNanos, now)) {
      if (peer.isUp() && grace.remaining(now) > 0) {
        return false;
      }
      return peer.becomes(endpoint.isOlder(peer.nodeId()) ? State.NO_HOST : State.DOWN, now);
    }
    boolean isAlike =
        peer.electionTimeoutMs() == timing().getElectionTimeoutMs()
            && peer.clockDriftMaxPercent() == timing().getClockDriftMaxPercent();
    return peer.becomes(isAlike ? State.UP : State.OTHER_TIMING, now);
  }

  private void changed(PeerHost peer) {
    notifyReplicas(peer.nodeId());
    sendList(peer);
    listeners.forEach(listener -> listener.accept(peer));
  }

  private void notifyReplicas(String nodeId) {
    digests.peerChanged(nodeId);
    loops().forEach(loop -> loop.livenessChanged(nodeId));
  }

  // --- node list --------------------------------------------------------------------------------

  /** Lists only live nodes, so that one that has left the cluster is not learned again. */
  private void sendList(PeerHost to) {
    if (to.isUp()) {
      List<String> live =
          nodes.all().stream()
              .filter(node -> isUp(node.getNodeId()))
              .map(Member::toString)
              .toList();
      calls.tell(to.nodeId(), HostProtocol.NODES, new LiveNodes(live, nodes.moves()));
    }
  }

  /** Learns the nodes and moves that a peer has listed; completes when the moves are durable. */
  public Future<Void> listed(String from, LiveNodes list) {
    for (String listed : list.nodes()) {
      Member node = Member.parse(listed);
      // A peer's own entry is an announcement, like its ping.
      if (!node.getNodeId().equals(from)) {
        nodes.listed(node);
      }
    }
    return nodes.adopt(list.moves());
  }

  private void nodesChanged() {
    Map<String, PeerHost> next = new TreeMap<>();
    for (Member node : nodes.all()) {
      String id = node.getNodeId();
      if (!id.equals(options.getNodeId())) {
        next.put(
            id,
            peers.containsKey(id)
                ? peers.get(id)
                : new PeerHost(id, states.open(id), scheduler.nanoTime()));
      }
    }
    List<String> left = peers.keySet().stream().filter(id -> !next.containsKey(id)).toList();
    peers = Collections.unmodifiableMap(new LinkedHashMap<>(next));
    left.forEach(this::notifyReplicas);
    endpoint.nodes(nodes.addresses());
  }
}
