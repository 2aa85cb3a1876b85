package io.vertxraft.leveldb;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.spi.BootstrapFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;

/** Accesses the bootstrap file of a storage directory, on the storage's reader thread. */
record LevelDbBootstrapFile(LevelDbStorage storage, Executor context) implements BootstrapFile {
  @Override
  public Path path() {
    return storage.home().resolve(NAME);
  }

  /** A directory of that name is no request: Docker creates one for a missing bind mount. */
  @Override
  public Future<Boolean> exists() {
    return onReader(() -> Files.isRegularFile(path()));
  }

  @Override
  public Future<Void> delete() {
    return onReader(() -> Files.isRegularFile(path()) && Files.deleteIfExists(path())).mapEmpty();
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
