package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.server.impl.cli.GivenOptions;
import io.vertxraft.server.impl.cli.NumberFlag;
import io.vertxraft.server.impl.cli.Setting;

/** Reads the flags of a sharded store. */
final class ShardArguments {
  static final NumberFlag SHARDS =
      new NumberFlag(
          "--shards",
          "Spreads the keys over this many Raft groups; 0 keeps them in one, unsharded. The same"
              + " on every node, and fixed at the cluster's first start.",
          0,
          0,
          Sharding.SHARDS_MAX);
  static final NumberFlag REPLICAS =
      new NumberFlag(
          "--replicas",
          "Replicas of each of the --shards, fixed at the cluster's first start. At most the number"
              + " of --members, and lowered to it if not given.",
          3,
          1,
          9);

  private static final String PRIORITIES = "--priorities";
  private static final long SNAPSHOT_ENTRIES_MIN = 1_000;
  private static final long SNAPSHOT_LOG_BYTES_MIN = 1024 * 1024;

  private ShardArguments() {}

  /**
   * Returns the sharded store, or null for an unsharded one.
   *
   * @param raft adjusted to be the options of one shard
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  static ShardedStore parse(GivenOptions given, RaftOptions raft, long storeBytesMax) {
    int shards = (int) SHARDS.valueIn(given);
    int replicas = (int) REPLICAS.valueIn(given);
    boolean hasReplicas = given.has(REPLICAS.option());
    if (shards == 0) {
      if (hasReplicas) {
        throw new IllegalArgumentException(
            "--replicas needs --shards; without shards, every member holds a replica");
      }
      return null;
    }
    if (given.has(PRIORITIES)) {
      throw new IllegalArgumentException(
          "--priorities cannot be used with --shards, which balances the leaders; to keep"
              + " leaderships off a node, use 'raftctl nodes drain'");
    }
    int members = raft.getMembers().size();
    if (hasReplicas && replicas > members) {
      throw REPLICAS.outOfRange(replicas, 1, members, ", the number of --members");
    }
    if (storeBytesMax / shards <= KvStateMachine.ENTRY_OVERHEAD_BYTES) {
      throw new IllegalArgumentException(
          format(
              "--store-bytes-max is %d, which leaves each of the %d --shards no capacity for a key;"
                  + " raise it",
              storeBytesMax, shards));
    }
    shareSnapshotTriggers(given, raft.getSnapshots(), shards);
    return new ShardedStore(
        new ShardLayout(ShardLayout.Phase.NEW, shards, Math.min(replicas, members)),
        storeBytesMax / shards);
  }

  /** Keeps the total of all logs, and so the time of a restart, near that of one group. */
  private static void shareSnapshotTriggers(
      GivenOptions given, SnapshotOptions snapshots, int shards) {
    if (!given.has(Setting.SNAPSHOT_ENTRIES.flag().option())) {
      snapshots.setEntries(Math.max(SNAPSHOT_ENTRIES_MIN, snapshots.getEntries() / shards));
    }
    if (!given.has(Setting.SNAPSHOT_LOG_BYTES.flag().option())) {
      snapshots.setLogBytes(Math.max(SNAPSHOT_LOG_BYTES_MIN, snapshots.getLogBytes() / shards));
    }
  }
}
