package io.vertxraft.runtime.host.balancing;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.host.format.PausedOperations;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.OperationMessages.Duty;
import java.lang.System.Logger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stores and announces whether this node is drained or decommissioned, and forgets the nodes that
 * have left. {@link OperationCalls} sends the requests. Confined to the host's context.
 */
public final class NodeDuties {
  private static final String SECTION = "operations";
  private static final Logger LOG = Logs.of(NodeDuties.class);

  private final HostParts parts;
  private final Registry registry;
  private final LeaderDrain drain;
  private final PausedOperations paused;

  /** Whether this node is decommissioned, which lasts until it is undrained. */
  private boolean isLeaving;

  private boolean wasStored;
  private boolean isClosed;

  /** Whether the directory is new, so that only the registry knows whether this node is drained. */
  private boolean awaitsRecord;

  NodeDuties(HostParts parts, Registry registry, LeaderDrain drain) {
    this.parts = parts;
    this.registry = registry;
    this.drain = drain;
    JsonObject stored = parts.stored().get(SECTION);
    paused = new PausedOperations(parts.nodeId(), stored);
    wasStored = !stored.isEmpty();
    drain.set(stored.getBoolean("drain", false));
    isLeaving = hasPausedDecommission(parts.nodeId());
    awaitsRecord = !wasStored && !parts.roster().exists();
    parts.cluster().onChange(this::adoptRecordedDrain);
    parts.cluster().onChange(() -> parts.scheduler().execute(this::followRoster));
    announce();
  }

  boolean hasPausedDecommission(String nodeId) {
    return paused.decommissions().contains(nodeId);
  }

  private void adoptRecordedDrain() {
    if (awaitsRecord && !isClosed && parts.roster().intent().isRecorded()) {
      awaitsRecord = false;
      if (parts.roster().intent().drained().contains(parts.nodeId())) {
        drain.set(true);
        store();
      }
    }
  }

  void close() {
    isClosed = true;
    drain.set(false);
  }

  List<DrainReport> reports() {
    boolean hasLeft = hasLeft(parts.nodeId(), isLeaving && parts.replicas().size() == 0);
    return Stream.concat(drainReport().stream(), paused.reports(hasLeft).stream()).toList();
  }

  /**
   * Returns whether a node's decommission has finished.
   *
   * @param isEmptied whether it is decommissioning and has no replica, which decides without a
   *     registry
   */
  private boolean hasLeft(String nodeId, boolean isEmptied) {
    return parts.roster().exists() ? parts.roster().state(nodeId) == Roster.State.LEFT : isEmptied;
  }

  private Optional<DrainReport> drainReport() {
    return drain.isOn() ? Optional.of(drain.report(false)) : Optional.empty();
  }

  /** Returns an operation's report, if this node has the operation. */
  public Future<Optional<DrainReport>> report(Duty duty) {
    requireOpen();
    return Future.succeededFuture(
        reports().stream()
            .filter(report -> report.kind() == duty.kind())
            .filter(
                report -> duty.kind() == Kind.REBALANCE || report.nodeId().equals(duty.nodeId()))
            .findAny());
  }

  private void requireOpen() {
    if (isClosed) {
      throw new Rejected(
          Rejected.Reason.SHUTTING_DOWN,
          parts.nodeId() + " is closing: retry when it has restarted",
          null);
    }
  }

  public Future<DrainReport> begin(Duty duty) {
    requireOpen();
    if (duty.kind() != Kind.DRAIN) {
      // Only the registry begins the other operations.
      return Future.failedFuture(LifecycleErrors.notFinalized());
    }
    if (duty.isDryRun()) {
      return Future.succeededFuture(drain.report(true));
    }
    drain.set(true);
    return store()
        .compose(stored -> registry.recordDrain())
        .map(
            stored -> {
              drain.tick();
              return drain.report(false);
            });
  }

  /** Cancels a rebalance, or undrains a node. */
  public Future<Void> cancel(Duty duty) {
    requireOpen();
    return duty.kind() != Kind.REBALANCE && parts.roster().excludes(duty.nodeId())
        ? registry.client().exclude(duty.nodeId(), false).compose(decided -> end(duty))
        : end(duty);
  }

  private Future<Void> end(Duty duty) {
    paused.cancel(duty.kind(), duty.nodeId());
    if (duty.kind() == Kind.REBALANCE || !duty.nodeId().equals(parts.nodeId())) {
      return store();
    }
    awaitsRecord = false;
    drain.set(false);
    return store().compose(stored -> registry.recordDrain());
  }

  private boolean mustLeave() {
    return parts.roster().excludes(parts.nodeId()) || hasPausedDecommission(parts.nodeId());
  }

  private void followRoster() {
    if (paused.follow(parts.roster()) || mustLeave() != isLeaving) {
      store();
    }
    for (PeerHost peer : List.copyOf(parts.liveness().peers())) {
      boolean isEmptied = peer.isDecommissioning() && peer.replicas() == 0;
      if (!isClosed && !peer.isUp() && hasLeft(peer.nodeId(), isEmptied)) {
        Future<Void> unused = parts.nodes().forget(peer.nodeId());
      }
    }
  }

  void tick() {
    drain.tick();
    followRoster();
  }

  private void announce() {
    parts.liveness().announce(drain.isOn(), isLeaving);
  }

  /** Announces and stores the operations. A decommission begins and ends with a drain. */
  private Future<Void> store() {
    if (isClosed) {
      return Future.succeededFuture();
    }
    if (mustLeave() != isLeaving) {
      isLeaving = !isLeaving;
      drain.set(isLeaving);
    }
    announce();
    Set<String> nodes = paused.decommissions();
    if (isLeaving) {
      nodes.add(parts.nodeId());
    }
    JsonObject section = new JsonObject();
    if (drain.isOn() || !nodes.isEmpty() || paused.rebalances()) {
      section
          .put("drain", drain.isOn())
          .put("decommission", new JsonArray(List.copyOf(nodes)))
          .put("rebalance", paused.rebalances());
    }
    // A node that never had an operation writes nothing.
    return section.isEmpty() && !wasStored ? Future.succeededFuture() : put(section);
  }

  private Future<Void> put(JsonObject section) {
    wasStored = true;
    return parts
        .stored()
        .put(SECTION, section)
        .onFailure(
            cause ->
                LOG.log(
                    Logger.Level.WARNING,
                    () -> parts.nodeId() + " cannot store its operations",
                    cause));
  }
}
