package io.vertxraft.runtime.host.registry;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.Registration;
import io.vertxraft.runtime.host.model.Registration.Phase;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.spi.StorageException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports this host's replicas to the registry, which thereby learns the groups that it has not
 * created. Deletes the replicas of groups that it has ended in the {@linkplain FollowedHistory
 * history that this host has followed}. Confined to the host's context.
 */
final class CatalogReport {
  private final HostParts parts;
  private final LocalReplicas replicas;
  private final RegistryClient client;

  /** The registry that has had this process's whole catalogue. */
  private long enrolledIn;

  /** The identities of local replicas that a forced recovery has left behind. */
  private final Set<Long> replaced = new HashSet<>();

  private boolean isBusy;

  CatalogReport(HostParts parts, LocalReplicas replicas, RegistryClient client) {
    this.parts = parts;
    this.replicas = replicas;
    this.client = client;
  }

  /** Returns whether a registry that is being built may still need this host's catalogue. */
  boolean isOwed() {
    return parts.roster().exists()
        && !parts.roster().isComplete()
        && enrolledIn != parts.roster().registry();
  }

  /** Reports what has changed. */
  void run() {
    Roster roster = parts.roster();
    if (isBusy || roster.version() < Roster.ACCEPTED || !replicas.mirrorsCatalog()) {
      return;
    }
    isBusy = true;
    boolean isFirst = enrolledIn != roster.registry();
    boolean isStranger =
        roster.awaited().contains(parts.nodeId())
            || roster.state(parts.nodeId()) != Roster.State.ACTIVE;
    Stream<Supplier<Future<?>>> ended =
        isFirst && isStranger
            ? parts.replicas().destroyed().stream()
                .map(group -> () -> client.ended(group.getKey(), group.getValue()))
            : Stream.empty();
    // Dormant replicas can wait, unless the registry may lack their groups or has purged one.
    boolean isUrgent = isStranger || !roster.isComplete() || roster.purges() != 0;
    Stream<Supplier<Future<?>>> held =
        parts.replicas().all().values().stream()
            .filter(
                replica ->
                    !replica.isPrepared()
                        && (isUrgent || !replica.isDormant())
                        && (replica.reported() != digest(parts.roster(), replica)
                            || maySurvive(replica)))
            .map(replica -> () -> report(replica));
    Iterator<Supplier<Future<?>>> reports = Stream.concat(ended, held).iterator();
    Future.<Void>future(sent -> send(reports, sent))
        .compose(
            sent ->
                isFirst && parts.roster().registry() == roster.registry()
                    ? client.enrol().onSuccess(done -> enrolledIn = roster.registry())
                    : Future.succeededFuture())
        .onComplete(done -> isBusy = false);
  }

  /** Sends one batch at a time, so that other operations need not wait for the whole catalogue. */
  private static void send(Iterator<Supplier<Future<?>>> reports, Promise<Void> sent) {
    List<Future<?>> batch = new ArrayList<>();
    while (reports.hasNext() && batch.size() < RegistryClient.BATCH_MAX) {
      batch.add(reports.next().get());
    }
    if (batch.isEmpty()) {
      sent.complete();
    } else {
      Future.join(batch).onComplete(done -> send(reports, sent), sent::fail);
    }
  }

  /** Changes whenever a replica must be reported again. */
  static long digest(Roster roster, Replica replica) {
    long known = roster.registry() + roster.purges();
    return (known * 1_000_003 + replica.identity()) * 1_009
        + replica.view().committed().ancestry().epoch();
  }

  private boolean maySurvive(Replica replica) {
    return replica.view().ready()
        && replica.node() != null
        && replaced.contains(replica.identity());
  }

  private Future<IdStatus> report(Replica replica) {
    long digest = digest(parts.roster(), replica);
    long identity = replica.identity();
    List<Long> former =
        Stream.concat(
                Stream.of(replica.record().identity()),
                replica.view().committed().ancestry().formerIds().stream())
            .filter(other -> other != 0 && other != identity)
            .distinct()
            .toList();
    // A quorum read shows that the leadership is not left over from before the recovery.
    Future<Phase> phase =
        maySurvive(replica)
            ? CallerFutures.completeOn(parts.scheduler(), replica.node().resolve(1, 1))
                .map(Phase.SURVIVING)
                .otherwise(Phase.LIVE)
            : Future.succeededFuture(Phase.LIVE);
    return phase
        .compose(
            known ->
                client.advance(
                    replica.groupId(),
                    new Registration(identity, known, replica.record().charter()),
                    former))
        .onSuccess(
            status -> {
              replica.reported(digest);
              if (status.phase() == Phase.REPLACED) {
                replaced.add(identity);
              } else {
                replaced.remove(identity);
              }
              if (status.phase() == Phase.ENDED && client.isOfOtherHistory()) {
                keep(replica);
              } else if (status.phase() == Phase.ENDED) {
                replicas
                    .destroyed(replica.groupId(), identity)
                    .onFailure(cause -> replica.reported(0));
              }
            });
  }

  /**
   * Stops a replica that may hold the only copy of its writes, and whose id the registry has freed.
   * It is reported again, because it may not run yet, and a deposed leader may have answered.
   */
  private void keep(Replica replica) {
    replica.reported(0);
    if (replica.node() != null && replica.view().failure() == null) {
      replica
          .node()
          .control()
          .fail(
              new StorageException(
                  StorageException.Kind.WRONG_OWNER,
                  format(
                      "%s keeps its replica of group '%s', which the registry reports as destroyed in another history, as after a restore from volume snapshots. If the volume of the registry's leader is the wrong one, start that node with the right one or an empty directory, and start this replica. Otherwise save what you need, and destroy the group by force",
                      parts.nodeId(), replica.groupId())));
    }
  }
}
