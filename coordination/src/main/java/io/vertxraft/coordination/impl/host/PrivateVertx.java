package io.vertxraft.coordination.impl.host;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.CompletableFuture;

/**
 * Small Vert.x instances that run no application code. They keep sessions alive while the
 * application's event loops are blocked, and can still close a session after its Vert.x is closed.
 */
final class PrivateVertx {
  private static Vertx shared;
  private static int users;

  private PrivateVertx() {}

  /** Returns the instance with one event loop that all clients of this process share. */
  static synchronized Vertx acquire() {
    if (users == 0) {
      shared = create(1);
    }
    users++;
    return shared;
  }

  static synchronized void release() {
    if (--users == 0) {
      shared.close();
      shared = null;
    }
  }

  static Vertx create(int eventLoops) {
    VertxOptions options =
        new VertxOptions()
            .setEventLoopPoolSize(eventLoops)
            .setWorkerPoolSize(2)
            .setInternalBlockingPoolSize(2)
            .setUseDaemonThread(true)
            .setFileSystemOptions(
                // These would create a cache directory.
                new FileSystemOptions()
                    .setClassPathResolvingEnabled(false)
                    .setFileCachingEnabled(false));
    // Vert.x warns if an instance is created on a thread of another one.
    return CompletableFuture.supplyAsync(
            () -> Vertx.vertx(options), task -> new Thread(task, "vertx-raft-start").start())
        .join();
  }
}
