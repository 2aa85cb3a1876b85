package io.vertxraft.grpc;

import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.metrics.MetricsOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.spi.metrics.VertxMetrics;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostClient;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.peer.impl.Certificates;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients of hosts over real connections. */
@Tag("integration")
class HostClientGrpcTest {
  private static final int GROUPS = 12;
  private static final Buffer ONE = Buffer.buffer("1");
  private static final SessionOptions PATIENT = new SessionOptions().setApplyTimeoutMs(60_000);

  /** Counts its commands. A large query is echoed. */
  private static final class Counter implements StateMachine {
    private long count;

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      List<Buffer> replies = new ArrayList<>();
      for (int i = 0; i < batch.size(); i++) {
        count++;
        replies.add(reply());
      }
      return Future.succeededFuture(replies);
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(query.length() > 1 ? query : reply());
    }

    private Buffer reply() {
      return Buffer.buffer().appendLong(count);
    }
  }

  private record Node(Member member, RaftHost host, GrpcTransport transport) {}

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Map<String, Node> nodes = new TreeMap<>();

  /** The port of each connection that the clients have opened. */
  private final List<Integer> connections = new CopyOnWriteArrayList<>();

  private final Vertx clients =
      Vertx.builder()
          .with(new VertxOptions().setMetricsOptions(new MetricsOptions().setEnabled(true)))
          .withMetrics(options -> connectionCounter(VertxMetrics.class))
          .build();

  /** Implements metrics by reflection, because their types differ between the Vert.x versions. */
  private <T> T connectionCounter(Class<T> type) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Class<?> result = method.getReturnType();
          if (isConnected(method)) {
            connections.add(((SocketAddress) arguments[0]).port());
            return arguments[0];
          }
          if (Arrays.stream(result.getMethods()).anyMatch(HostClientGrpcTest::isConnected)) {
            return connectionCounter(result);
          }
          return method.isDefault()
              ? InvocationHandler.invokeDefault(proxy, method, arguments)
              : method.invoke(this, arguments);
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static boolean isConnected(Method method) {
    return method.getName().equals("connected") && method.getParameterCount() == 2;
  }

  @AfterEach
  void stop() {
    get(clients.close());
    get(vertx.close());
  }

  private static Member member(String nodeId) {
    return new Member(nodeId, TestNode.HOST, FreePorts.next());
  }

  private void start(String nodeId, List<Member> members, GrpcTransportOptions options) {
    GrpcTransport transport =
        GrpcTransport.create(vertx, options.setServeClients(true).setConnectTimeoutMs(20_000));
    RaftHostOptions hostOptions =
        new RaftHostOptions()
            .setClusterId("c")
            .setNodeId(nodeId)
            .setNodes(members)
            .setBalanceLeaders(false)
            .setGroupDefaults(
                new RaftOptions().setBootstrap(Bootstrap.AUTO).setApplyTimeoutMs(60_000));
    RaftHost host =
        RaftHost.create(vertx, hostOptions, new InMemoryStorage(), transport, id -> new Counter());
    Member self =
        members.stream().filter(m -> m.getNodeId().equals(nodeId)).findFirst().orElseThrow();
    nodes.put(nodeId, new Node(self, host, transport));
    get(host.start());
  }

  private void start(String... nodeIds) {
    List<Member> members = Arrays.stream(nodeIds).map(HostClientGrpcTest::member).toList();
    for (String nodeId : nodeIds) {
      start(nodeId, members, new GrpcTransportOptions());
    }
  }

  private RaftHost host(String nodeId) {
    return nodes.get(nodeId).host();
  }

  /** Repeats an idempotent operation, which is refused while a node is not yet known to be up. */
  private void eventually(Supplier<Future<?>> operation) {
    Await.value("a successful operation", () -> failureOf(operation.get()), Objects::isNull);
  }

  private static Throwable failureOf(Future<?> call) {
    return get(call.transform(done -> Future.succeededFuture(done.cause())));
  }

  private void create(String groupId, String... founders) {
    eventually(() -> host("n1").createGroup(groupId, new GroupOptions().setReplicas(founders)));
  }

  private GrpcClientChannelOptions seed(String nodeId) {
    return new GrpcClientChannelOptions()
        .setClusterId("c")
        .setConnectTimeoutMs(20_000)
        .setPeerIdleTimeoutMs(60_000)
        .addMember(nodes.get(nodeId).member());
  }

  private RaftHostClient client(GrpcClientChannelOptions options) {
    return RaftHostClient.create(clients, PATIENT, GrpcClientChannel.create(clients, options));
  }

  private int port(String nodeId) {
    return nodes.get(nodeId).member().getPort();
  }

  private static long count(RaftCommands group) {
    return get(group.read(Consistency.LINEARIZABLE, ONE)).getLong(0);
  }

  @Test
  void allGroupsShareOneConnectionPerNodeIncludingANewOne() {
    start("n1", "n2", "n3");
    RaftHostClient client = client(seed("n1"));
    for (int i = 0; i < GROUPS; i++) {
      create("g" + i, "n" + (1 + i % 3));
    }
    Supplier<Future<?>> round =
        () -> {
          List<Future<Buffer>> calls = new ArrayList<>();
          for (int i = 0; i < GROUPS; i++) {
            calls.add(client.group("g" + i).apply(ONE));
          }
          return Future.all(calls);
        };
    int rounds = 0;
    for (; connections.size() < 3 && rounds < 1_500; rounds++) {
      get(round.get().compose(done -> vertx.timer(20)));
    }

    start("n4", List.of(nodes.get("n1").member(), member("n4")), new GrpcTransportOptions());
    eventually(() -> host("n1").moveReplica("g0", "n1", "n4"));
    for (; connections.size() < 4 && rounds < 3_000; rounds++) {
      get(round.get().compose(done -> vertx.timer(20)));
    }
    get(round.get());

    assertThat(connections)
        .containsExactlyInAnyOrder(port("n1"), port("n2"), port("n3"), port("n4"));
    assertThat(count(client.group("g0"))).isEqualTo(rounds + 1);
  }

  @Test
  @Tag("long")
  void writesAreAppliedOnceWhileReplicasMoveAndTheSeedDies() {
    start("n1", "n2", "n3", "n4");
    RaftHostClient client = client(seed("n2").addMember(nodes.get("n3").member()));
    AtomicBoolean running = new AtomicBoolean(true);
    Map<String, List<Long>> replies = new TreeMap<>();
    List<Future<Void>> writers = new ArrayList<>();
    for (String groupId : List.of("a", "b", "c")) {
      create(groupId, "n1", "n2", "n3");
      replies.put(groupId, new CopyOnWriteArrayList<>());
      for (RaftCommands group :
          List.of(client.group(groupId), host("n4").client(PATIENT).group(groupId))) {
        Promise<Void> stopped = Promise.promise();
        write(group, replies.get(groupId), running, stopped);
        writers.add(stopped.future());
      }
    }

    for (String groupId : replies.keySet()) {
      eventually(() -> host("n3").moveReplica(groupId, "n1", "n4"));
    }
    eventually(
        () -> {
          RaftNode leader = leader("a");
          return leader.nodeId().equals("n2")
              ? Future.succeededFuture()
              : leader.transferLeadership("n2");
        });
    get(nodes.get("n2").transport().close());
    for (List<Long> counts : replies.values()) {
      int before = counts.size();
      Await.until(() -> counts.size() > before + 10 || writers.stream().anyMatch(Future::failed));
    }
    running.set(false);
    get(Future.all(writers));

    replies.forEach(
        (groupId, counts) -> {
          assertThat(counts).doesNotHaveDuplicates();
          assertThat(count(client.group(groupId))).isEqualTo(counts.size());
        });
  }

  private RaftNode leader(String groupId) {
    String leaderId = get(host("n3").replica(groupId).status()).getLeaderId();
    RaftNode leader = leaderId == null ? null : host(leaderId).replica(groupId);
    return leader == null ? host("n3").replica(groupId) : leader;
  }

  private void write(
      RaftCommands group, List<Long> replies, AtomicBoolean running, Promise<Void> stopped) {
    if (!running.get()) {
      stopped.complete();
      return;
    }
    group
        .apply(ONE)
        .onFailure(stopped::fail)
        .onSuccess(
            reply -> {
              replies.add(reply.getLong(0));
              vertx.setTimer(5, id -> write(group, replies, running, stopped));
            });
  }

  @Test
  void aHostWithoutAReplicaServesLargeCallsPlainClientsAndMissingGroups() {
    start("n1", "n2");
    create("g", "n1");
    create("gone", "n1");
    eventually(() -> host("n1").destroyGroup("gone"));
    Buffer largest = Buffer.buffer(new byte[RaftOptions.DEFAULT_COMMAND_BYTES_MAX]);
    RaftHostClient client = client(seed("n2").setDiscoverMembers(false));
    RaftClient plain =
        RaftClient.create(
            clients, PATIENT, GrpcClientChannel.create(clients, seed("n2").setGroupId("g")));

    assertThat(get(host("n2").group("g").apply(largest)).getLong(0)).isEqualTo(1);
    assertThat(get(client.group("g").apply(largest)).getLong(0)).isEqualTo(2);
    assertThat(get(client.group("g").read(Consistency.LINEARIZABLE, largest)).length())
        .isEqualTo(largest.length());
    assertThat(get(plain.apply(ONE)).getLong(0)).isEqualTo(3);
    assertThat(failureOf(client.group("g").apply(largest.copy().appendByte((byte) 0))))
        .hasFieldOrPropertyWithValue("reason", Rejected.Reason.TOO_LARGE);
    assertThat(failureOf(client.group("other").apply(ONE)))
        .hasFieldOrPropertyWithValue("reason", Rejected.Reason.GROUP_NOT_FOUND);
    assertThat(failureOf(client.group("gone").read(Consistency.LINEARIZABLE, ONE)))
        .hasFieldOrPropertyWithValue("reason", Rejected.Reason.GROUP_DESTROYED);
    answerOnTheCallersContext(client);
  }

  private void answerOnTheCallersContext(RaftHostClient client) {
    Context caller = Contexts.newEventLoop(vertx);
    List<Supplier<Future<?>>> calls = new ArrayList<>();
    for (String groupId : List.of("g", "other")) {
      for (RaftCommands group :
          List.of(host("n1").group(groupId), host("n2").group(groupId), client.group(groupId))) {
        calls.add(() -> group.apply(ONE));
        calls.add(() -> group.applyAll(List.of(ONE, ONE)));
        calls.add(() -> group.read(Consistency.LOCAL, ONE));
        calls.add(group::whenReady);
      }
      for (String nodeId : nodes.keySet()) {
        calls.add(() -> host(nodeId).serve(groupId, ClientRequest.read("local", 0, ONE)));
      }
    }
    List<Future<Context>> contexts = new ArrayList<>();
    for (Supplier<Future<?>> call : calls) {
      Promise<Context> context = Promise.promise();
      caller.runOnContext(
          v -> call.get().onComplete(done -> context.complete(Vertx.currentContext())));
      contexts.add(context.future());
    }
    assertThat(contexts).allSatisfy(context -> assertThat(get(context)).isSameAs(caller));
  }

  @Test
  void discoveredNodesAreAuthenticatedByTheirCertificates() {
    List<Member> members = List.of(member("n1"), member("n2"));
    Map.of("n1", "n1", "n2", "uri")
        .forEach(
            (nodeId, key) ->
                start(
                    nodeId,
                    members,
                    new GrpcTransportOptions()
                        .setKeyCertOptions(Certificates.key(key))
                        .setTrustOptions(Certificates.trust("n1", "uri", "app"))));
    create("g", "n2");
    RaftClient group =
        client(
                seed("n1")
                    .setKeyCertOptions(Certificates.key("app"))
                    .setTrustOptions(Certificates.trust("n1", "uri")))
            .group("g");

    assertThat(get(group.apply(ONE)).getLong(0)).isOne();
    eventually(
        () ->
            group
                .read(Consistency.LOCAL, ONE)
                .expecting(reply -> nodes.get("n2").transport().stats().clientCalls() > 0));
  }
}
