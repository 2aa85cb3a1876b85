package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.purge.PurgeJobs;
import io.vertxraft.impl.purge.PurgeRounds;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.HostProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Purges the nodes of a cluster. Each purges its replicas, and then scrubs their shared storage
 * once. Confined to the host's context.
 */
public final class HostPurge {
  /** How many replicas a node purges at a time. */
  private static final int BATCH = 64;

  private final HostParts parts;
  private final PurgeJobs jobs = new PurgeJobs();

  /** The incarnations of the replicas that the latest purge has covered. */
  private Set<Long> covered = Set.of();

  HostPurge(HostParts parts) {
    this.parts = parts;
  }

  /** Implements {@link io.vertxraft.impl.purge.Purgeable#purge}. */
  public Future<Map<String, String>> onAllNodes() {
    long id = parts.scheduler().random(Long.MAX_VALUE);
    return new PurgeRounds(
            parts.scheduler(),
            () -> List.copyOf(parts.nodes().all()),
            node -> parts.calls().call(node, HostProtocol.PURGE, id))
        .run();
  }

  /** Begins or continues this node's purge. */
  public Future<Boolean> poll(long id) {
    return jobs.poll(id, this::run)
        .compose(isDone -> isDone ? confirm() : Future.succeededFuture(false));
  }

  /** A replica that has moved here since may have received a snapshot from before the purge. */
  private Future<Boolean> confirm() {
    return replicas().stream()
        .filter(replica -> !covered.contains(replica.incarnation()))
        .filter(replica -> replica.record().stage() == ReplicaRecord.Stage.JOINER)
        .findAny()
        .<Future<Boolean>>map(
            moved ->
                Future.failedFuture(
                    format("group '%s' has moved to it meanwhile", moved.groupId())))
        .orElse(Future.succeededFuture(true));
  }

  /** The registry holds no data of applications, and a prepared replica belongs to no group yet. */
  private List<Replica> replicas() {
    return parts.replicas().all().values().stream()
        .filter(replica -> !replica.isPrepared() && !replica.groupId().equals(Roster.REGISTRY))
        .toList();
  }

  private Future<?> run() {
    List<Replica> all = replicas();
    List<String> failures = new ArrayList<>();
    Future<?> purged = Future.succeededFuture();
    for (int from = 0; from < all.size(); from += BATCH) {
      List<Replica> batch = all.subList(from, Math.min(all.size(), from + BATCH));
      purged =
          purged.compose(
              earlier -> Future.all(batch.stream().map(each -> purge(each, failures)).toList()));
    }
    return purged
        .compose(replicas -> parts.catalog().scrub())
        .compose(
            scrubbed -> {
              covered = all.stream().map(Replica::incarnation).collect(Collectors.toSet());
              return failures.isEmpty()
                  ? Future.succeededFuture()
                  : Future.failedFuture(
                      format("%d replicas remain, such as %s", failures.size(), failures.get(0)));
            });
  }

  /** Never fails, so that one group holds back no other. */
  private Future<Void> purge(Replica replica, List<String> failures) {
    Future<Void> purged =
        replica.node() == null
            ? Future.failedFuture("it is not running")
            : replica.node().purgeReplica();
    return CallerFutures.completeOn(parts.scheduler(), purged)
        .onFailure(cause -> failures.add(format("'%s': %s", replica.groupId(), cause.getMessage())))
        .otherwiseEmpty();
  }
}
