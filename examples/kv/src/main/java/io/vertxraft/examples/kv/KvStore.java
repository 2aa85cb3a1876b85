package io.vertxraft.examples.kv;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;

/** The replicated map as the HTTP routes see it. Confined to the HTTP context. */
interface KvStore {
  /** Applies an encoded command for a key. */
  Future<KvReply> apply(KvKey key, Buffer command);

  /** Answers a query. */
  Future<KvReply> read(Consistency consistency, KvQuery query);

  /** Returns the group of the key's shard, or null if the map is not sharded. */
  String shardOf(KvKey key);
}
