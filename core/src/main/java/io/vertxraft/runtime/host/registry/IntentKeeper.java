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
 * Keeps the {@link Intent} current. The registry's leader records what the nodes announce in their
 * pings, and the other hosts take from it what they have not heard themselves. Confined to the
 * host's context.
 */
final class IntentKeeper {
  private final HostParts parts;
  private final LifecycleCalls calls;
  private final RegistryClient client;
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

  /** Records what has changed; runs on the leader. */
  void lead(Replica own, RegistryState state) {
    if (!pending.isComplete()) {
      return;
    }
    if (own.view().hasOlderFormat()) {
      // A member was late at the first start, and a cluster without groups has nothing to roll
      // back.
      if (state.roster().isComplete() && state.table().isEmpty()) {
        pending = finalizeUpgrade(own);
      }
    } else if (!state.roster().intent().isRecorded()) {
      pending = client.refresh();
    } else {
      pending = Future.join(changes(state.roster()).stream().map(client::record).toList());
    }
  }

  /**
   * Switches the registry to its present format, which shows in the roster with the next command.
   */
  Future<?> finalizeUpgrade(Replica own) {
    return calls.here(own.node().finalizeUpgrade()).compose(raised -> client.refresh());
  }

  private List<Describe> changes(Roster roster) {
    Intent intent = roster.intent();
    List<Describe> changes = new ArrayList<>();
    for (String id : roster.nodes().keySet()) {
      Describe recorded = new Describe(id, intent.zones().get(id), intent.drained().contains(id));
      boolean isDrained = parts.liveness().isDraining(id);
      // The last ping of a node that is down may be older than the record.
      Describe known =
          parts.liveness().isUp(id)
              ? new Describe(id, parts.nodes().zone(id), isDrained)
              : new Describe(id, recorded.zone(), recorded.isDrained() || isDrained);
      if (!known.equals(recorded) && !roster.excludes(id)) {
        changes.add(known);
      }
    }
    return changes;
  }
}
