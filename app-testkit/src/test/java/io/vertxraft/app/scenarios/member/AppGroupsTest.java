package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostClient;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Event;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.impl.format.JsonState;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.rx.RxAppClient;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Shop.Add;
import io.vertxraft.app.scenarios.Shop.Hold;
import io.vertxraft.app.scenarios.Shop.Total;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A model as the state machine of many groups. */
@Tag("integration")
class AppGroupsTest {
  private final Vertx vertx = PausingClock.install(Vertx.vertx());

  @AfterEach
  void close() throws Exception {
    vertx.close().await();
  }

  private RaftHost start(int port, Transport transport) throws Exception {
    return start(port, transport, Shop.MODEL);
  }

  private RaftHost start(int port, Transport transport, RaftModel<?> model) throws Exception {
    RaftHostOptions options =
        new RaftHostOptions()
            .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
            .setNodeId("n1")
            .addNode(new Member("n1", "127.0.0.1", port));
    RaftHost host =
        RaftHost.create(
            vertx, options, new MemoryStorage(), transport, AppGroups.stateMachines(vertx, model));
    host.start().await();
    return host;
  }

  private static void create(RaftHost host, String groupId) throws Exception {
    host.createGroup(groupId, new GroupOptions().setReplicas("n1")).await();
  }

  @Test
  void groupsHaveTheirOwnStatesAndShareTheSnapshotThreads() throws Exception {
    RaftHost host = start(1, new LocalNetwork().transport());
    AppGroups shops = AppGroups.of(vertx, Shop.MODEL, host);
    long threadsBefore = snapshotThreads();
    List<Future<?>> snapshots = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      create(host, "g" + i);
      shops.group("g" + i).apply(new Add("k", i)).await();
      snapshots.add(host.replica("g" + i).snapshot());
    }
    Future.all(snapshots).await();
    assertThat(snapshotThreads() - threadsBefore).isLessThanOrEqualTo(8);

