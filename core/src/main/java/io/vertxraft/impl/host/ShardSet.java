package io.vertxraft.impl.host;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The groups over which a program spreads one store.
 *
 * @param replicas the number of replicas with which each shard is created
 * @param isComplete whether all shards have been created, so that none is ever created again
 */
public record ShardSet(int shards, int replicas, boolean isComplete) {
  /** Returns the id of a shard's group, such as {@code shard-03-of-16}. */
  public static String groupId(int shard, int shards) {
    String number = Integer.toString(shard);
    int width = Integer.toString(shards - 1).length();
    return "shard-" + "0".repeat(width - number.length()) + number + "-of-" + shards;
  }

  /** Returns the ids of all groups of a store, in order. */
  public static List<String> groupIds(int shards) {
    return IntStream.range(0, shards).mapToObj(shard -> groupId(shard, shards)).toList();
  }

  public ShardSet completed() {
    return new ShardSet(shards, replicas, true);
  }

  public static ShardSet fromJson(JsonObject json) {
    return new ShardSet(
        json.getInteger("shards"), json.getInteger("replicas"), json.getBoolean("complete"));
  }

  public JsonObject toJson() {
    return JsonObject.of("shards", shards, "replicas", replicas, "complete", isComplete);
  }
}
