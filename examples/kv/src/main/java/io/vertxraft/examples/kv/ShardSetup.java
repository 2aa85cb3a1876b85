package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.GroupOptions;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.examples.kv.ShardLayout.Phase;
import io.vertxraft.impl.quorum.RegisteredNodes;
import io.vertxraft.logging.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Polls the other nodes and takes the steps of {@link ShardCensus} until the shards exist. Confined
 * to one context.
 */
final class ShardSetup {
  private static final Logger LOG = Logs.of(ShardSetup.class);
  private static final long POLL_MS = 200;

  /** Gives nodes that joined later the time to reconnect and report an existing cluster. */
  private static final int POLLS_BEFORE_CREATION = 6;

  private static final int POLLS_PER_WARNING = 50;
  private static final int CREATIONS_IN_FLIGHT_MAX = 64;

  private final Vertx vertx;
  private final RaftHost host;
  private final LayoutFile file;
  private final ShardCensus configured;
  private final SortedMap<String, Map<String, String>> peers = new TreeMap<>();
  private final Set<String> asked = new HashSet<>();
  private final Promise<ShardLayout> done = Promise.promise();
  private ShardCensus census;
  private ShardLayout layout;
  private String waitingFor = "this node is starting";
  private long polls;
  private int unopposedPolls;
  private int created;

  ShardSetup(Vertx vertx, RaftHost host, LayoutFile file, ShardCensus census, ShardLayout layout) {
    this.vertx = vertx;
    this.host = host;
    this.file = file;
    this.configured = census;
    this.census = census;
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
    census = configured.in(RegisteredNodes.of(host));
    census.attributes(layout).forEach(host::advertise);
    if (layout.phase() == Phase.CREATED) {
      done.complete(layout);
      return;
    }
    if (++polls % POLLS_PER_WARNING == 0) {
      LOG.log(Level.WARNING, "{0}: {1}", host.nodeId(), whyNotReady());
    }
    host.status()
        .compose(
            status -> {
              ask(status.nodes());
              return take(census.next(layout, peers));
            })
        .onFailure(failure -> waitingFor = failure.getMessage())
        .onComplete(
            taken -> {
              if (!done.future().isComplete()) {
                vertx.setTimer(layout.phase() == Phase.CREATED ? 1 : POLL_MS, id -> proceed());
              }
            });
  }

  /** Does not wait for the answers, so that a silent node cannot delay those of the others. */
  private void ask(List<NodeInfo> nodes) {
    Set<String> ids = new HashSet<>(census.present());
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

  private Future<Void> take(ShardCensus.Step step) {
    unopposedPolls = step instanceof ShardCensus.Create ? unopposedPolls + 1 : 0;
    if (step instanceof ShardCensus.Join join) {
      return store(join.layout());
    } else if (step instanceof ShardCensus.Refuse refuse) {
      waitingFor = refuse.reason();
      done.fail(new IllegalStateException(refuse.reason()));
    } else if (step instanceof ShardCensus.Wait wait) {
      waitingFor = wait.reason();
    } else if (layout.phase() == Phase.CREATING) {
      return createMore();
    } else {
      waitingFor = host.nodeId() + " is creating them";
      if (unopposedPolls >= POLLS_BEFORE_CREATION) {
        return store(layout.in(Phase.CREATING));
      }
    }
    return Future.succeededFuture();
  }

  /** Each request depends only on the layout, so a repeated one resumes the earlier. */
  private Future<Void> createMore() {
    Sharding sharding = new Sharding(layout.shards());
    int end = Math.min(layout.shards(), created + CREATIONS_IN_FLIGHT_MAX);
    List<Future<Void>> creations = new ArrayList<>();
    for (int shard = created; shard < end; shard++) {
      creations.add(
          host.createGroup(
              sharding.groupId(shard), new GroupOptions().setReplicaCount(layout.replicas())));
    }
    return Future.join(creations)
        .compose(
            all -> {
              created = end;
              waitingFor = format("%s has created %d of %d", host.nodeId(), end, layout.shards());
              return end < layout.shards()
                  ? Future.succeededFuture()
                  : store(layout.in(Phase.CREATED));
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
              census.attributes(next).forEach(host::advertise);
              return null;
            });
  }
}
