package io.vertxraft.app.scenarios.reads;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;

/**
 * Three members with sockets, disks and a Vert.x instance each. They reach each other through
 * proxies, and their clients reach them directly.
 */
final class ProxiedMembers implements AutoCloseable {
  static final List<String> IDS = List.of("n1", "n2", "n3");

  private final List<Integer> ports = FreePorts.find(IDS.size());

  /** Nothing listens here, because a member also dials the listed address if its proxy fails. */
  private final List<Integer> listedPorts = FreePorts.find(IDS.size());

  private final List<Vertx> instances = new ArrayList<>();
  private final List<TcpProxy> proxies = new ArrayList<>();
  private final Map<String, RaftApp<?>> apps = new HashMap<>();
  private volatile List<String> isolated = List.of();

  /** Starts members whose snapshots compact the whole log before them. */
  void start(RaftModel<?> model, Path directory) throws IOException {
    List<Future<?>> started = new ArrayList<>();
    String listed = addresses(IDS, listedPorts);
    for (String id : IDS) {
      JsonObject transport =
          JsonObject.of("serveClients", true, "bindPort", ports.get(IDS.indexOf(id)));
      RaftAppOptions options =
          new RaftAppOptions(
              JsonObject.of("nodeId", id, "members", listed, "bootstrap", "auto")
                  .put("data", directory.resolve(id).toString())
                  .put("snapshots", JsonObject.of("retainEntries", 0))
                  .put("transport", transport));
      Map<String, PeerAddress> routes = routesFrom(id);
      options.getRaft().setPeerResolver(peer -> Future.succeededFuture(routes.get(peer)));
      // No two contexts share an event loop.
      Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(16));
      instances.add(vertx);
      apps.put(id, new RaftApp<>(model, options));
      started.add(vertx.deployVerticle(apps.get(id)));
    }
    Await.result(Future.all(started).toCompletionStage());
  }

  private Map<String, PeerAddress> routesFrom(String id) throws IOException {
    Map<String, PeerAddress> routes = new HashMap<>();
    for (String peer : others(id)) {
      TcpProxy.Gate gate =
          (toTarget, data) -> {
            if (isolated.contains(id) || isolated.contains(peer)) {
              // Closing the connection interrupts the wait.
              new CountDownLatch(1).await();
            }
          };
      TcpProxy proxy = new TcpProxy(0, ports.get(IDS.indexOf(peer))).gates(any -> gate).start();
      proxies.add(proxy);
      routes.put(peer, new PeerAddress(peer, "127.0.0.1", proxy.port()));
    }
    return routes;
  }

  static List<String> others(String id) {
    return IDS.stream().filter(other -> !other.equals(id)).toList();
  }

  /** Returns the members' own addresses, in the form of the option {@code members}. */
  String addresses(List<String> ids) {
    return addresses(ids, ports);
  }

  private static String addresses(List<String> ids, List<Integer> ports) {
    return ids.stream()
        .map(id -> id + "=127.0.0.1:" + ports.get(IDS.indexOf(id)))
        .collect(Collectors.joining(","));
  }

  RaftApp<?> member(String id) {
    return apps.get(id);
  }

  RaftStatus status(String id) {
    return member(id).node().status().await();
  }

  /** Waits until one of these members leads, and returns its status. */
  RaftStatus leaderAmong(List<String> ids) {
    return Await.value(
        "a leader among " + ids,
        () ->
            ids.stream()
                .map(this::status)
                .filter(RaftStatus::isLeaderReady)
                .findAny()
                .orElse(null));
  }

  String leader() {
    return leaderAmong(IDS).getNodeId();
  }

  /** Returns the event loop that reads a member's sockets and runs its consensus. */
  Thread socketThread(String id) {
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    ((NodeRuntime) member(id).node())
        .scheduler()
        .execute(() -> thread.complete(Thread.currentThread()));
    return Await.result(thread);
  }

  /** Silently holds back all traffic between a member and its peers. */
  void isolate(String id) {
    isolated = List.of(id);
  }

  /** Ends the partition, and resets all connections between members, which drops the held data. */
  void heal() {
    proxies.forEach(TcpProxy::cut);
    isolated = List.of();
    proxies.forEach(TcpProxy::heal);
  }

  @Override
  public void close() {
    heal();
    Await.result(Future.join(instances.stream().map(Vertx::close).toList()).toCompletionStage());
    proxies.forEach(TcpProxy::close);
  }
}
