package io.vertxraft.leveldb;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.spi.BootstrapFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Accesses the bootstrap file of a storage directory, on the storage's reader thread.
 *
 * @param isServed whether a group of this storage has deleted the file. The request holds for its
 *     other groups until the storage is closed
 */
record LevelDbBootstrapFile(LevelDbStorage storage, AtomicBoolean isServed, Executor context)
    implements BootstrapFile {
  @Override
  public Path path() {
    return storage.home().resolve(NAME);
  }

  /** A directory of that name is no request: Docker creates one for a missing bind mount. */
  @Override
  public Future<Boolean> exists() {
    return onReader(() -> isServed.get() || Files.isRegularFile(path()));
  }

  @Override
  public Future<Void> delete() {
    return onReader(
            () -> {
              if (Files.isRegularFile(path())) {
                Files.delete(path());
                isServed.set(true);
              }
              return isServed.get();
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
