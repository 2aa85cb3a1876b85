package io.vertxraft.runtime.host.liveness;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.impl.state.StateBytes;
import io.vertxraft.runtime.host.link.HostRecord;
import io.vertxraft.spi.GroupCatalog;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Exchanges the sizes and limits of the hosts' states in pings, and stores them, so that they hold
 * for a host that is down whichever others restart. Confined to the host's context.
 */
final class HostStates {
  private static final String SECTION = "states";
  private static final long STORE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final StateBudget own;
  private final GroupCatalog catalog;
  private final HostRecord record;
  private final Supplier<Collection<PeerHost>> peers;
  private Map<String, StateBytes> unreported = Map.of();
  private long storedAt;

  HostStates(
      StateBudget.Limit heapLimit,
      GroupCatalog catalog,
      HostRecord record,
      Supplier<Collection<PeerHost>> peers,
      long now) {
    this.own = new StateBudget(heapLimit);
    this.catalog = catalog;
    this.record = record;
    this.peers = peers;
    this.storedAt = now;
    measureVolume();
  }

  /** Returns the budget of this host. Thread-safe. */
  StateBudget own() {
    return own;
  }

  /** Returns the estimate for a node that has become known. */
  PeerStates open(String nodeId) {
    return new PeerStates(nodeId, record.get(SECTION).getJsonArray(nodeId));
  }

  private void measureVolume() {
    own.limits(own.limitsFor(own.limits().heap(), catalog.volumeBytes()));
  }

  private static boolean reports(PeerHost peer) {
    return peer.isUp() && countsAll(peer);
  }

  /** A host that opens or closes its replicas, or lets them catch up, counts only a part. */
  private static boolean countsAll(PeerHost peer) {
    return !peer.isRestarting() && !peer.isCatchingUp();
  }

  /** Call before each round of pings. */
  void tick(long now) {
    measureVolume();
    unreported = new TreeMap<>();
    boolean isCrowded = own.isCrowded();
    boolean stores = false;
    for (PeerHost peer : peers.get()) {
      PeerStates states = peer.states();
      if (!reports(peer) && !states.ownGrowth().equals(StateBytes.ZERO)) {
        unreported.put(peer.nodeId(), states.ownGrowth());
      }
      isCrowded |= states.budget().isCrowded();
      stores |= states.hasNewLimits() || (now - storedAt >= STORE_NANOS && states.hasNewSize());
    }
    if (isCrowded) {
      own.notifyCrowded();
    }
    if (stores) {
      storedAt = now;
      JsonObject section = new JsonObject();
      peers.get().forEach(peer -> section.put(peer.nodeId(), peer.states().store()));
      Future<Void> unused = record.put(SECTION, section);
    }
  }

  Ping.States announcement() {
    return new Ping.States(own.size(), own.limits(), unreported);
  }

  /** Takes the last ping of a peer. */
  void heard(PeerHost sender, Ping.States states) {
    sender.states().budget().limits(states.limits());
    for (PeerHost peer : peers.get()) {
      if (!reports(peer)) {
        StateBytes growth = states.unreported().getOrDefault(peer.nodeId(), StateBytes.ZERO);
        peer.states().announced(sender.nodeId(), growth);
      }
    }
    if (countsAll(sender)) {
      sender.states().reported(states.size());
    } else {
      // Only raises the estimate. The loop above has withdrawn the previous excess.
      StateBytes excess = states.size().minus(sender.states().budget().size());
      sender
          .states()
          .announced(
              sender.nodeId(),
              new StateBytes(Math.max(0, excess.heap()), Math.max(0, excess.total())));
    }
  }
}
