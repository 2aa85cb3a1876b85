package io.vertxraft.runtime.recovery;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.toSet;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.apply.EntrySkips;
import io.vertxraft.runtime.apply.SessionTable;
import io.vertxraft.runtime.apply.StateAtStart;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.StateFeatures;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.context.StateMachineFailures;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.StoredSnapshot;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Opens a member's storage and recovers its state from three sources: the newest readable snapshot
 * that the log continues from, the log, and the state machine's own durable state.
 *
 * <p>A crash may interrupt a snapshot installation between storing the snapshot and resetting the
 * log, in either order; recovery then resets the log. If no snapshot matches a compacted log, the
 * log is discarded and the member has to fetch everything from the leader.
 */
public final class MemberRecovery {
  /**
   * The result of recovery.
   *
   * @param storage the group's storage, whose log now matches the snapshot
   * @param context the executor of the state machine
   * @param log the recovered log
   * @param commitIndex the highest index known to be committed
   * @param state the position of the state machine and the sessions before any snapshot is loaded
   * @param toLoad the snapshot to load, open and verified, or null
   * @param unreadable the reason why each unusable snapshot was rejected, by its last index
   * @param memberships the memberships recorded in the log and the snapshot, by index
   * @param metadata the member's durable metadata
   * @param compacted the lineage of the snapshot that the log continues
   * @param termStarts the first entries of the terms after it
   * @param listsOtherIds whether the ids in the options differ from those of the first start
   */
  public record Opened(
      GroupStorage storage,
      Executor context,
      RecoveredLog log,
      long commitIndex,
      StateAtStart state,
      StoredSnapshot toLoad,
      Map<Long, String> unreadable,
      Map<Long, MembershipEntry> memberships,
      MemberMetadata metadata,
      Lineage compacted,
      List<LogEntry> termStarts,
      boolean listsOtherIds) {
    /** Returns whether the member belongs to a second group that was not forced to continue. */
    boolean isFenced() {
      return metadata.claimedBy() != 0
          && memberships.values().stream().allMatch(entry -> entry.ancestry().epoch() == 0);
    }
  }

  private static final Logger LOG = Logs.of(MemberRecovery.class);
  private static final long CONTEXT_CLOSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final RaftStorage raftStorage;
  private final StateMachine stateMachine;
  private final StateFeatures features;
  private final StateMachineContext stateMachineContext;
  private final Promise<Long> appliedIndex = Promise.promise();
  private final Map<Long, String> unreadable = new TreeMap<>();
  private final Map<Long, MembershipEntry> memberships = new TreeMap<>();
  private GroupStorage storage;
  private MemberMetadata metadata;
  private Executor context;
  private RecoveredLog log;
  private StoredSnapshot toLoad;
  private Lineage compacted;
  private boolean listsOtherIds;

  /** Written on the state machine's context, and only afterwards read on the node's. */
  private boolean keepsState;

  /** A snapshot read failure that does not imply corruption, or null. */
  private Throwable trouble;

  public MemberRecovery(
      RaftOptions options,
      RaftScheduler scheduler,
      RaftStorage raftStorage,
      StateMachine stateMachine,
      StateFeatures features,
      StateMachineContext stateMachineContext) {
    this.options = options;
    this.scheduler = scheduler;
    this.raftStorage = raftStorage;
    this.stateMachine = stateMachine;
    this.features = features;
    this.stateMachineContext = stateMachineContext;
  }

  /** Opens the storage and the state machine's context; completes on the node's context. */
  public Future<Opened> open(GroupIdentity identity) {
    return openStorage(identity)
        .compose(ignored -> stateMachineContext.open())
        .compose(
            opened -> {
              context = opened;
              return durableAppliedIndex();
            })
        .compose(this::stand)
        .compose(this::readTermStarts);
  }

  /** Opens the storage again for a member that rejoins; its state machine has applied nothing. */
  public Future<Opened> reopen(GroupIdentity identity) {
    memberships.clear();
    return storage.close().compose(closed -> openStorage(identity)).compose(ignored -> stand(0L));
  }

