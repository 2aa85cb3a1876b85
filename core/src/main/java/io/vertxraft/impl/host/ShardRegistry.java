package io.vertxraft.impl.host;

import io.vertx.core.Future;

/** Records the shards of a cluster's store. The library's host implements it. */
public interface ShardRegistry {
  /**
   * Returns whether the cluster is known to have a registry that can record a store. Thread-safe.
   */
  boolean recordsShards();

  /** Returns the store as this host has last heard of it, or null. Thread-safe. */
  ShardSet recordedShards();

  /**
   * Records a store, unless the cluster has one with another number of shards or a complete one. A
   * new cluster gets its registry first.
   *
   * @return the store that is recorded afterwards, read linearizably
   */
  Future<ShardSet> recordShards(ShardSet store);
}
