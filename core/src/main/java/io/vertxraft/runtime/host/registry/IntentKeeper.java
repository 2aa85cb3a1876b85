package io.vertxraft.runtime.host.registry;

import io.vertx.core.Future;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.Intent;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.RegistryOperation.Describe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keeps the {@link Intent} current. Each node records its zone and whether it is drained, and takes
 * from the record what it has not heard itself. The registry's leader also records a drain that a
 * ping announces, in case the node stops first. Confined to the host's context.
 */
final class IntentKeeper {
  private static final int DRAIN_TIMEOUTS = 2;

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final RegistryClient client;
  private Future<?> described = Future.succeededFuture();
  private Future<?> pending = Future.succeededFuture();

  IntentKeeper(HostParts parts, LifecycleCalls calls, RegistryClient client) {
    this.parts = parts;
    this.calls = calls;
    this.client = client;
  }

  /** Learns the zones of the nodes that have not pinged this process. */
  void follow() {
    Map<String, String> zones = parts.roster().intent().zones();
    for (PeerHost peer : parts.liveness().peers()) {
      if (!peer.wasHeard() && zones.containsKey(peer.nodeId())) {
        parts.nodes().learnZone(peer.nodeId(), zones.get(peer.nodeId()));
      }
    }
  }

  /** Records this node's facts if they have changed, and no earlier attempt is in flight. */
  void tick() {
    Describe own = own();
    if (described.isComplete()
        && parts.roster().intent().isRecorded()
        && parts.roster().state(parts.nodeId()) == Roster.State.ACTIVE
        && !own.equals(recorded(parts.roster(), parts.nodeId()))) {
      described = client.record(own);
    }
  }

  /**
   * Waits briefly until this node's drain or its end is recorded, because the node may be stopped
   * next. A drain does not depend on the registry, which makes no repairs while it is unavailable.
   */
  Future<Void> recordDrain() {
    return parts.options().getReplaceAfterMs() == 0
        ? Future.succeededFuture()
        : calls.atMost(DRAIN_TIMEOUTS * parts.electionTimeoutNanos(), client.record(own()));
  }

  private Describe own() {
    return new Describe(
        parts.nodeId(), parts.options().getZone(), parts.liveness().isDraining(parts.nodeId()));
  }

  private static Describe recorded(Roster roster, String nodeId) {
    Intent intent = roster.intent();
    return new Describe(nodeId, intent.zones().get(nodeId), intent.drained().contains(nodeId));
  }

  /** Records what has changed; runs on the leader. */
  void lead(Replica own, RegistryState state) {
    if (!pending.isComplete()) {
      return;
    }
    Roster roster = state.roster();
    List<Future<?>> work = new ArrayList<>();
    if (own.view().hasOlderFormat()) {
      // A member was late at the first start, and a cluster without groups has nothing to roll
      // back.
      if ((roster.isComplete() && state.table().isEmpty())
          || parts.options().getGroupDefaults().isAutoFinalizeUpgrade()) {
        work.add(finalizeUpgrade(own));
      }
    } else if (!roster.intent().isReconciled()) {
      work.add(client.refresh());
    }
    if (roster.intent().isRecorded()) {
      announcedDrains(roster).forEach(node -> work.add(client.record(node)));
    }
    pending = Future.join(work);
  }

  /**
   * Switches the registry to its present format, which shows in the roster with the next command.
   */
  Future<?> finalizeUpgrade(Replica own) {
    return calls.here(own.node().finalizeUpgrade()).compose(raised -> client.refresh());
  }

  /** A ping may be older than the record, so only the node itself ends its drain. */
  private List<Describe> announcedDrains(Roster roster) {
    return parts.liveness().peers().stream()
        .filter(peer -> peer.isDraining() && roster.state(peer.nodeId()) == Roster.State.ACTIVE)
        .map(peer -> recorded(roster, peer.nodeId()))
        .filter(node -> !node.isDrained())
        .map(node -> new Describe(node.nodeId(), node.zone(), true))
        .toList();
  }
}