  private Future<Void> openStorage(GroupIdentity identity) {
    return GuardedCalls.guarded(() -> raftStorage.open(identity, scheduler))
        .compose(
            opened -> {
              storage = opened;
              log = opened.recovered();
              compacted = null;
              metadata = new MemberMetadata(opened);
              return mayLeaveSecondGroup();
            })
        .compose(
            leaves -> {
              if (leaves) {
                return leaveSecondGroup().compose(left -> openStorage(identity));
              }
              requireHelpAgainstDamage();
              return MemberRole.settle(options, features.isWitness(), storage, metadata)
                  .compose(ignored -> requireVoters())
                  .compose(ignored -> recordPromise());
            });
  }

  private Future<Boolean> mayLeaveSecondGroup() {
    MembershipEntry newest = metadata.claimedBy() == 0 ? null : newestMembership();
    boolean isForced = newest != null && newest.ancestry().epoch() > 0;
    return metadata.claimedBy() == 0 || isForced || log.health().damaged()
        ? Future.succeededFuture(false)
        : SecondGroup.holdsNoCommand(storage, log.firstIndex(), log.lastIndex());
  }

  /** The claim is cleared last, so that the next start finishes what a crash has interrupted. */
  private Future<Void> leaveSecondGroup() {
    long claimant = metadata.claimedBy();
    return storage
        .write(new StorageWrite(null, new StorageWrite.LogStart(1, 0), 0, List.of()))
        .compose(discarded -> storage.rememberGroup(claimant))
        .compose(remembered -> metadata.existingGroup(claimant))
        .compose(recorded -> metadata.claimedBy(0))
        .compose(cleared -> storage.close());
  }

  /** A later start, perhaps with a shorter election timeout, must keep this start's promises. */
  private Future<Void> recordPromise() {
    long promise = TimeUnit.MILLISECONDS.toNanos(options.getElectionTimeoutMs());
    return promise > metadata.promiseNanos()
        ? metadata.promiseNanos(promise)
        : Future.succeededFuture();
  }

  /** Reads the first entry of each term, which has its id and may be a skip decision. */
  private Future<Opened> readTermStarts(Opened opened) {
    List<Future<List<LogEntry>>> termStarts =
        log.termRuns().stream()
            .map(RecoveredLog.TermRun::firstIndex)
            .filter(first -> first > opened.state().appliedIndex())
            .map(first -> GuardedCalls.guarded(() -> storage.read(first, first, 1)))
            .toList();
    return Future.all(termStarts)
        .map(
            read -> {
              termStarts.forEach(start -> opened.termStarts().addAll(start.result()));
              opened.state().skips().found(opened.termStarts());
              return opened;
            });
  }

  /** Stops waiting for the state machine; all other recovery steps are short. */
  public void abandon(Throwable cause) {
    appliedIndex.tryFail(cause);
  }

  /**
   * Closes everything that was opened. A state machine call that hangs blocks its context, so the
   * wait for it has a timeout.
   *
   * @param lastCall completes, on any thread, when the state machine's last call has finished
   */
  public Future<Void> release(Supplier<Future<Void>> lastCall) {
    Promise<Void> contextClosed = Promise.promise();
    scheduler.execute(
        () -> {
          if (toLoad != null) {
            toLoad.close();
          }
          RaftScheduler.Timer timer =
              scheduler.schedule(CONTEXT_CLOSE_NANOS, () -> abandonContext(contextClosed));
          GuardedCalls.guarded(lastCall)
              .onComplete(ended -> scheduler.execute(() -> closeContext(timer, contextClosed)));
        });
    return contextClosed
        .future()
        .compose(done -> storage == null ? Future.succeededFuture() : storage.close());
  }

  private void closeContext(RaftScheduler.Timer timer, Promise<Void> contextClosed) {
    stateMachineContext
        .close()
        .onComplete(
            done ->
                scheduler.execute(
                    () -> {
                      timer.cancel();
                      contextClosed.tryComplete();
                    }));
  }

  private void abandonContext(Promise<Void> contextClosed) {
    LOG.log(
        Logger.Level.WARNING,
        "group ''{0}'' on node ''{1}'' is closed, although a call of its state machine has not"
            + " ended within {2} s",
        options.getGroupId(),
        options.getNodeId(),
        TimeUnit.NANOSECONDS.toSeconds(CONTEXT_CLOSE_NANOS));
    stateMachineContext.close();
    contextClosed.tryComplete();
  }

  /** Fails if the log is corrupt and there is no other member to restore it from. */
  private void requireHelpAgainstDamage() {
    if (log.health().damaged()) {
      requireOthers(log.health().detail());
    }
  }

