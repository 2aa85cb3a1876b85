package io.vertxraft.testkit;

import io.vertx.core.Future;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import java.util.concurrent.Executor;

/**
 * An in-memory storage for unit tests. Its data is lost when the process ends.
 *
 * <p>{@link #reopen()} simulates a restart by creating a new storage over the same data. Safe for
 * use from several contexts.
 */
public final class MemoryStorage implements RaftStorage {
  private final InMemoryStorage storage;

  /** Creates an empty storage. */
  public MemoryStorage() {
    this(new InMemoryStorage());
  }

  private MemoryStorage(InMemoryStorage storage) {
    this.storage = storage;
  }

  /** Returns a new storage over the same data. It can be opened once this one is closed. */
  public MemoryStorage reopen() {
    return new MemoryStorage(storage.reopen());
  }

  @Override
  public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
    return storage.open(identity, context);
  }

  @Override
  public Future<GroupCatalog> catalog(String clusterId, String nodeId, Executor context) {
    return storage.catalog(clusterId, nodeId, context);
  }

  @Override
  public Future<Void> close() {
    return storage.close();
  }
}
