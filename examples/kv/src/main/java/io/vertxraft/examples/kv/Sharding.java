package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.host.ShardSet;
import java.util.zip.CRC32;

/**
 * Assigns keys to shards, and shards to Raft groups. Stored data depends on both, so they never
 * change.
 *
 * @param shards the value of {@code --shards}
 */
public record Sharding(int shards) {
  /** The maximum number of shards: {@value}. */
  public static final int SHARDS_MAX = 4_096;

  /**
   * Checks the count.
   *
   * @throws IllegalArgumentException if it is out of range
   */
  public Sharding {
    if (shards < 1 || shards > SHARDS_MAX) {
      throw new IllegalArgumentException(
          format("shards is %d; expected 1 to %d", shards, SHARDS_MAX));
    }
  }

  /** Returns the key's shard: the unsigned CRC-32 of its UTF-8 bytes, modulo the shard count. */
  public int shardOf(KvKey key) {
    CRC32 crc = new CRC32();
    crc.update(key.utf8());
    return (int) (crc.getValue() % shards);
  }

  /**
   * Returns the id of a shard's group, such as {@code shard-03-of-16}. It contains the count, so
   * that a caller with another count finds no group instead of misplacing a key.
   *
   * @throws IllegalArgumentException if there is no such shard
   */
  public String groupId(int shard) {
    if (shard < 0 || shard >= shards) {
      throw new IllegalArgumentException(
          format("shard is %d; expected 0 to %d", shard, shards - 1));
    }
    return ShardSet.groupId(shard, shards);
  }

  /** Returns the id of the group that holds a key. */
  public String groupOf(KvKey key) {
    return groupId(shardOf(key));
  }
}
