package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.metrics.RaftMetrics;
import io.vertxraft.metrics.RaftMetricsOptions;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.tools.harness.Await;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** One group on three real nodes with consoles, which are either plain members or hosts. */
final class ThreeNodes implements AutoCloseable {
  private static final String GROUP = "orders";
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final List<Member> MEMBERS =
      IDS.stream().map(id -> new Member(id, "127.0.0.1", 7_000 + IDS.indexOf(id))).toList();
  private static final RaftMetricsOptions SAMPLING =
      new RaftMetricsOptions().setSampleIntervalMs(100);

  private final LocalNetwork network = new LocalNetwork();
  private final Map<String, FillableStorage> disks = new HashMap<>();
  private final Map<String, Node> nodes = new HashMap<>();
  private final Router router;
  private final int port;
  private volatile List<String> failing = List.of();

  private record Node(
      Supplier<RaftNode> member,
      BiConsumer<String, String> advertise,
      Function<MeterRegistry, Future<?>> bindMetrics,
      Supplier<Future<Void>> close) {}

  private ThreeNodes(Vertx vertx) {
    router = Router.router(vertx);
    port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
    IDS.forEach(id -> disks.put(id, new FillableStorage()));
  }

  static ThreeNodes plain(Vertx vertx) {
    ThreeNodes all = new ThreeNodes(vertx);
    for (String id : IDS) {
      RaftVerticle verticle =
          new RaftVerticle(
              new RaftOptions()
                  .setBootstrap(Bootstrap.AUTO)
                  .setGroupId(GROUP)
                  .setNodeId(id)
                  .setMembers(MEMBERS),
              all.stateMachine(id),
              all.disks.get(id),
              all.network.transport());
      vertx.deployVerticle(verticle).await();
      RaftNode node = verticle.node();
      all.add(
          id,
          RaftConsole.builder(vertx, node),
          new Node(
              () -> node,
              node::advertise,
              meters -> RaftMetrics.bind(vertx, node, meters, SAMPLING),
              node::close));
    }
    return all;
  }

  static ThreeNodes hosted(Vertx vertx) {
    ThreeNodes all = new ThreeNodes(vertx);
    List<RaftHost> hosts = IDS.stream().map(id -> all.host(vertx, id)).toList();
    Future.all(hosts.stream().map(RaftHost::start).toList()).await();
    for (RaftHost host : hosts) {
      Await.until(
          "all nodes up", () -> host.status().await().nodes().stream().allMatch(NodeInfo::up));
    }
    retry(() -> hosts.get(0).createGroup(GROUP, new GroupOptions().setReplicas(IDS)));
    Await.until("all replicas", () -> hosts.stream().allMatch(h -> h.replica(GROUP) != null));
    return all;
  }

  private RaftHost host(Vertx vertx, String id) {
    RaftHost host =
        RaftHost.create(
            vertx,
            new RaftHostOptions()
                .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
                .setNodeId(id)
                .setNodes(MEMBERS)
                .setBalanceLeaders(false),
            disks.get(id),
            network.transport(),
            groupId -> stateMachine(id));
    add(
        id,
        RaftConsole.builder(vertx, host),
        new Node(
            () -> host.replica(GROUP),
            host::advertise,
            meters -> RaftMetrics.bind(vertx, host, meters, SAMPLING),
            host::close));
    return host;
  }

  private void add(String id, RaftConsoleBuilder console, Node node) {
    console.options(new RaftConsoleOptions().setSampleIntervalMs(100).setSilentAfterMs(1_000));
    router.route("/" + id + "/*").subRouter(console.build().router());
    nodes.put(id, node);
  }

  private StateMachine stateMachine(String id) {
    return StateMachine.of(
        command -> {
          if (failing.contains(id)) {
            throw new IllegalStateException("the test has failed this state machine");
          }
          return command.payload();
        });
  }

  private static void retry(Supplier<Future<?>> call) {
    Await.untilAsserted(
        "a call to succeed",
        () ->
            assertThat(call.get().map("done").otherwise(String::valueOf).await())
                .isEqualTo("done"));
  }

  String url(String id) {
    return "http://127.0.0.1:" + port + "/" + id + "/";
  }

  MeterRegistry metricsOf(String id) {
    MeterRegistry meters = new SimpleMeterRegistry();
    nodes.get(id).bindMetrics().apply(meters).await();
    return meters;
  }

  /** Waits until all members are ready, and returns their ids, the leader's first. */
  List<String> leaderFirst() {
    nodes.values().forEach(node -> retry(node.member().get()::whenReady));
    String leader = leader().nodeId();
    return IDS.stream().sorted(Comparator.comparing(id -> !id.equals(leader))).toList();
  }

  private RaftNode leader() {
    return Await.value(
        "a leader",
        () ->
            nodes.values().stream()
                .map(node -> node.member().get())
                .filter(member -> member != null && member.status().await().isLeaderReady())
                .findFirst()
                .orElse(null));
  }

  void onLeader(Function<RaftNode, Future<?>> call) {
    retry(() -> call.apply(leader()));
  }

  void write() {
    onLeader(leader -> leader.apply(Buffer.buffer("command")));
  }

  Future<Void> stop(String id) {
    return nodes.remove(id).close().get();
  }

  /** Does what a server does at the start of its shutdown, and stays in that phase. */
  void announceShutdown(String id) {
    nodes.get(id).advertise().accept(OwnAttributes.STOPPING, "true");
  }

  void fillDisk(String id) {
    disks.get(id).fill();
  }

  void failStateMachines(List<String> ids) {
    failing = ids;
    write();
  }

  @Override
  public void close() {
    Future.join(List.copyOf(nodes.keySet()).stream().map(this::stop).toList())
        .otherwiseEmpty()
        .await();
  }
}
