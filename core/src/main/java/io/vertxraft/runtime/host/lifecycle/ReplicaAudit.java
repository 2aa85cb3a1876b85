package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.model.Tombstone;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.runtime.node.ReplicaControl;
import io.vertxraft.spi.StorageException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * Finds out what has become of the groups of replicas that have no leader: whether their creation
 * was committed or aborted, the group was destroyed, or the replica was removed or superseded.
 * Timers decide only when to ask. Confined to the host's context.
 */
public final class ReplicaAudit {
  /** The longest pause between two audits of a replica, in sweeps. */
  private static final int PAUSE_SWEEPS_MAX = 8;

  /** The limit of the audits that sweeps keep in flight. */
  private static final int IN_FLIGHT_MAX = 64;

  private final HostParts parts;
  private final Inventory inventory;
  private final LocalReplicas replicas;
  private final Registry registry;
  private int inFlight;

  /** The group id after which the next sweep begins, so that all replicas get their turn. */
  private String resumeAfter = "";

  ReplicaAudit(HostParts parts, Inventory inventory, LocalReplicas replicas, Registry registry) {
    this.registry = registry;
    this.parts = parts;
    this.inventory = inventory;
    this.replicas = replicas;
  }

  /** Checks at another node's request whether a replica is obsolete. */
  public Future<Void> requested(GroupRef group) {
    Replica replica = parts.replicas().get(group.groupId());
    return replica == null ? Future.succeededFuture() : audit(replica);
  }

  /** Runs once per election timeout. */
  void sweep() {
    NavigableMap<String, Replica> all = parts.replicas().all();
    String after = resumeAfter;
    Optional.ofNullable(parts.replicas().get(Roster.REGISTRY)).ifPresent(this::sweep);
    all.tailMap(after, false).values().forEach(this::sweep);
    all.headMap(after, true).values().forEach(this::sweep);
  }

  private void sweep(Replica replica) {
    if ((replica.view().leaderId() != null && !mayLeadFromOlderCopy(replica))
        || replica.isDormant()) {
      replica.doubts(0);
      return;
    }
    int doubts = replica.doubts() + 1;
    boolean isDue = doubts == 2 || doubts == 4 || doubts % PAUSE_SWEEPS_MAX == 0;
    if (isDue && inFlight >= parts.liveness().congestion().limit(IN_FLIGHT_MAX)) {
      return;
    }
    replica.doubts(doubts);
    if (isDue) {
      inFlight++;
      replica.audited();
      resumeAfter = replica.groupId();
      audit(replica).onComplete(done -> inFlight--);
    }
  }

  /** An only voter has no peer whose handshake would expose an older copy of its directory. */
  private static boolean mayLeadFromOlderCopy(Replica replica) {
    ReplicaView view = replica.view();
    return replica.isUnaudited()
        && view.leads()
        && view.configuration().members().stream().filter(MembershipEntry.Member::votes).count()
            == 1;
  }

  /** Asks all hosts about a replica's group, and starts or deletes the replica if that follows. */
  Future<Void> audit(Replica replica) {
    String groupId = replica.groupId();
    long identity = replica.identity();
    if (identity == 0 && !replica.isRestored()) {
      return Future.succeededFuture();
    }
    return inventory
        .take(groupId, identity, node -> false)
        .compose(
            found ->
                replicas.inTurn(
                    groupId,
                    () ->
                        parts.replicas().get(groupId) == replica && replica.identity() == identity
                            ? conclude(replica, found)
                            : Future.succeededFuture()));
  }

  private Future<Void> conclude(Replica replica, Holdings found) {
    if (found.isDestroyed(replica.identity())) {
      // The history of a dormant replica is not known until it opens.
      return replica.isDormant()
          ? Future.succeededFuture()
          : replicas.removeDestroyed(replica, found.endings(replica.identity()));
    }
    Map<String, Holding.Held> started =
        // Only restored and adopted groups have no identity in their charter.
        replica.identity() == 0
            ? found.replicas(held -> held.charter().identity() == 0)
            : found.started(replica.identity());
    if (replica.isPrepared()) {
      return resolve(replica, found, started.values());
    }
    if (registry.owesCatalog()) {
      return Future.succeededFuture();
    }
    // The former group may hold writes that the recovered one lacks, so the operator must consent.
    if (replica.isStopped()
        && found.hasSuccessorOn(replica.identity(), parts.nodeId())
        && !found.isLed(replica.identity())) {
      return replicas.remove(replica, Tombstone.SUPERSEDED);
    }
    boolean isAdopted = replica.record().stage() == ReplicaRecord.Stage.ADOPTED;
    if (isAdopted) {
      // Its admission is unknown, so the old configurations in its own log prove nothing.
      started.remove(parts.nodeId());
    }
    if (started.isEmpty()) {
      return Future.succeededFuture();
    }
    Holding.Held proof =
        Collections.max(
            started.values(),
            Comparator.comparingLong(Holding.Held::index)
                .thenComparingLong(Holding.Held::leaderTerm));
    // With neither an admission nor a log, a deposed leader's proof could precede the replica.
    return replicas
        .standing(replica)
        .compose(
            own ->
                (!isAdopted || own.identity() != 0)
                        && provesRemoval(proof, parts.nodeId(), replica.record().admission(), own)
                    ? removeUnlessDiverged(replica, proof, own.history())
                    : Future.succeededFuture());
  }

