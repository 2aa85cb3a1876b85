package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.logging.Logs;
import io.vertxraft.runtime.host.listing.GroupCensus;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.OperationMessages.Duty;
import io.vertxraft.runtime.host.wire.OperationMessages.Retire;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Stores and runs the operations of this node: its drain, its rebalance, and the decommission of
 * itself or of nodes that are down. {@link OperationCalls} sends the requests. Confined to the
 * host's context.
 */
public final class NodeDuties {
  private static final String SECTION = "operations";
  private static final Logger LOG = Logs.of(NodeDuties.class);

  private final HostParts parts;
  private final Registry registry;
  private final GroupCensus census;
  private final LeaderDrain drain;
  private final Function<Step, Future<Void>> move;
  private final Map<String, Relocation> decommissions = new TreeMap<>();

  /** The nodes that are empty, and leave the node list when they go down. */
  private final Set<String> retired = new TreeSet<>();

  private Relocation rebalance;
  private boolean wasStored;
  private boolean isClosed;

  /** Whether the directory is new, so that only the registry knows whether this node is drained. */
  private boolean awaitsRecord;

  NodeDuties(
      HostParts parts,
      Registry registry,
      GroupCensus census,
      LeaderDrain drain,
      Function<Step, Future<Void>> move) {
    this.parts = parts;
    this.registry = registry;
    this.census = census;
    this.drain = drain;
    this.move = move;
    JsonObject stored = parts.stored().get(SECTION);
    wasStored = !stored.isEmpty();
    drain.set(stored.getBoolean("drain", false));
    JsonLists.strings(stored.getJsonArray("decommission"))
        .forEach(id -> decommissions.put(id, mover(Kind.DECOMMISSION, id)));
    rebalance =
        stored.getBoolean("rebalance", false) ? mover(Kind.REBALANCE, parts.nodeId()) : null;
    awaitsRecord = !wasStored && !parts.roster().exists();
    parts.cluster().onChange(this::adoptRecordedDrain);
    announce();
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

  private Relocation mover(Kind kind, String nodeId) {
    return new Relocation(parts, census, move, kind, nodeId, Relocation.Brake.NONE);
  }

  /** Resumes the stored operations. */
  void start() {
    decommissions.forEach((id, mover) -> run(mover, Kind.DECOMMISSION, id));
    if (rebalance != null) {
      run(rebalance, Kind.REBALANCE, parts.nodeId());
    }
  }

  void close() {
    isClosed = true;
    drain.set(false);
    decommissions.values().forEach(Relocation::stop);
    if (rebalance != null) {
      rebalance.stop();
    }
  }

  /** Returns whether this node is decommissioning a node, or has done so. */
  boolean decommissions(String nodeId) {
    return decommissions.containsKey(nodeId);
  }

  List<DrainReport> reports() {
    List<DrainReport> reports = new ArrayList<>();
    if (drain.isOn()) {
      reports.add(drain.report(false));
    }
    decommissions.values().forEach(mover -> reports.add(mover.report(false)));
    if (rebalance != null) {
      reports.add(rebalance.report(false));
    }
    return reports;
  }

  private Relocation current(Kind kind, String nodeId) {
    return kind == Kind.REBALANCE ? rebalance : decommissions.get(nodeId);
  }

  /** Returns an operation's report, if this node has the operation. */
  public Future<Optional<DrainReport>> report(Duty duty) {
    requireOpen();
    return Future.succeededFuture(
        duty.kind() == Kind.DRAIN
            ? Optional.of(drain).filter(LeaderDrain::isOn).map(running -> running.report(false))
            : Optional.ofNullable(current(duty.kind(), duty.nodeId()))
                .map(running -> running.report(false)));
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
    Kind kind = duty.kind();
    String nodeId = duty.nodeId();
    requireOpen();
    if (kind == Kind.DRAIN) {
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
    Relocation mover = mover(kind, nodeId);
    return mover
        .survey()
        .compose(
            planned ->
                duty.isDryRun()
                    ? Future.succeededFuture(mover.report(true))
                    : adopt(mover, kind, nodeId));
  }

  private Future<DrainReport> adopt(Relocation mover, Kind kind, String nodeId) {
    requireOpen();
    Relocation running = current(kind, nodeId);
    if (running != null && !running.isFinished()) {
      return store().map(stored -> running.report(false));
    }
    List<String> homeless = mover.homeless();
    if (!homeless.isEmpty()) {
      throw new Rejected(
          Rejected.Reason.MEMBERSHIP_REFUSED,
          format(
              "%s cannot be decommissioned, because no node can take %d of its replicas, such as that of '%s': %s. Add a node first",
              nodeId, homeless.size(), homeless.get(0), MovePlan.NO_TARGET),
          null);
    }
    return kind == Kind.REBALANCE || !parts.roster().exists()
        ? launch(mover, kind, nodeId)
        : registry.client().exclude(nodeId, true).compose(decided -> launch(mover, kind, nodeId));
  }

  private Future<DrainReport> launch(Relocation mover, Kind kind, String nodeId) {
    requireOpen();
    Relocation running = current(kind, nodeId);
    if (running != null && !running.isFinished()) {
      return store().map(stored -> running.report(false));
    }
    if (kind == Kind.REBALANCE) {
      rebalance = mover;
    } else {
      decommissions.put(nodeId, mover);
      drain.set(drain.isOn() || nodeId.equals(parts.nodeId()));
    }
    return store()
        .map(
            stored -> {
              drain.tick();
              run(mover, kind, nodeId);
              return mover.report(false);
            });
  }

  private void run(Relocation mover, Kind kind, String nodeId) {
    mover
        .start()
        .compose(
            emptied ->
                kind == Kind.REBALANCE
                    ? Future.succeededFuture()
                    : registry
                        .client()
                        .retire(nodeId)
                        .compose(
                            left ->
                                current(kind, nodeId) == mover
                                    ? announceRetirement(nodeId)
                                    : Future.succeededFuture()))
        .onComplete(
            announced -> {
              mover.finish();
              String what =
                  kind == Kind.REBALANCE ? "the rebalance" : "the decommission of " + nodeId;
              LOG.log(
                  Logger.Level.INFO,
                  () -> format("host '%s': %s has finished", parts.nodeId(), what));
              store();
            });
  }

  private Future<Void> announceRetirement(String nodeId) {
    List<Future<Void>> calls = new ArrayList<>();
    for (Member node : parts.nodes().all()) {
      if (parts.liveness().isUp(node.getNodeId())) {
        calls.add(
            parts
                .calls()
                .call(node.getNodeId(), HostProtocol.RETIRE, new Retire(nodeId, parts.roster())));
      }
    }
    return Future.join(calls).mapEmpty();
  }

  public Future<Void> retired(Retire report) {
    return parts.cluster().adopt(report.roster()).compose(adopted -> retire(report.nodeId()));
  }

  private Future<Void> retire(String nodeId) {
    if (parts.liveness().peer(nodeId) == null || (parts.roster().exists() && !hasLeft(nodeId))) {
      return Future.succeededFuture();
    }
    if (parts.liveness().isUp(nodeId)) {
      retired.add(nodeId);
      return Future.succeededFuture();
    }
    retired.remove(nodeId);
    return parts.nodes().forget(nodeId);
  }

  /** Cancels a rebalance, or undrains a node. */
  public Future<Void> cancel(Duty duty) {
    Kind kind = duty.kind();
    String nodeId = duty.nodeId();
    requireOpen();
    return kind != Kind.REBALANCE && parts.roster().excludes(nodeId)
        ? registry.client().exclude(nodeId, false).compose(decided -> end(kind, nodeId))
        : end(kind, nodeId);
  }

  private Future<Void> end(Kind kind, String nodeId) {
    Relocation mover = kind == Kind.REBALANCE ? rebalance : decommissions.remove(nodeId);
    if (mover != null) {
      mover.stop();
    }
    if (kind == Kind.REBALANCE) {
      rebalance = null;
    } else {
      retired.remove(nodeId);
      awaitsRecord &= !nodeId.equals(parts.nodeId());
      drain.set(drain.isOn() && !nodeId.equals(parts.nodeId()));
    }
    return kind == Kind.DRAIN && nodeId.equals(parts.nodeId())
        ? store().compose(stored -> registry.recordDrain())
        : store();
  }

  private boolean hasLeft(String nodeId) {
    return parts.roster().state(nodeId) == Roster.State.LEFT;
  }

  /** Catches up on decommissions that were begun or cancelled while this node was away. */
  private void followRoster() {
    String self = parts.nodeId();
    if (parts.roster().excludes(self) && !decommissions(self)) {
      launch(mover(Kind.DECOMMISSION, self), Kind.DECOMMISSION, self);
    }
    for (String id : List.copyOf(decommissions.keySet())) {
      if (parts.roster().state(id) == Roster.State.ACTIVE) {
        end(Kind.DECOMMISSION, id);
      }
    }
  }

  void tick() {
    drain.tick();
    followRoster();
    for (PeerHost peer : parts.liveness().peers()) {
      String id = peer.nodeId();
      Relocation mover = decommissions.get(id);
      if (!peer.isUp()) {
        if (hasLeft(id)
            || retired.contains(id)
            || (peer.isDecommissioning() && peer.replicas() == 0)) {
          retire(id);
        }
      } else if (mover != null && (mover.isFinished() || peer.isDecommissioning())) {
        decommissions.remove(id).stop();
        store();
      } else if (mover != null && !parts.roster().exists()) {
        // The node has returned, and takes over its own decommission.
        parts.calls().tell(id, HostProtocol.BEGIN, new Duty(Kind.DECOMMISSION, id));
      }
    }
  }

  private void announce() {
    parts.liveness().announce(drain.isOn(), decommissions.containsKey(parts.nodeId()));
  }

  /**
   * Announces and stores the operations. This node's own decommission lasts until it is undrained.
   */
  private Future<Void> store() {
    if (isClosed) {
      return Future.succeededFuture();
    }
    announce();
    JsonArray nodes = new JsonArray();
    decommissions.forEach(
        (id, mover) -> {
          if (!mover.isFinished() || id.equals(parts.nodeId())) {
            nodes.add(id);
          }
        });
    JsonObject section = new JsonObject();
    if (drain.isOn() || !nodes.isEmpty() || (rebalance != null && !rebalance.isFinished())) {
      section
          .put("drain", drain.isOn())
          .put("decommission", nodes)
          .put("rebalance", rebalance != null && !rebalance.isFinished());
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
