package io.vertxraft.examples.demo;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.RaftConsoleServer;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The nodes of the demo with many groups, and their consoles: each under its id, and that of the
 * first running node at the root. Confined to the demo's context; one change runs at a time.
 */
final class DemoHosts {
  private final Vertx vertx;
  private final DemoOptions options;
  private final Demo.Environment environment;
  private final RaftConsoleServer server;
  private final long runId;
  private final List<Member> nodes;
  private final TreeMap<String, DemoHost> running = new TreeMap<>();
  private final TreeMap<String, RaftConsole> consoles = new TreeMap<>();

  DemoHosts(
      Vertx vertx,
      DemoOptions options,
      Demo.Environment environment,
      RaftConsoleServer server,
      long runId) {
    this.vertx = vertx;
    this.options = options;
    this.environment = environment;
    this.server = server;
    this.runId = runId;
    this.nodes = new ArrayList<>(environment.members());
  }

  /** Returns the running nodes by id. */
  Map<String, DemoHost> running() {
    return running;
  }

  int size() {
    return nodes.size();
  }

  /** Starts the nodes that are down, and completes with their ids. */
  Future<List<String>> startAll() {
    List<String> down =
        nodes.stream().map(Member::getNodeId).filter(id -> !running.containsKey(id)).toList();
    return Future.join(down.stream().map(this::start).toList()).map(down);
  }

  /** Starts a new, empty node, and completes with its id. */
  Future<String> add() {
    List<String> free = new ArrayList<>(DemoCluster.ids());
    nodes.forEach(node -> free.remove(node.getNodeId()));
    if (free.isEmpty()) {
      return Future.failedFuture("the demo has its maximum of " + nodes.size() + " nodes");
    }
    String id = free.get(0);
    return vertx
        .executeBlocking(() -> DemoCluster.addresses(List.of(id)))
        .map(nodes::addAll)
        .compose(added -> start(id))
        .map(id);
  }

  private Future<Void> start(String id) {
    RaftOptions defaults =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setElectionTimeoutMs(options.electionTimeoutMs())
            .setHeartbeatIntervalMs(Math.max(10, options.electionTimeoutMs() / 10))
            .setSnapshots(options.snapshots());
    String directory = environment.data().resolve(id).toString();
    DemoHost node =
        new DemoHost(
            vertx,
            new RaftHostOptions()
                .setClusterId("demo")
                .setNodeId(id)
                .setNodes(List.copyOf(nodes))
                .setGroupDefaults(defaults),
            LevelDbStorage.create(new LevelDbOptions().setDirectory(directory)),
            GrpcTransport.create(vertx, options.transport()),
            runId);
    return node.api()
        .start()
        .onSuccess(started -> mount(id, node))
        .recover(cause -> node.kill().transform(done -> Future.failedFuture(cause)));
  }

  private void mount(String id, DemoHost node) {
    Map<String, String> paths = new LinkedHashMap<>();
    DemoCluster.ids().forEach(each -> paths.put(each, "/" + each + "/"));
    running.put(id, node);
    consoles.put(
        id,
        RaftConsole.builder(vertx, node.api())
            .options(new RaftConsoleOptions().setMemberConsoles(paths))
            .enableActions((request, action) -> Future.succeededFuture(ConsoleHost.WHO))
            .build());
    server.show("/" + id + "/", consoles.get(id));
    showRoot();
  }

  private void showRoot() {
    if (consoles.isEmpty()) {
      server.excuse("/", "no node is up");
    } else {
      server.show("/", consoles.firstEntry().getValue());
    }
  }

  /** Kills a running node. */
  Future<Void> kill(String id) {
    consoles.remove(id).close();
    server.excuse("/" + id + "/", id + " is down");
    showRoot();
    return running.remove(id).kill();
  }

  /** Ends all nodes. */
  Future<Void> close() {
    return Future.join(List.copyOf(running.keySet()).stream().map(this::kill).toList()).mapEmpty();
  }
}
