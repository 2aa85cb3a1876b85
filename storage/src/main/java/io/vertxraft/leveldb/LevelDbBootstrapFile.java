package io.vertxraft.leveldb;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.spi.BootstrapFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Accesses the bootstrap file of a storage directory, on the storage's reader thread.
 *
 * @param deletions how often a group of this storage has deleted the file. Its request still holds
 *     for the other groups that were open then, but not for later ones
 * @param earlierDeletions that count when this group was opened
 */
record LevelDbBootstrapFile(
    LevelDbStorage storage, AtomicLong deletions, long earlierDeletions, Executor context)
    implements BootstrapFile {
  @Override
  public Path path() {
    return storage.home().resolve(NAME);
  }

  /** A directory of that name is no request: Docker creates one for a missing bind mount. */
  @Override
  public Future<Boolean> exists() {
    return onReader(() -> deletions.get() > earlierDeletions || Files.isRegularFile(path()));
  }

  @Override
  public Future<Void> delete() {
    return onReader(
            () -> {
              boolean isDeleted = Files.isRegularFile(path()) && Files.deleteIfExists(path());
              if (isDeleted) {
                deletions.incrementAndGet();
              }
              return isDeleted;
            })
        .mapEmpty();
  }

  private Future<Boolean> onReader(Callable<Boolean> access) {
    Promise<Boolean> promise = Promise.promise();
    Runnable task =
        () -> {
          try {
            boolean result = access.call();
            Threads.post(context, () -> promise.complete(result));
          } catch (Exception e) {
            Threads.post(context, () -> promise.fail(e));
          }
        };
    return storage.read(task) ? promise.future() : Future.failedFuture(storage.closedFailure());
  }
}