  /**
   * Checks the initial members in the options against those stored. A mismatch is an error only if
   * the storage is in use and neither the log nor a snapshot records a membership.
   */
  private Future<Void> requireVoters() {
    Set<String> listed = options.getMembers().stream().map(Member::getNodeId).collect(toSet());
    boolean isNew = log.lastIndex() == 0 && log.hardState().term() == 0;
    MembershipEntry known = newestMembership();
    return storage
        .requireVoters(listed)
        .recover(
            refusal -> {
              listsOtherIds = true;
              if (known == null && !isNew) {
                return Future.failedFuture(refusal);
              }
              if (known != null) {
                compare(listed, known.configuration().members());
              }
              return Future.succeededFuture();
            });
  }

  /** Logs a mismatch, because an operator may expect that listing a node makes it a member. */
  private void compare(Set<String> listed, Set<String> members) {
    if (!listed.equals(members)) {
      LOG.log(
          members.containsAll(listed) ? Logger.Level.INFO : Logger.Level.WARNING,
          "''{0}'': the options list {1}, but the group has {2}: the option members"
              + " applies only to bootstrap; use `raftctl members` to change the membership",
          options.getNodeId(),
          String.join(", ", new TreeSet<>(listed)),
          String.join(", ", new TreeSet<>(members)));
    }
  }

  /** Returns the latest membership in the log or the snapshots, or null. */
  private MembershipEntry newestMembership() {
    List<LogEntry> entries = log.configurations();
    if (!entries.isEmpty()) {
      return MembershipCodec.decode(entries.get(entries.size() - 1));
    }
    return storage.snapshots().list().stream()
        .map(SnapshotManifest::membership)
        .filter(MembershipEntry::isKnown)
        .findFirst()
        .orElse(null);
  }

  private boolean isAlone() {
    MembershipEntry known = newestMembership();
    return known == null
        ? options.getMembers().size() == 1
            && options.getAddress() == null
            && options.getMembers().get(0).getNodeId().equals(options.getNodeId())
        : known.configuration().members().equals(Set.of(options.getNodeId()));
  }

  private void requireOthers(String detail) {
    if (isAlone()) {
      throw new StorageException(
          StorageException.Kind.CORRUPT,
          format(
              "%s '%s' is the only member of its group, so no peer can restore its lost data:"
                  + " keep this directory, and restore a backup into a new one",
              detail, options.getNodeId()));
    }
  }

  /** Queries the state machine's durable applied index, on its context. */
  private Future<Long> durableAppliedIndex() {
    context.execute(
        () ->
            GuardedCalls.guarded(this::askStateMachine)
                .onComplete(
                    done ->
                        scheduler.execute(
                            () -> {
                              if (done.succeeded()) {
                                appliedIndex.tryComplete(done.result());
                              } else {
                                appliedIndex.tryFail(
                                    StateMachineFailures.redact(
                                        features.observed(),
                                        "durableAppliedIndex",
                                        log.lastIndex(),
                                        done.cause()));
                              }
                            })));
    return appliedIndex.future();
  }

  private Future<Long> askStateMachine() {
    Future<Long> told = stateMachine.durableAppliedIndex();
    keepsState = told != StateMachine.NOTHING_DURABLE;
    return told;
  }

  private Future<Opened> stand(Long durable) {
    requireMatch(durable, Long.MAX_VALUE);
    List<SnapshotManifest> snapshots = storage.snapshots().list();
    return durable > 0 && !snapshots.isEmpty() && replacesState(snapshots.get(0), durable)
        ? metadata.replacedIndex(durable).compose(recorded -> choose(snapshots.iterator(), 0))
        : choose(snapshots.iterator(), durable);
  }

  /**
   * Returns whether the newest snapshot is an import and the durable state is the one that it
   * found. That is left over from a former group, whose indexes mean nothing here.
   */
  private boolean replacesState(SnapshotManifest newest, long durable) {
    return newest.isImport()
        && (log.lastIndex() == newest.lastIndex() || durable == metadata.replacedIndex());
  }

