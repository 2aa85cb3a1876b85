package io.vertxraft.runtime.host.balancing.compat;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.Member;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.release.Since;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.reconciliation.Mover;
import io.vertxraft.runtime.host.reconciliation.Operation;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.OperationMessages.Duty;
import io.vertxraft.runtime.host.wire.OperationMessages.Retire;
import java.lang.System.Logger;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Runs decommissions and rebalances on the node that stores them, until the registry has the format
 * in which its leader runs them. A node runs its own decommission. The called node runs a
 * rebalance, and the decommission of a node that is down. Confined to the host's context.
 */
@Since("0.0.7")
public final class UnrecordedOperations {
  private static final Logger LOG = Logs.of(UnrecordedOperations.class);

  private final HostParts parts;
  private final Registry registry;
  private final Mover mover;
  private final Supplier<Future<Void>> store;
  private final Map<Duty, Operation> operations = new LinkedHashMap<>();
  private final Set<Duty> finished = new HashSet<>();

  /** The nodes that are empty, and leave the node list when they go down. */
  private final Set<String> retired = new TreeSet<>();

  /** Reads the stored operations; {@code store} is called after a change. */
  public UnrecordedOperations(
      HostParts parts,
      Registry registry,
      Mover mover,
      JsonObject stored,
      Supplier<Future<Void>> store) {
    this.parts = parts;
    this.registry = registry;
    this.mover = mover;
    this.store = store;
    JsonLists.strings(stored.getJsonArray("decommission"))
        .forEach(id -> operations.put(decommission(id), create(decommission(id))));
    if (stored.getBoolean("rebalance", false)) {
      operations.put(rebalance(), create(rebalance()));
    }
  }

  private static Duty decommission(String nodeId) {
    return new Duty(Kind.DECOMMISSION, nodeId);
  }

  private Duty rebalance() {
    return new Duty(Kind.REBALANCE, parts.nodeId());
  }

  private Duty key(Duty duty) {
    return duty.kind() == Kind.REBALANCE ? rebalance() : decommission(duty.nodeId());
  }

  private Operation create(Duty duty) {
    return Operation.of(duty.kind(), duty.nodeId(), planned -> finish(duty));
  }

  /** Resumes the stored operations. */
  public void start() {
    followRoster();
    List.copyOf(operations.values()).forEach(mover::start);
  }

  /** Returns whether this node is decommissioning a node, or has done so. */
  public boolean decommissions(String nodeId) {
    return operations.containsKey(decommission(nodeId));
  }

  private boolean runs(Duty duty) {
    return operations.containsKey(duty) && !finished.contains(duty);
  }

  public List<DrainReport> reports() {
    return operations.keySet().stream().flatMap(duty -> report(duty).stream()).toList();
  }

  public Optional<DrainReport> report(Duty duty) {
    return Optional.ofNullable(operations.get(key(duty)))
        .map(operation -> mover.report(operation, false, finished.contains(key(duty))));
  }

  public Future<DrainReport> begin(Duty request) {
    Duty duty = key(request);
    return mover
        .survey(create(duty), 0)
        .compose(
            planned -> {
              if (request.isDryRun()) {
                return Future.succeededFuture(mover.report(planned, true, false));
              }
              if (!runs(duty)) {
                planned.requireTargets();
              }
              return duty.kind() == Kind.REBALANCE || runs(duty) || !parts.roster().exists()
                  ? launch(duty, planned)
                  : registry
                      .client()
                      .exclude(duty.nodeId(), true)
                      .compose(decided -> launch(duty, planned));
            });
  }

  private Future<DrainReport> launch(Duty duty, Operation planned) {
    if (!runs(duty)) {
      finished.remove(duty);
      operations.put(duty, planned);
      mover.start(planned);
    }
    DrainReport first = report(duty).orElseThrow();
    return store.get().map(first);
  }

