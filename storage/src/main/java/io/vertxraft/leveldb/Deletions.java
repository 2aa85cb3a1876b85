package io.vertxraft.leveldb;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.directory.Threads;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Runs the deletions of replicas without delaying other groups: files are deleted on the snapshot
 * thread, and then database records in chunks between the writer's batches.
 */
final class Deletions {
  private final LevelDbStorage storage;
  private final FileCalls files;

  /**
   * By group number. Callers share a deletion, because a second one could outlast the first and
   * delete the snapshots of the group's next replica.
   */
  private final Map<Integer, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

  Deletions(LevelDbStorage storage, FileCalls files) {
    this.storage = storage;
    this.files = files;
  }

  /**
   * Deletes a replica and completes on {@code context}.
   *
   * @param choice returns the buried or discarded replica, or null if there is nothing to delete
   */
  Future<Void> run(Executor context, LevelDbStorage.Change<ReplicaRecord> choice) {
    Promise<Void> promise = Promise.promise();
    CompletableFuture<Void> done = new CompletableFuture<>();
    CompletableFuture<Void> unused =
        done.whenComplete(
            (nothing, failure) -> Threads.post(context, () -> promise.complete(null, failure)));
    ReplicaRecord[] started = {null};
    storage.change(
        null,
        opened -> {
          ReplicaRecord record = choice.apply(opened);
          CompletableFuture<Void> earlier =
              record == null ? null : running.putIfAbsent(record.number(), done);
          started[0] = earlier == null ? record : null;
          return earlier;
        },
        (earlier, failure) -> {
          if (started[0] != null) {
            deleteFiles(started[0], failure);
          } else if (earlier != null) {
            CompletableFuture<Void> ignored = earlier.whenComplete((none, e) -> end(done, e));
          } else {
            end(done, failure);
          }
        });
    return promise.future();
  }

  /** Continues once the catalogue has durably given up the replica, or has failed to. */
  private void deleteFiles(ReplicaRecord record, Throwable failure) {
    Runnable task =
        () -> {
          try {
            GroupEraser.deleteFiles(files, storage.events(), storage.home(), record);
            deleteRecords(new GroupEraser(record));
          } catch (IOException | RuntimeException | Error e) {
            end(record, StorageErrors.of(storage.home(), "Deleting a group", e));
          }
        };
    if (failure != null || !storage.onSnapshotThread(task)) {
      end(record, failure == null ? storage.closedFailure() : failure);
    }
  }

  private void deleteRecords(GroupEraser eraser) {
    storage.change(
        null,
        opened -> opened.erase(eraser),
        (finished, failure) -> {
          if (failure != null || finished) {
            end(eraser.record(), failure);
          } else {
            deleteRecords(eraser);
          }
        });
  }

  private void end(ReplicaRecord record, Throwable failure) {
    end(running.remove(record.number()), failure);
  }

  private static void end(CompletableFuture<Void> done, Throwable failure) {
    if (failure == null) {
      done.complete(null);
    } else {
      done.completeExceptionally(failure);
    }
  }
}
