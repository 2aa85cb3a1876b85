package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.impl.logging.Logs;
import java.util.ArrayDeque;

/** Closes resources in reverse order after a failed open. */
public final class Closer {
  private static final System.Logger LOG = Logs.of(Closer.class);

  private final ArrayDeque<AutoCloseable> resources = new ArrayDeque<>();

  public <T extends AutoCloseable> T register(T resource) {
    resources.push(resource);
    return resource;
  }

  public void close() {
    for (AutoCloseable resource : resources) {
      try {
        resource.close();
      } catch (Throwable e) {
        LOG.log(System.Logger.Level.WARNING, "could not close a resource after a failed open", e);
      }
    }
  }
}
