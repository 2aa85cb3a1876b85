package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/**
 * What a node knows about the cluster's shards. It is stored in the data directory and shown to
 * peers, in the same JSON form.
 *
 * @param replicas the number of replicas with which each shard is created
 */
record ShardLayout(Phase phase, int shards, int replicas) {
  private static final int VERSION = 1;

  /** A node passes through these in order, and never back. */
  enum Phase {
    /** The node knows of no shards, so its counts may still change. */
    NEW,
    /** The shards are being created. Only an earlier release stores this, and the node resumes. */
    CREATING,
    /** All shards have been created. */
    CREATED
  }

  ShardLayout in(Phase next) {
    return new ShardLayout(next, shards, replicas);
  }

  JsonObject toJson() {
    return new JsonObject()
        .put("version", VERSION)
        .put("phase", phase.name().toLowerCase(Locale.ROOT))
        .put("shards", shards)
        .put("replicas", replicas);
  }

  /**
   * Reads the JSON form.
   *
   * @throws IllegalArgumentException if it is malformed or of another version
   */
  static ShardLayout parse(String text) {
    try {
      JsonObject json = new JsonObject(text);
      int version = json.getInteger("version", 0);
      if (version != VERSION) {
        throw new IllegalArgumentException(
            format("it has format version %d, but this release supports %d", version, VERSION));
      }
      for (Phase phase : Phase.values()) {
        ShardLayout layout =
            new ShardLayout(phase, json.getInteger("shards", 0), json.getInteger("replicas", 0));
        if (phase.name().equalsIgnoreCase(json.getString("phase"))
            && layout.shards > 0
            && layout.replicas > 0) {
          return layout;
        }
      }
      throw new IllegalArgumentException("it lacks a valid phase, shards or replicas");
    } catch (DecodeException | ClassCastException | NullPointerException e) {
      throw new IllegalArgumentException("it is not the expected JSON object", e);
    }
  }
}
