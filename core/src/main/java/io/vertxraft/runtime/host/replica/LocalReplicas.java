package io.vertxraft.runtime.host.replica;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.host.link.Throttle;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.model.Tombstone;
import io.vertxraft.runtime.hosting.ReplicaFate;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.runtime.node.ReplicaControl;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Stores, runs and deletes this host's replicas. Confined to the host's context. The methods that
 * change a replica must be called in its {@linkplain #inTurn turn}.
 */
public final class LocalReplicas {
  /** The node of a replica, with what the replica's deletion needs. */
  private record Run(NodeRuntime node, RaftOptions options) {}

  private static final Logger LOG = Logs.of(LocalReplicas.class);

  /** The pause before a failed deletion is repeated, in election timeouts. */
  private static final int DELETION_PAUSE_TIMEOUTS = 10;

  private static final int REGISTRY_SNAPSHOT_ENTRIES = 2_000;

  /** Replaying its log must not block the event loop that it shares with other replicas. */
  private static final int REGISTRY_APPLY_BYTES = 64 * 1024;

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final ReplicaTable table;
  private final GroupTurns turns;
  private final RaftHostOptions groupOptions;

  /** The nodes that are not closed yet, including those of buried replicas. */
  private final Map<String, Run> runs = new TreeMap<>();

  /** The ids whose former replica still has data. */
  private final Set<String> deleting = new HashSet<>();

  /** The replicas that are being stored, and are not in the table yet. */
  private int storing;

  /** The prepared replicas whose start is being stored. */
  private int founding;

  /** The state machines of new replicas that have not run yet. */
  private final Map<String, StateMachine> fresh = new HashMap<>();

  /** The storage of the prepared replicas that are receiving a snapshot. */
  private final Map<String, GroupStorage> filling = new HashMap<>();

  public LocalReplicas(HostParts parts, LifecycleCalls calls) {
    this.parts = parts;
    this.calls = calls;
    this.table = parts.replicas();
    this.turns = new GroupTurns(parts.scheduler());
    this.groupOptions =
        new RaftHostOptions(parts.options())
            .setGroupDefaults(
                new RaftOptions(parts.options().getGroupDefaults()).setBootstrap(Bootstrap.NEVER));
  }

  /** Runs a change of a group's replica after the earlier ones, unless the host has closed. */
  public <T> Future<T> inTurn(String groupId, Supplier<Future<T>> change) {
    return turns.run(
        groupId,
        () ->
            calls.isClosed()
                ? Future.failedFuture(LifecycleErrors.closed(parts.nodeId()))
                : change.get());
  }

  boolean isDeleting(String groupId) {
    return deleting.contains(groupId);
  }

  /** Returns the number of replicas that count towards {@code groupsMax}. */
  int count() {
    return table.size() + storing;
  }

  /** Returns whether the table shows every replica that may be on the disk. */
  public boolean mirrorsCatalog() {
    return storing == 0 && founding == 0 && parts.catalog().stalledNanos() != Long.MAX_VALUE;
  }

  // --- storing and running ----------------------------------------------------------------------

  /** Stores a new replica under a new incarnation, without starting it. */
  public Future<Replica> store(String groupId, ReplicaRecord record) {
    if (table.get(groupId) != null || isDeleting(groupId)) {
      return Future.failedFuture(LifecycleErrors.occupied(parts.nodeId(), groupId));
    }
    if (count() >= parts.options().getGroupsMax() && !groupId.equals(Roster.REGISTRY)) {
      return Future.failedFuture(
          LifecycleErrors.full(parts.nodeId(), parts.options().getGroupsMax()));
    }
    // Refuses overrides that do not fit this node's defaults.
    options(groupId, record);
    if (record.stage() != ReplicaRecord.Stage.JOINER) {
      fresh.put(groupId, firstStateMachine(groupId));
    }
    storing++;
    return parts
        .catalog()
        .create(groupId, record.encode())
        .andThen(done -> storing--)
        .onFailure(cause -> fresh.remove(groupId))
        .map(this::list);
  }

  /** Lets the factory refuse a group before its creation is decided. */
  private StateMachine firstStateMachine(String groupId) {
    try {
      return newStateMachine(groupId);
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          format(
              "group '%s' was not created, because the state machine factory on %s has failed: %s; check the id, or remove the cause",
              groupId, parts.nodeId(), e),
          e);
    }
  }

  /** Adds a stored replica to the table. */
  public Replica list(GroupCatalog.Replica stored) {
    Replica replica =
        new Replica(
            stored.groupId(),
            stored.incarnation(),
            stored.groupIdentity(),
            ReplicaRecord.of(stored, parts.nodeId()),
            table);
    table.add(replica);
    return replica;
  }

  /**
   * Starts a prepared replica as a founder.
   *
   * @param isNew see {@link ReplicaControl#open}
   */
  public Future<Void> found(Replica replica, GroupCharter charter, boolean isNew) {
    ReplicaRecord record = ReplicaRecord.founder(charter);
    founding++;
    return parts
        .catalog()
        .update(replica.groupId(), record.encode())
        .andThen(done -> founding--)
        .compose(
            stored -> {
              replica.record(record);
              return run(replica, isNew);
            });
  }

  /** Opens the storage of a prepared replica, until {@link #closeStorage} or its removal. */
  public Future<GroupStorage> openStorage(Replica replica) {
    GroupIdentity owner =
        new GroupIdentity(parts.options().getClusterId(), replica.groupId(), parts.nodeId());
    return parts
        .nodeFactory()
        .storage()
        .open(owner, parts.scheduler())
        .onSuccess(opened -> filling.put(replica.groupId(), opened));
  }

  /** Closes what {@link #openStorage} has opened, if anything. */
  public Future<Void> closeStorage(Replica replica) {
    GroupStorage opened = filling.remove(replica.groupId());
    return opened == null ? Future.succeededFuture() : opened.close();
  }

  /** Removes a prepared replica. It has never voted, so it needs no tombstone. */
  public Future<Void> discard(Replica replica) {
    fresh.remove(replica.groupId());
    return closeStorage(replica)
        .transform(closed -> parts.catalog().discard(replica.groupId()))
        .onSuccess(done -> table.remove(replica));
  }

  /**
   * Starts a replica that has no node, with a new state machine. A failure is also recorded in the
   * replica's view.
   *
   * @param isNew see {@link ReplicaControl#open}
   */
  public Future<Void> run(Replica replica, boolean isNew) {
    if (calls.isClosed()) {
      return Future.failedFuture(LifecycleErrors.closed(parts.nodeId()));
    }
    replica.stopped(false);
    return GuardedCalls.guarded(() -> calls.here(newNode(replica).control().open(isNew)))
        .recover(
            cause ->
                close(replica).transform(closed -> Future.failedFuture(failed(replica, cause))));
  }

  private Throwable failed(Replica replica, Throwable cause) {
    String why = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    replica.view(replica.view().ended(NodeState.FAILED, why));
    String message =
        format(
            "the replica of group '%s' on %s cannot start: %s; remove the cause, and start the"
                + " replica",
            replica.groupId(), parts.nodeId(), why);
    LOG.log(calls.isClosed() ? Logger.Level.DEBUG : Logger.Level.ERROR, () -> message, cause);
    return new IllegalStateException(message, cause);
  }

  private NodeRuntime newNode(Replica replica) {
    String groupId = replica.groupId();
    ReplicaRecord record = replica.record();
    RaftOptions options = options(groupId, record);
    StateMachine stateMachine = newStateMachine(groupId);
    RaftStorage shared = parts.nodeFactory().storage();
    NodeRuntime node =
        parts
            .nodeFactory()
            .create(
                options,
                stateMachine,
                record.stage() == ReplicaRecord.Stage.ADOPTED
                    ? shared
                    : new ReplicaStorage(shared, record),
                fate(replica),
                replica::view);
    runs.put(groupId, new Run(node, options));

    replica.view(replica.view().ended(NodeState.STARTING, null));
    replica.node(node);
    return node;
  }

  private ReplicaFate fate(Replica replica) {
    String groupId = replica.groupId();
    return new ReplicaFate() {
      @Override
      public void destroyed(long identity) {
        parts.scheduler().execute(() -> LocalReplicas.this.destroyed(groupId, identity));
      }

      @Override
      public boolean servesClients() {
        return !groupId.equals(Roster.REGISTRY);
      }

      /** Hosts bootstrap nothing, and the claimant may be the old leader of a destroyed group. */
      @Override
      public boolean canBeClaimed() {
        return replica.record().stage() == ReplicaRecord.Stage.ADOPTED;
      }

      @Override
      public void becameReady() {
        replica.becameReady();
      }

      @Override
      public void hasTimers() {
        parts.scheduler().execute(() -> inTurn(groupId, () -> storeTimerHint(replica)));
      }
    };
  }

  /** The empty record of an adopted replica cannot hold the hint. */
  private Future<Void> storeTimerHint(Replica replica) {
    ReplicaRecord record = replica.record().withTimers();
    return replica.record().hasTimers()
            || record.stage() == ReplicaRecord.Stage.ADOPTED
            || table.get(replica.groupId()) != replica
            || parts.catalog().room().low()
        ? Future.succeededFuture()
        : parts
            .catalog()
            .update(replica.groupId(), record.encode())
            .onSuccess(stored -> replica.record(record));
  }

  private StateMachine newStateMachine(String groupId) {
    return Objects.requireNonNull(
        fresh.containsKey(groupId) ? fresh.remove(groupId) : parts.stateMachines().apply(groupId),
        "the state machine factory returned null");
  }

  /** No hosted replica bootstraps its group: a founder's log already names the voters. */
  private RaftOptions options(String groupId, ReplicaRecord record) {
    return (groupId.equals(Roster.REGISTRY) ? registryOptions() : groupOptions)
        .forGroup(
            groupId, members(record), new GroupOptions().setOverrides(record.charter().overrides()))
        .setBootstrap(Bootstrap.NEVER);
  }

  /** The application's limits, threading and snapshot policy do not apply to the registry. */
  private RaftHostOptions registryOptions() {
    RaftOptions shared = parts.options().getGroupDefaults();
    RaftOptions own =
        new RaftOptions()
            .setElectionTimeoutMs(shared.getElectionTimeoutMs())
            .setHeartbeatIntervalMs(shared.getHeartbeatIntervalMs())
            .setClockDriftMaxPercent(shared.getClockDriftMaxPercent())
            .setRestartCheck(shared.getRestartCheck())
            .setStorageStallMs(shared.getStorageStallMs())
            .setAddress(shared.getAddress())
            .setAddressPattern(shared.getAddressPattern())
            .setPeerResolver(shared.getPeerResolver())
            .setApplyTimeoutMs(3 * shared.getElectionTimeoutMs())
            .setApplyBytesMax(REGISTRY_APPLY_BYTES)
            .setForwardToLeader(false)
            .setBootstrap(Bootstrap.NEVER)
            .setReplicaCheckIntervalMs(0)
            .setStateMachineThreading(ThreadingModel.EVENT_LOOP);
    own.getSnapshots().setEntries(REGISTRY_SNAPSHOT_ENTRIES);
    return new RaftHostOptions(parts.options()).setGroupDefaults(own);
  }

  /** Returns a replica's first contacts, with the addresses and priorities that they have now. */
  private List<Member> members(ReplicaRecord record) {
    if (record.stage() == ReplicaRecord.Stage.ADOPTED) {
      return parts.options().getNodes();
    }
    List<Member> contacts =
        record.stage() == ReplicaRecord.Stage.RESTORED
            ? record.restoredOn().stream().map(parts.nodes()::get).filter(Objects::nonNull).toList()
            : record.members();
    Map<String, Member> byAddress = new LinkedHashMap<>();
    for (Member stored : contacts) {
      Member known = parts.nodes().get(stored.getNodeId());
      Member now = known == null ? stored : known;
      // A node that has left or moved must not claim an address that another has taken over.
      byAddress.merge(
          now.getHost() + ":" + now.getPort(),
          now,
          (first, next) ->
              known == null || first.getNodeId().equals(parts.nodeId()) ? first : next);
    }
    return List.copyOf(byAddress.values());
  }

  /** Closes a replica's node, which first transfers its leadership. */
  public Future<Void> close(Replica replica) {
    Run run = runs.get(replica.groupId());
    if (run == null) {
      return closeStorage(replica);
    }
    return calls
        .here(run.node().close().transform(closed -> run.node().control().standing()))
        .map(
            standing -> {
              runs.remove(replica.groupId(), run);
              if (standing.identity() != 0) {
                replica.lastStanding(standing);
              }
              replica.node(null);
              replica.view(replica.view().ended(NodeState.STOPPED, null));
              return null;
            });
  }

  /** Returns a replica's standing, whether or not it runs. */
  public Future<ReplicaControl.Standing> standing(Replica replica) {
    NodeRuntime node = replica.node();
    return node == null
        ? Future.succeededFuture(replica.lastStanding())
        : calls.here(node.control().standing());
  }

  /**
   * Closes all nodes without waiting for turns, leaders first. Their transfers are paced, but a
   * slow one delays the next by at most a heartbeat interval, so that timeouts overlap.
   */
  public Future<Void> closeAll() {
    Throttle pace = new Throttle(parts.scheduler(), parts.options().getCampaignsMax());
    List<String> groupIds = new ArrayList<>(runs.keySet());
    groupIds.sort(
        Comparator.comparing(id -> table.get(id) == null || !table.get(id).view().leads()));
    List<Future<Void>> closing = new ArrayList<>();
    for (String groupId : groupIds) {
      NodeRuntime node = runs.get(groupId).node();
      Replica replica = table.get(groupId);
      closing.add(
          pace.run(() -> calls.atMost(calls.heartbeatNanos(), node.close()))
              .compose(begun -> replica == null ? calls.here(node.close()) : close(replica)));
    }
    return LifecycleCalls.settled(closing);
  }

  // --- deletion ---------------------------------------------------------------------------------

  /**
   * Deletes the replica of a group that has ended, in a turn of its own.
   *
   * @param identity 0 for a restored replica that has never had a leader
   */
  public Future<Void> destroyed(String groupId, long identity) {
    return destroyed(groupId, identity, LogHistory.UNKNOWN);
  }

  /** Does the same, unless the group has ended in another history than the replica's. */
  public Future<Void> destroyed(String groupId, long identity, LogHistory ending) {
    return inTurn(
        groupId,
        () -> {
          Replica replica = table.get(groupId);
          return replica == null
                  || replica.identity() != identity
                  || (identity == 0 && !replica.isRestored())
              ? Future.succeededFuture()
              : removeDestroyed(replica, List.of(ending));
        });
  }

  /**
   * Removes a replica if its group has ended in its own history. A tombstone on a volume of an
   * abandoned history says nothing about the group that was restored.
   */
  public Future<Void> removeDestroyed(Replica replica, List<LogHistory> endings) {
    return standing(replica)
        .map(ReplicaControl.Standing::history)
        .compose(
            own -> {
              for (LogHistory ending : endings) {
                if (isEndOf(ending, own)) {
                  return remove(replica, Tombstone.DESTROYED, ending.isKnown() ? ending : own);
                }
              }
              if (replica.noteForeignEnding()) {
                LOG.log(
                    Logger.Level.WARNING,
                    () ->
                        format(
                            "%s keeps group '%s', which another node reports as destroyed in another history: if that node runs on a restored volume, start it with an empty directory",
                            parts.nodeId(), replica.groupId()));
              }
              return Future.succeededFuture();
            });
  }

  /**
   * A forced destruction writes no entry, so the history that it has ended can be a prefix of one
   * that has continued after a rollback. If the group has only outlived it, the registry says so.
   */
  private static boolean isEndOf(LogHistory ending, LogHistory own) {
    return ending.lineage().isEmpty()
        || (!ending.isDivergedFrom(own)
            && own.lineage().upTo(own.markIndex()).lastTerm() <= ending.lastTerm());
  }

  /**
   * Replaces a replica by a tombstone, and only then deletes its data. Without the tombstone, a
   * delayed request could recreate the replica, and a crash could leave half of it running.
   *
   * @param removalIndex see {@link Tombstone#removalIndex}
   */
  public Future<Void> remove(Replica replica, long removalIndex) {
    return remove(replica, removalIndex, LogHistory.UNKNOWN);
  }

  private Future<Void> remove(Replica replica, long removalIndex, LogHistory ending) {
    String groupId = replica.groupId();
    Run run = runs.get(groupId);
    Tombstone tombstone =
        new Tombstone(
            replica.identity(), removalIndex, threading(replica), replica.isRestored(), ending);
    if (run != null && tombstone.isDestroyed()) {
      run.node().control().markDestroyed();
    }
    return parts
        .catalog()
        .bury(groupId, tombstone.encode())
        .compose(
            buried -> {
              table.add(groupId, tombstone);
              table.remove(replica);
              deleting.add(groupId);
              return close(replica);
            })
        .compose(closed -> delete(groupId, tombstone, run));
  }

  private ThreadingModel threading(Replica replica) {
    String override = replica.record().charter().overrides().getString("stateMachineThreading");
    return override == null
        ? parts.options().getGroupDefaults().getStateMachineThreading()
        : ThreadingModel.valueOf(override);
  }

  /** Resumes a deletion that a crash has interrupted. */
  public void resumeDeletion(String groupId, Tombstone tombstone, Throttle throttle) {
    deleting.add(groupId);
    Future<Void> unused =
        throttle.run(() -> inTurn(groupId, () -> delete(groupId, tombstone, null)));
  }

  /**
   * Deletes a buried replica's data. A failure is logged and retried, and keeps the id occupied.
   *
   * @param run the replica's last run, or null if it had none
   */
  private Future<Void> delete(String groupId, Tombstone tombstone, Run run) {
    return GuardedCalls.guarded(() -> destroyState(groupId, tombstone, run))
        .compose(destroyed -> parts.catalog().delete(groupId))
        .onSuccess(deleted -> deleting.remove(groupId))
        .otherwise(
            cause -> {
              LOG.log(
                  calls.isClosed() ? Logger.Level.DEBUG : Logger.Level.ERROR,
                  () ->
                      format(
                          "%s cannot delete the data of group '%s', and will retry",
                          parts.nodeId(), groupId),
                  cause);
              calls
                  .pause(DELETION_PAUSE_TIMEOUTS * parts.electionTimeoutNanos())
                  .onSuccess(over -> inTurn(groupId, () -> delete(groupId, tombstone, run)));
              return null;
            });
  }

  private Future<Void> destroyState(String groupId, Tombstone tombstone, Run run) {
    if (calls.isClosed()) {
      return Future.failedFuture(LifecycleErrors.closed(parts.nodeId()));
    }
    StateMachine stateMachine = run == null ? newStateMachine(groupId) : run.node().stateMachine();
    RaftOptions options =
        run == null
            ? options(groupId, ReplicaRecord.ADOPTED)
                .setStateMachineThreading(tombstone.threading())
            : run.options();
    StateMachineContext context =
        parts.nodeFactory().stateMachineContext(run == null ? null : run.node(), options);
    Promise<Void> destroyed = Promise.promise();
    context
        .open()
        .onComplete(
            executor ->
                executor.execute(
                    () -> GuardedCalls.guarded(stateMachine::destroy).onComplete(destroyed)),
            destroyed::fail);
    return calls.here(destroyed.future()).eventually(() -> calls.here(context.close()));
  }
}
