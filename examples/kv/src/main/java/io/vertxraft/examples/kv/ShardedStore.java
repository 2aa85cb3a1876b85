package io.vertxraft.examples.kv;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftHost;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.rows.RetainedRows;
import io.vertxraft.server.impl.http.HostedGroups;
import io.vertxraft.server.impl.http.Problem;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Map;

/** The map spread over the groups of a host. Any node serves any key. */
final class ShardedStore implements KvStore, HostedGroups {
  private static final Logger LOG = Logs.of(ShardedStore.class);
  private static final long HEAP_CHECK_INTERVAL_MS = 10_000;

  private final ShardLayout wanted;
  private final Sharding sharding;
  private final long shardBytesMax;
  private volatile LayoutFile file;
  private volatile ShardLayout stored;
  private RaftHost host;
  private ShardSetup setup;
  private int replicasChecked;

  /**
   * Creates the store of one node.
   *
   * @param wanted the configured counts
   */
  ShardedStore(ShardLayout wanted, long shardBytesMax) {
    this.wanted = wanted;
    this.sharding = new Sharding(wanted.shards());
    this.shardBytesMax = shardBytesMax;
  }

  ShardLayout wanted() {
    return wanted;
  }

  long shardBytesMax() {
    return shardBytesMax;
  }

  /** Checks and marks the data directory. Blocks. */
  void open(Path directory) throws IOException {
    file = new LayoutFile(directory);
    stored = file.open(wanted);
  }

  @Override
  public StateMachine createStateMachine(String groupId) {
    return new KvStateMachine(new KvSnapshot(), RetainedRows.bytesMaxOfReplica());
  }

  @Override
  public Future<Void> run(Vertx vertx, RaftHost started) {
    host = started;
    setup = new ShardSetup(vertx, host, file, stored);
    vertx.setPeriodic(
        HEAP_CHECK_INTERVAL_MS,
        id -> host.status().onSuccess(status -> checkHeap(status.replicaCount())));
    return setup.run().onSuccess(this::checkReplicas).mapEmpty();
  }

  @Override
  public Map<String, String> description() {
    return Map.of(
        ClusterDescription.PROGRAM,
        KvProgram.NAME,
        ClusterDescription.SHARDS,
        Integer.toString(sharding.shards()));
  }

  private void checkReplicas(ShardLayout layout) {
    if (layout.replicas() != wanted.replicas()) {
      LOG.log(
          Level.WARNING,
          "{0}: --replicas is {1}, which has no effect: the shards were created with {2}",
          host.nodeId(),
          wanted.replicas(),
          layout.replicas());
    }
  }

  /** Moves change this node's share of the map, so a check at startup is not enough. */
  private void checkHeap(int replicas) {
    if (replicas > replicasChecked) {
      replicasChecked = replicas;
      String warning =
          KvApplication.heapWarning(
              Runtime.getRuntime().maxMemory(),
              replicas * shardBytesMax,
              replicas + " of the " + sharding.shards() + " shards of --store-bytes-max");
      if (warning != null) {
        LOG.log(Level.WARNING, "{0}: {1}", host.nodeId(), warning);
      }
    }
  }

  @Override
  public String whyNotReady() {
    return setup.whyNotReady();
  }

  @Override
  public Future<KvReply> apply(KvKey key, Buffer command) {
    return whyNotReady() != null
        ? notReady()
        : host.group(shardOf(key)).apply(command, KvCodec::decodeReply);
  }

  @Override
  public Future<KvReply> read(Consistency consistency, KvQuery query) {
    if (whyNotReady() != null) {
      return notReady();
    }
    return query instanceof KvQuery.Get get
        ? read(shardOf(get.key()), consistency, get)
        : MergedListing.list(
            sharding.shards(),
            (KvQuery.List) query,
            (shard, part) -> read(sharding.groupId(shard), consistency, part));
  }

  private Future<KvReply> read(String groupId, Consistency consistency, KvQuery query) {
    return host.group(groupId).read(consistency, KvCodec.encode(query)).map(KvCodec::decodeReply);
  }

  private Future<KvReply> notReady() {
    return Future.failedFuture(Problem.rejected(503, whyNotReady()));
  }

  @Override
  public String shardOf(KvKey key) {
    return sharding.groupOf(key);
  }
}