  /**
   * Checks the state machine's durable index against the end of the log. The state may be ahead
   * because the log has lost its tail, or because an earlier version applied committed entries that
   * were durable only on other members; these are identical when replicated again. The two cases
   * cannot be distinguished, so the log is treated as corrupt in both.
   */
  private void requireMatch(Long durable, long last) {
    boolean ahead = durable != null && durable > last && !log.health().damaged();
    if (durable != null && durable >= 0 && !ahead) {
      return;
    }
    if (ahead && log.hardState().term() > 0 && !isAlone()) {
      log =
          new RecoveredLog(
              log.hardState(),
              log.firstIndex(),
              log.lastIndex(),
              log.prevTerm(),
              log.termRuns(),
              new RecoveredLog.Health(
                  RecoveredLog.Health.State.DAMAGED,
                  format(
                      "the state machine has durably applied up to index %d, but the log ends at %d:"
                          + " the leader will replicate the missing entries",
                      durable, last)),
              log.configurations());
      return;
    }
    throw new IllegalStateException(
        format(
            "the state machine says it has durably applied up to index %s, but the log ends at %d:"
                + " one of the two belongs to another member, or has lost data; keep both, and start"
                + " this member with a new, empty state machine and, if its log was lost, under a new node id",
            durable, log.lastIndex()));
  }

  // --- snapshot selection -----------------------------------------------------------------------

  private Future<Opened> choose(Iterator<SnapshotManifest> candidates, long durable) {
    while (candidates.hasNext()) {
      SnapshotManifest next = candidates.next();
      boolean logGoesOn = next.lastIndex() + 1 >= log.firstIndex();
      if (logGoesOn && !unreadable.containsKey(next.lastIndex()) && isOfThisGroup(next)) {
        if (durable >= next.lastIndex() && holds(next)) {
          // The state and the log both cover the snapshot, so its files need not be read.
          requireMatch(durable, log.lastIndex());
          return Future.succeededFuture(withoutLoading(durable, next));
        }
        return GuardedCalls.guarded(() -> storage.snapshots().open(next.lastIndex()))
            .compose(
                open -> use(open, durable),
                cause -> {
                  boolean damaged =
                      cause instanceof StorageException e
                          && e.kind() == StorageException.Kind.CORRUPT;
                  trouble = damaged ? trouble : cause;
                  note(next, "cannot be read: " + cause.getMessage());
                  return choose(candidates, durable);
                });
      }
    }
    return none(durable);
  }

  private boolean isOfThisGroup(SnapshotManifest manifest) {
    boolean own =
        manifest.clusterId().equals(options.getClusterId())
            && manifest.groupId().equals(options.getGroupId());
    if (!own) {
      note(
          manifest,
          format(
              "belongs to group '%s' of cluster '%s'", manifest.groupId(), manifest.clusterId()));
    }
    return own;
  }

  private void note(SnapshotManifest manifest, String why) {
    unreadable.put(
        manifest.lastIndex(),
        format("the snapshot that ends at index %d %s", manifest.lastIndex(), why));
  }

  /** Returns whether the log contains the snapshot's last entry or starts right after it. */
  private boolean holds(SnapshotManifest manifest) {
    long index = manifest.lastIndex();
    return index <= log.lastIndex() && log.termAt(index) == manifest.lastTerm();
  }

  private Future<Opened> use(StoredSnapshot open, long durable) {
    SnapshotManifest manifest = open.manifest();
    long index = manifest.lastIndex();
    toLoad = open;
    requireMatch(durable, Math.max(index, log.lastIndex()));
    return continues(manifest)
        .compose(continues -> fitLog(manifest, !continues))
        .compose(
            ignored -> {
              if (durable < index) {
                note(manifest);
                return Future.succeededFuture(opened(index, durable, durable, new SessionTable()));
              }
              toLoad = null;
              return open.close().otherwiseEmpty().map(closed -> withoutLoading(durable, manifest));
            });
  }

  /** Returns whether the log {@link #holds} the snapshot's last entry, and by the same leader. */
  private Future<Boolean> continues(SnapshotManifest manifest) {
    long first =
        log.termRuns().stream()
            .filter(run -> run.term() == manifest.lastTerm())
            .mapToLong(RecoveredLog.TermRun::firstIndex)
            .findFirst()
            .orElse(0);
    if (!holds(manifest) || first == 0 || storage.commitMark().index() >= manifest.lastIndex()) {
      return Future.succeededFuture(holds(manifest));
    }
    Lineage lineage = manifest.history().lineage();
    return GuardedCalls.guarded(() -> storage.read(first, first, 1))
        .map(
            read ->
                !lineage.contradicts(
                    manifest.lastIndex(), manifest.lastTerm(), read.get(0).termId()));
  }

