package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Promise;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.leveldb.impl.log.Database;
import io.vertxraft.leveldb.impl.log.GroupCheck;
import io.vertxraft.leveldb.impl.log.GroupMeta;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.leveldb.impl.snapshot.GroupSnapshots;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.RecoveredLog.Health;
import io.vertxraft.spi.StorageException;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Opens one group. Starts on the writer thread, verifies the log of a reopened group on the reader
 * thread, and lists its snapshots on the snapshot thread, so that other groups are not delayed.
 */
final class GroupOpener {
  private final LevelDbStorage storage;
  private final GroupIdentity identity;
  private final Executor context;
  private final Promise<GroupStorage> promise;

  /** Set on the writer thread before work is submitted to other threads. */
  private LevelDbGroup.Provenance provenance;

  GroupOpener(
      LevelDbStorage storage,
      GroupIdentity identity,
      Executor context,
      Promise<GroupStorage> promise) {
    this.storage = storage;
    this.identity = identity;
    this.context = context;
    this.promise = promise;
  }

  /** Continues once the group exists durably. Runs on the writer thread. */
  void open(OpenStorage opened, GroupState state) {
    try {
      // On its first opening, a group has written nothing that the database could lack.
      Database database = state.found == null ? opened.settled() : opened.database();
      ReplicaRecord record = opened.directory().record(state.number, state.groupId);
      GroupMeta meta = state.meta;
      RecoveredLog found = state.found;
      // On its first opening, a group has been idle since the directory was locked.
      LongSupplier idle = found == null ? () -> 0 : opened.directory()::lockedNanos;
      provenance =
          new LevelDbGroup.Provenance(
              record.incarnation(),
              record.groupIdentity(),
              record.metadata(),
              storage.commitMarks().read(state.number, record.incarnation()),
              idle);
      if (found != null) {
        state.found = null;
        lookForSnapshots(database, state, meta, found);
        return;
      }
      // Verifying a long log is slow and must not block the writes of other groups.
      if (!storage.read(() -> check(database, state, meta))) {
        throw storage.closedFailure();
      }
    } catch (Throwable e) {
      refuse(e);
    }
  }

  /** Verifies the log of a reopened group. Runs on the reader thread. */
  private void check(Database database, GroupState state, GroupMeta meta) {
    try {
      GroupCheck.Result log =
          GroupCheck.check(
              storage.home(), database, state.groupId, state.number, meta, storage::isClosing);
      String problem = log.problem();
      if (problem == null && log.last() != meta.last()) {
        problem = format("the log ends at %d, not at %d", log.last(), meta.last());
      }
      if (problem != null) {
        throw StorageErrors.corruptWhileOpen(
            storage.home(), format("group '%s': %s", state.groupId, problem));
      }
      RecoveredLog found =
          new RecoveredLog(
              meta.hardState(),
              meta.first(),
              meta.last(),
              meta.prevTerm(),
              log.termRuns(),
              meta.damaged()
                  ? new Health(Health.State.DAMAGED, StorageErrors.DAMAGED + ".")
                  : Health.OK,
              log.configurations());
      lookForSnapshots(database, state, meta, found);
    } catch (Throwable e) {
      refuse(e);
    }
  }

  private void lookForSnapshots(
      Database database, GroupState state, GroupMeta meta, RecoveredLog found) {
    GroupSnapshots snapshots = storage.snapshots(identity, context);
    boolean accepted =
        storage.onSnapshotThread(
            () -> {
              try {
                snapshots.look();
              } catch (Throwable e) {
                refuse(e);
                return;
              }
              complete(
                  new LevelDbGroup(
                      storage,
                      database::scanFrom,
                      state,
                      meta,
                      found,
                      snapshots,
                      context,
                      provenance));
            });
    if (!accepted) {
      throw storage.closedFailure();
    }
  }

  private void complete(LevelDbGroup group) {
    storage.remember(group);
    if (!Threads.post(context, () -> promise.complete(group))) {
      // The caller never received the group and cannot close it.
      storage.forget(group);
    }
  }

  /** Fails the caller's future, and allows the group to be opened again. */
  void refuse(Throwable cause) {
    storage.notOpened(identity.groupId());
    fail(cause);
  }

  /** Fails the caller's future. */
  void fail(Throwable cause) {
    StorageException failure = StorageErrors.of(storage.home(), "Opening", cause);
    Threads.post(context, () -> promise.fail(failure));
  }
}