  /**
   * A replica with commands that the proof's history lacks may hold their only copy. It stops
   * serving, and the operator must consent to its deletion.
   */
  private Future<Void> removeUnlessDiverged(Replica replica, Holding.Held proof, LogHistory own) {
    LogHistory theirs = new LogHistory(proof.lineage(), proof.index(), proof.index());
    long fork = own.forkIndex(theirs);
    // The first entry of a term is no command.
    long termStarts =
        own.lineage().terms().stream().filter(term -> term.firstIndex() >= fork).count();
    if (replica.isStopped() || !own.isDivergedFrom(theirs) || own.lastIndex() - fork < termStarts) {
      return replicas.remove(replica, proof.index());
    }
    if (replica.node() != null && replica.view().leads()) {
      replica
          .node()
          .control()
          .fail(
              new StorageException(
                  StorageException.Kind.WRONG_OWNER,
                  format(
                      "the replica of group '%s' on %s holds the entries %d to %d, but the group has moved to %s in another history, as after a restore from volume snapshots. If their volume is the wrong one, start them with empty directories and restart this node. Otherwise save what you need, and stop this replica, which deletes it",
                      replica.groupId(), parts.nodeId(), fork, own.lastIndex(), proof.members())));
    }
    return Future.succeededFuture();
  }

  /**
   * Returns whether a committed configuration omits a replica, and is newer than both its admission
   * and the configurations in its log, one of which could have added it again.
   */
  public static boolean provesRemoval(
      Holding.Held proof, String nodeId, long admission, ReplicaControl.Standing own) {
    // A log that has not been opened may hold any configuration, so only a leader's proof counts.
    boolean isLogKnown = own.identity() != 0;
    return !proof.members().isEmpty()
        && !proof.members().contains(nodeId)
        && proof.index() > admission
        && ((isLogKnown && proof.index() >= own.newestIndex())
            || proof.leaderTerm() > own.lastTerm());
  }

  /** Starts a prepared replica if its creation was committed, and discards it if it was aborted. */
  private Future<Void> resolve(Replica replica, Holdings found, Collection<Holding.Held> started) {
    if (parts.roster().exists()
        && (started.isEmpty() || replica.record().isFencedBy(parts.roster()))) {
      return replica.groupId().equals(Roster.REGISTRY) || found.isDeciding(replica.identity())
          ? Future.succeededFuture()
          : registry
              .client()
              .release(replica.groupId(), replica.identity())
              .compose(status -> resolve(replica, status));
    }
    if (started.isEmpty()) {
      return isAborted(replica.record(), found)
          ? replicas.discard(replica)
          : Future.succeededFuture();
    }
    return startIfBound(replica, started.iterator().next().charter());
  }

  private Future<Void> resolve(Replica replica, IdStatus status) {
    return status.groups().stream()
        .filter(group -> group.identity() == replica.identity())
        .findAny()
        .map(group -> startIfBound(replica, group.charter()))
        .orElseGet(() -> replicas.discard(replica));
  }

  private Future<Void> startIfBound(Replica replica, GroupCharter charter) {
    // A duplicate request can prepare a replica on a founder that has lost its disk since.
    return charter.binds(parts.nodeId(), replica.incarnation())
        ? replicas.found(replica, charter, false)
        : replicas.discard(replica);
  }

  /**
   * A coordinator that neither decides on a creation nor has its record has aborted it. After a
   * restart it may also have lost its disk, so then no other founder may know more.
   */
  private static boolean isAborted(ReplicaRecord record, Holdings found) {
    Holding coordinator = found.byNode().get(record.charter().coordinator());
    return coordinator != null
        && coordinator.deciding() != record.identity()
        && !found.hasMoved(identity -> identity == record.identity())
        && (coordinator.epoch() == record.coordinatorEpoch()
            || found.byNode().keySet().containsAll(record.charter().founderIds()));
  }
}