  /** Adopts the snapshot's term, and with {@code resets} restarts the log after the snapshot. */
  private Future<Void> fitLog(SnapshotManifest manifest, boolean resets) {
    HardState before = log.hardState();
    boolean newTerm = before.term() < manifest.term();
    // If this member had voted in that term, the vote would have been persisted.
    HardState hardState = newTerm ? new HardState(manifest.term(), null) : before;
    if (!resets && !newTerm) {
      return Future.succeededFuture();
    }
    long first = manifest.lastIndex() + 1;
    StorageWrite.LogStart start =
        resets ? new StorageWrite.LogStart(first, manifest.lastTerm()) : null;
    return storage
        .write(new StorageWrite(newTerm ? hardState : null, start, 0, List.of()))
        .map(
            written -> {
              log =
                  resets
                      ? emptyLog(hardState, first, manifest.lastTerm(), log.health())
                      : new RecoveredLog(
                          hardState,
                          log.firstIndex(),
                          log.lastIndex(),
                          log.prevTerm(),
                          log.termRuns(),
                          log.health(),
                          log.configurations());
              return null;
            });
  }

  private static RecoveredLog emptyLog(
      HardState hardState, long first, long prevTerm, RecoveredLog.Health health) {
    return new RecoveredLog(hardState, first, first - 1, prevTerm, List.of(), health, List.of());
  }

  private Future<Opened> none(long durable) {
    requireMatch(durable, log.lastIndex());
    // The session table was lost with the snapshots, and is needed to apply any further command.
    boolean stateHasAll = durable >= log.lastIndex() && isAlone();
    if (log.firstIndex() == 1 || stateHasAll) {
      long before = log.firstIndex() - 1;
      SessionTable sessions = new SessionTable();
      if (before > 0) {
        sessions.ineffective().unknownBefore(durable + 1);
      }
      return Future.succeededFuture(
          opened(Math.min(durable, log.lastIndex()), before, durable, sessions));
    }
    String detail =
        format(
            "the log begins at index %d, and no snapshot that covers the earlier entries can"
                + " be read%s; the state must be fetched from the leader.",
            log.firstIndex(), unreadable.isEmpty() ? "" : ": " + unreadable.values());
    requireOthers(detail);
    if (trouble != null) {
      // The snapshot may be readable next time, whereas discarding the log is irreversible.
      throw new StorageException(
          StorageException.Kind.IO_ERROR,
          format(
              "the log begins at index %d and needs a snapshot, but %s: repair the disk and"
                  + " restart, or move the snapshot away to fetch the state from the leader",
              log.firstIndex(), unreadable.values()),
          trouble);
    }
    return storage
        .discardDamaged(detail)
        .compose(
            discarded -> {
              RecoveredLog.Health damaged =
                  new RecoveredLog.Health(RecoveredLog.Health.State.DAMAGED, detail);
              log = emptyLog(log.hardState(), 1, 0, damaged);
              // An older snapshot may reduce the amount to fetch.
              return choose(storage.snapshots().list().iterator(), durable);
            });
  }

  private void note(SnapshotManifest chosen) {
    compacted = chosen.history().lineage();
    if (chosen.membership().isKnown()) {
      memberships.put(chosen.lastIndex(), chosen.membership());
    }
  }

  /** Uses the state machine's own durable state, and only the sessions from the snapshot. */
  private Opened withoutLoading(long durable, SnapshotManifest manifest) {
    note(manifest);
    return opened(
        Math.min(durable, log.lastIndex()),
        manifest.lastIndex(),
        durable,
        SessionTable.decode(manifest.sessions()));
  }

  private Opened opened(long commitIndex, long applied, long state, SessionTable sessions) {
    for (LogEntry entry : log.configurations()) {
      memberships.put(entry.index(), MembershipCodec.decode(entry));
    }
    EntrySkips skips = new EntrySkips(keepsState ? state : 0);
    return new Opened(
        storage,
        context,
        log,
        commitIndex,
        new StateAtStart(applied, state, sessions, skips, keepsState),
        toLoad,
        unreadable,
        memberships,
        metadata,
        compacted == null ? Lineage.of(log.prevTerm(), log.firstIndex() - 1, 0) : compacted,
        new ArrayList<>(),
        listsOtherIds);
  }
}
