package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.GroupOptions;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHost;
import io.vertxraft.examples.kv.ShardLayout.Phase;
import io.vertxraft.impl.host.ShardRegistry;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.quorum.RegisteredNodes;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes the steps of {@link ShardCensus} until the shards exist, and then keeps them recorded in
 * the registry. Confined to one context.
 */
final class ShardSetup {
  private static final Logger LOG = Logs.of(ShardSetup.class);
  private static final long POLL_MS = 200;
  private static final long RECORD_CHECK_MS = 2_000;
  private static final int POLLS_PER_WARNING = 50;
  private static final int CREATIONS_IN_FLIGHT_MAX = 64;

  private final Vertx vertx;
  private final RaftHost host;
  private final ShardRegistry registry;
  private final LayoutFile file;
  private final SortedMap<String, Map<String, String>> peers = new TreeMap<>();
  private final Set<String> asked = new HashSet<>();
  private final Promise<ShardLayout> done = Promise.promise();
  private ShardLayout layout;
  private String waitingFor = "this node is starting";
  private Future<?> creation = Future.succeededFuture();
  private long polls;
  private int created;

  ShardSetup(Vertx vertx, RaftHost host, LayoutFile file, ShardLayout layout) {
    this.vertx = vertx;
    this.host = host;
    this.registry = (ShardRegistry) host;
    this.file = file;
    this.layout = layout;
  }

  /** Completes when the shards exist; fails if this node does not fit the cluster. */
  Future<ShardLayout> run() {
    proceed();
    return done.future();
  }

  /** Returns why the shards cannot be used yet, or null. */
  String whyNotReady() {
    return layout.phase() == Phase.CREATED ? null : "waiting for the shards: " + waitingFor;
  }

  private void proceed() {
    host.advertise(ShardCensus.LAYOUT, layout.toJson().encode());
    if (layout.phase() == Phase.CREATED) {
      done.complete(layout);
      keepRecorded();
      return;
    }
    if (++polls % POLLS_PER_WARNING == 0) {
      LOG.log(Level.WARNING, "{0}: {1}", host.nodeId(), whyNotReady());
    }
    host.status()
        .compose(this::step)
        .onFailure(failure -> waitingFor = failure.getMessage())
        .onComplete(
            taken -> {
              if (!done.future().isComplete()) {
                vertx.setTimer(layout.phase() == Phase.CREATED ? 1 : POLL_MS, id -> proceed());
              }
            });
  }

  /** A store that was upgraded or restored is recorded once the registry can do so. */
  private void keepRecorded() {
    ShardSet recorded = registry.recordedShards();
    // The call also gives a lone restored node its registry.
    boolean mayRecord = registry.recordsShards() || RegisteredNodes.of(host).isEmpty();
    Future<?> checked =
        mayRecord && (recorded == null || !recorded.isComplete())
            ? registry.recordShards(new ShardSet(layout.shards(), layout.replicas(), true))
            : Future.succeededFuture();
    checked.onComplete(any -> vertx.setTimer(RECORD_CHECK_MS, id -> keepRecorded()));
  }

  private Future<Void> step(HostStatus status) {
    ask(status.nodes());
    ShardCensus.Step step =
        new ShardCensus(host.nodeId(), registry.recordedShards(), peers).next(layout);
    String obstacle = layout.phase() == Phase.NEW ? whyNoCluster(status) : null;
    if (step instanceof ShardCensus.Join join) {
      return store(join.layout());
    } else if (step instanceof ShardCensus.Refuse refuse) {
      waitingFor = refuse.reason();
      done.fail(new IllegalStateException(refuse.reason()));
    } else if (obstacle != null) {
      waitingFor = obstacle;
    } else if (step instanceof ShardCensus.Wait wait) {
      waitingFor = wait.reason();
    } else if (creation.isComplete()) {
      creation = createMore().onFailure(failure -> waitingFor = failure.getMessage());
    }
    return created == layout.shards() ? store(layout.in(Phase.CREATED)) : Future.succeededFuture();
  }

  /** Returns what keeps a new cluster from its registry, or null. */
  private String whyNoCluster(HostStatus status) {
    Stream<String> alarms =
        status.alarms().stream()
            .filter(alarm -> RaftAlarm.REGISTRY_UNAVAILABLE.equals(alarm.getCode()))
            .map(RaftAlarm::getText);
    Stream<String> down =
        status.nodes().stream()
            .filter(node -> !node.up())
            .map(node -> ShardCensus.silence(node.nodeId(), layout));
    return RegisteredNodes.of(host).isEmpty()
        ? Stream.concat(alarms, down).findFirst().orElse(null)
        : null;
  }

  /** Does not wait for the answers, so that a silent node cannot delay those of the others. */
  private void ask(List<NodeInfo> nodes) {
    Set<String> ids = new HashSet<>();
    nodes.stream().filter(NodeInfo::up).map(NodeInfo::nodeId).forEach(ids::add);
    ids.remove(host.nodeId());
    peers.keySet().retainAll(ids);
    for (String id : ids) {
      peers.putIfAbsent(id, Map.of());
      if (asked.add(id)) {
        host.nodeStatus(id)
            .onComplete(
                status -> {
                  asked.remove(id);
                  peers.put(id, status.succeeded() ? status.result().attributes() : Map.of());
                });
      }
    }
  }

  /**
   * Reads the record before each batch, so that a node that was away creates no shard of a store
   * that is complete. A creation that an earlier release has begun has no record.
   */
  private Future<Void> createMore() {
    ShardSet own = new ShardSet(layout.shards(), layout.replicas(), false);
    boolean isRecorded = layout.phase() == Phase.NEW;
    waitingFor = format("%s has created %d of %d", host.nodeId(), created, layout.shards());
    return (isRecorded ? registry.recordShards(own) : Future.succeededFuture(own))
        .compose(
            store ->
                store.isComplete() || store.shards() != own.shards()
                    ? Future.succeededFuture()
                    : createBatch(store, isRecorded));
  }

  private Future<Void> createBatch(ShardSet store, boolean isRecorded) {
    int end = Math.min(store.shards(), created + CREATIONS_IN_FLIGHT_MAX);
    GroupOptions options = new GroupOptions().setReplicaCount(store.replicas());
    return Future.join(
            IntStream.range(created, end)
                .mapToObj(
                    shard -> host.createGroup(ShardSet.groupId(shard, store.shards()), options))
                .toList())
        .compose(
            all ->
                end == store.shards() && isRecorded
                    ? registry.recordShards(store.completed())
                    : Future.succeededFuture())
        .map(
            recorded -> {
              created = end;
              return null;
            });
  }

  /** Peers see a phase only once it is durable. */
  private Future<Void> store(ShardLayout next) {
    return vertx
        .executeBlocking(
            () -> {
              file.write(next);
              return null;
            })
        .map(
            written -> {
              layout = next;
              return null;
            });
  }
}