  private Future<?> finish(Duty duty) {
    Operation operation = operations.get(duty);
    String id = duty.nodeId();
    mover.stop(operation);
    Future<Void> left =
        duty.kind() == Kind.REBALANCE
            ? Future.succeededFuture()
            : registry
                .client()
                .retire(id, parts.roster().nodes().get(id))
                .compose(
                    done ->
                        operation.equals(operations.get(duty))
                            ? announceRetirement(id)
                            : Future.succeededFuture());
    return left.onComplete(
        announced -> {
          if (operation.equals(operations.get(duty))) {
            finished.add(duty);
            String what =
                duty.kind() == Kind.REBALANCE ? "the rebalance" : "the decommission of " + id;
            LOG.log(
                Logger.Level.INFO,
                () -> format("host '%s': %s has finished", parts.nodeId(), what));
            Future<Void> unused = store.get();
          }
        });
  }

  private Future<Void> announceRetirement(String nodeId) {
    Retire news = new Retire(nodeId, parts.roster());
    return Future.join(
            parts.nodes().all().stream()
                .map(Member::getNodeId)
                .filter(parts.liveness()::isUp)
                .map(id -> parts.calls().call(id, HostProtocol.RETIRE, news))
                .toList())
        .mapEmpty();
  }

  public Future<Void> retired(Retire report) {
    return parts.cluster().adopt(report.roster()).compose(adopted -> retire(report.nodeId()));
  }

  private Future<Void> retire(String nodeId) {
    if (parts.liveness().peer(nodeId) == null
        || (parts.roster().exists() && parts.roster().state(nodeId) != Roster.State.LEFT)) {
      return Future.succeededFuture();
    }
    if (parts.liveness().isUp(nodeId)) {
      retired.add(nodeId);
      return Future.succeededFuture();
    }
    retired.remove(nodeId);
    return parts.nodes().forget(nodeId);
  }

  /** Cancels the rebalance, or the decommission of a node; the caller stores that. */
  public void cancel(Duty duty) {
    mover.stop(operations.remove(key(duty)));
    finished.remove(key(duty));
    if (duty.kind() != Kind.REBALANCE) {
      retired.remove(duty.nodeId());
    }
  }

  private void end(Duty duty) {
    cancel(duty);
    Future<Void> unused = store.get();
  }

  /** Catches up on decommissions that were begun, cancelled or taken over in the meantime. */
  private void followRoster() {
    Roster roster = parts.roster();
    boolean isTakenOver = roster.intent().isReconciled();
    for (Duty duty : List.copyOf(operations.keySet())) {
      if (duty.kind() == Kind.DECOMMISSION
          && (roster.state(duty.nodeId()) == Roster.State.ACTIVE
              || (isTakenOver && roster.excludes(duty.nodeId())))) {
        end(duty);
      }
    }
  }

  /** Runs once per election timeout. */
  public void tick() {
    followRoster();
    Duty own = decommission(parts.nodeId());
    if (parts.roster().excludes(parts.nodeId())
        && !parts.roster().intent().isReconciled()
        && !operations.containsKey(own)) {
      Future<DrainReport> unused = launch(own, create(own));
    }
    for (PeerHost peer : parts.liveness().peers()) {
      Duty duty = decommission(peer.nodeId());
      if (!peer.isUp()) {
        if (retired.contains(peer.nodeId()) || (peer.isDecommissioning() && peer.replicas() == 0)) {
          Future<Void> unused = retire(peer.nodeId());
        }
      } else if (finished.contains(duty) || (runs(duty) && peer.isDecommissioning())) {
        mover.stop(operations.remove(duty));
        finished.remove(duty);
        Future<Void> unused = store.get();
      } else if (runs(duty) && !parts.roster().exists()) {
        // The node has returned, and takes over its own decommission.
        parts.calls().tell(peer.nodeId(), HostProtocol.BEGIN, duty);
      }
    }
  }

  /** Returns the other nodes whose decommission is unfinished. */
  public List<String> unfinished() {
    return operations.keySet().stream()
        .filter(duty -> runs(duty) && !duty.nodeId().equals(parts.nodeId()))
        .map(Duty::nodeId)
        .toList();
  }

  public boolean rebalances() {
    return runs(rebalance());
  }
}