    host.stopReplica("g7").await();
    host.startReplica("g7").await();
    assertThat(shops.group("g7").read(new Total("k")).await()).isEqualTo(7);
    assertThat(RxAppClient.of(shops.group("g3")).rxApply(new Add("k", 1)).blockingGet())
        .isEqualTo(4);
  }

  @Test
  void theEncodingOfAWriteStopsAtTheLimitOfItsGroup() throws Exception {
    RaftHost host = start(1, new LocalNetwork().transport());
    AppGroups shops = AppGroups.of(vertx, Shop.MODEL, host);
    create(host, "default");
    GroupOptions small =
        new GroupOptions().setReplicas("n1").setOverrides(JsonObject.of("commandBytesMax", 8_192));
    host.createGroup("small", small).await();
    shops.group("small").apply(new Add("k", 1)).await();
    Add large = new Add("k".repeat(10_000), 1);

    assertThat(shops.group("default").apply(large).await()).isEqualTo(1);
    assertThatThrownBy(() -> shops.group("small").apply(large).await())
        .hasMessageContaining("exceeds 8192 bytes");
  }

  @Test
  void aReplicaWithAJsonStateFailsWithTheStepsAndTheOthersContinue() throws Exception {
    RaftModel<Shop> savingJson =
        Shop.MODEL.snapshots(
            (shop, writer) -> writer.write(JsonState.FILE, Buffer.buffer("{}")),
            reader -> Future.succeededFuture(new Shop()));
    RaftHost host = start(1, new LocalNetwork().transport(), savingJson);
    AppGroups shops = AppGroups.of(vertx, Shop.MODEL, host);
    create(host, "json");
    create(host, "other");
    shops.group("json").apply(new Add("k", 1)).await();
    host.replica("json").snapshot().await();

    // The second start shows that the first has kept the snapshot.
    for (int start = 0; start < 2; start++) {
      host.stopReplica("json").await();
      host.startReplica("json").await();
      assertThat(
              Await.value("the failure", () -> host.replica("json").status().await().getFailure()))
          .contains(JsonState.STEPS);
    }

    assertThat(shops.group("other").apply(new Add("k", 2)).await()).isEqualTo(2);
  }

  private static long snapshotThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("vertx-raft-snapshots"))
        .count();
  }

  @Test
  void aRemoteCallerHasEventsAndSessions() throws Exception {
    int port = FreePorts.next();
    create(
        start(port, GrpcTransport.create(vertx, new GrpcTransportOptions().setServeClients(true))),
        "g");
    AppGroups shops = AppGroups.connect(vertx, Shop.MODEL, "n1=127.0.0.1:" + port);
    Promise<Event<Shop.Released>> released = Promise.promise();
    shops
        .group("g")
        .events(Shop.Released.class)
        .exceptionHandler(released::tryFail)
        .handler(released::tryComplete);

    RemoteApp session = shops.session("g", new SessionOptions()).await();
    session.apply(new Hold("A1", 3_600_000)).await();
    AppClient shop = shops.group("g");
    assertThat(shop.read(new Shop.Seats()).await()).containsOnlyKeys("A1");
    session.close().await();

    assertThat(released.future().await().value()).isEqualTo(new Shop.Released("A1"));
    assertThat(shop.apply(new Add("k", 2)).await()).isEqualTo(2);
    assertThatThrownBy(() -> shops.group("other").apply(new Add("k", 1)).await())
        .hasFieldOrPropertyWithValue("reason", Rejected.Reason.GROUP_NOT_FOUND);

    Future<Future<Long>> last =
        vertx
            .timer(1)
            .compose(
                onEventLoop -> {
                  shop.events();
                  Future<Long> waiting = shop.apply(new Add("k", 1));
                  return shops.close().map(waiting);
                });
    assertThat(last.await().await()).isEqualTo(3);
  }

  @Test
  void anIdleCallerKeepsWhatItsSessionHoldsUntilItCloses() {
    SimHosts hosts =
        new SimHosts(1, 3, new RaftHostOptions())
            .stateMachines(
                (nodeId, groupId) -> new ModelStateMachine<>(Model.of(Shop.MODEL), Worker.INLINE))
            .startAll();
    hosts.create("g", "n1", "n2", "n3");
    RaftHostClient client = hosts.api("n1").client(new SessionOptions());
    AppGroups shops = AppGroups.of(vertx, Shop.MODEL, client);
    AppClient observer = AppGroups.of(vertx, Shop.MODEL, hosts.api("n2")).group("g");
    hosts.await(shops.group("g").apply(new Hold("A1", 3_600_000)));

    hosts.run(180_000);
    assertThat(hosts.await(observer.read(new Shop.Seats()))).containsOnlyKeys("A1");

    hosts.await(client.close());
    hosts.run(1_000);
    assertThat(hosts.await(observer.read(new Shop.Seats()))).isEmpty();
  }

  @Test
  void aTimerFiresOnTimeInAQuiescentGroup() {
    Map<String, ModelStateMachine<Shop>> machines = new TreeMap<>();
    SimHosts hosts =
        new SimHosts(1, 3, new RaftHostOptions())
            .stateMachines(
                (nodeId, groupId) -> {
                  machines.put(
                      nodeId, new ModelStateMachine<>(Model.of(Shop.MODEL), Worker.INLINE));
                  return machines.get(nodeId);
                })
            .startAll();
    hosts.create("g", "n1", "n2", "n3");
    Model<Shop> model = Model.of(Shop.MODEL);
    Hold hold = new Hold("A1", 100_000);
    Buffer command = Frame.of(model.registered(Registered.Kind.WRITE, hold), hold).toBuffer();
    hosts.await(hosts.api("n1").group("g").apply(command));

    long heldAtMs = hosts.nowMs();
    hosts.require(() -> hosts.isQuiescent("g"), 10_000, "g becomes quiescent");
    hosts.run(heldAtMs + 99_000 - hosts.nowMs());
    assertThat(machines.values()).allMatch(machine -> machine.state().seats.containsKey("A1"));

    hosts.run(2_000);
    assertThat(machines.values()).allMatch(machine -> machine.state().seats.isEmpty());
  }
}
