package io.vertxraft.app.scenarios.transactional;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.scenarios.transactional.Store.Put;
import io.vertxraft.app.scenarios.transactional.Store.PutLater;
import io.vertxraft.app.scenarios.transactional.Store.Refuse;
import io.vertxraft.app.scenarios.transactional.Store.Remove;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The limit of a state, in virtual time. */
class StateLimitTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final int LIMIT = 100 * 1024;
  private static final int ROW = 1_000;

  private final SimHosts sim = new SimHosts(1, 3, new RaftHostOptions()).withoutOracles();
  private Model<?> model;
  private int nextKey;

  private void configure(RaftModel<?> definition, long... limits) {
    model = Model.of(definition);
    sim.stateMachines((nodeId, groupId) -> new ModelStateMachine<>(model, Worker.INLINE));
    for (int i = 0; i < limits.length; i++) {
      limit(NODES.get(i), limits[i]);
    }
  }

  private void limit(String nodeId, long bytesMax) {
    sim.host(nodeId).options().getGroupDefaults().setStateBytesMax(bytesMax);
  }

  private Future<Buffer> submit(Function<Buffer, Future<Buffer>> group, Write<?> write) {
    Registered<?> type = model.registered(Registered.Kind.WRITE, write);
    return group.apply(Frame.of(type, write).toBuffer());
  }

  /** Returns whether a write succeeds; false if the state is full. */
  private boolean fits(Future<Buffer> write) {
    sim.require(write::isComplete, 30_000, "the write ends");
    if (write.failed()) {
      assertThat(write.cause())
          .isInstanceOfSatisfying(
              CommandRefusedException.class, it -> assertThat(it.kind()).isEqualTo("STATE_FULL"));
    }
    return write.succeeded();
  }

  /** Adds rows until one is rejected, and returns their number. */
  private int fill(Function<Buffer, Future<Buffer>> group, int rowBytes) {
    int first = nextKey;
    while (fits(submit(group, new Put(nextKey, rowBytes)))) {
      assertThat(++nextKey).isLessThan(3_000);
    }
    return nextKey - first;
  }

  private static List<String> texts(List<RaftAlarm> alarms) {
    return alarms.stream()
        .filter(alarm -> alarm.getCode().equals(RaftAlarm.STATE_LIMIT))
        .map(RaftAlarm::getText)
        .toList();
  }

  @Nested
  class OfAGroup {
    private void start(RaftModel<?> definition, long... limits) {
      configure(definition, limits);
      restart("n1", "n2", "n3");
    }

    private void restart(String... ids) {
      for (String id : ids) {
        if (sim.host(id).isUp()) {
          sim.host(id).kill();
        }
        sim.host(id).startPlain("g", NODES.toArray(String[]::new));
      }
      sim.run(10_000);
    }

    private RaftStatus status(String id) {
      return sim.await(sim.host(id).node("g").status());
    }

    private String leader() {
      return sim.hosts().stream()
          .filter(SimHost::isUp)
          .map(SimHost::nodeId)
          .filter(id -> status(id).getRole() == RaftRole.LEADER)
          .findFirst()
          .orElseThrow();
    }

    private Future<Buffer> send(Buffer command) {
      return sim.host(leader()).node("g").apply(command);
    }

    private boolean accepts(Write<?> write) {
      return fits(submit(this::send, write));
    }

    private long bytes(String id) {
      sim.run(1_000);
      return status(id).getProcess().getStateBytes();
    }

    private long rows() {
      return status(leader()).getContainers().getJsonObject(0).getLong("rows");
    }

    @Test
    void onlyGrowthIsRejectedAndItResumesAfterADeletion() {
      start(Store.MODEL, LIMIT, LIMIT, LIMIT);
      int rows = fill(this::send, ROW);

      assertThat(rows()).isEqualTo(rows);
      assertThat(NODES)
          .allSatisfy(id -> assertThat(bytes(id)).isBetween(LIMIT - 1_100L, 0L + LIMIT));
      assertThat(sim.failureOf(submit(this::send, new Put(-1, ROW))))
          .hasMessageContainingAll("would add 1.1 KiB", "of the 100 KiB that", "delete rows");
      assertThat(accepts(new Put(0, 3 * ROW))).isFalse();
      assertThat(accepts(new Put(0, ROW))).isTrue();
      assertThat(accepts(new Remove(0, 0))).isTrue();
      assertThat(fill(this::send, ROW)).isEqualTo(1);
      assertThat(status(leader()).getAlarms())
          .extracting(RaftAlarm::getCode)
          .containsExactly(RaftAlarm.STATE_LIMIT);
    }

    @Test
    void writesThatAreNotAppliedYetCount() {
      start(Store.MODEL, LIMIT, LIMIT, LIMIT);
      Function<Buffer, Future<Buffer>> leader = sim.host(leader()).node("g")::apply;
      List<Future<Buffer>> writes = new ArrayList<>();
      for (int key = 0; key < 300; key++) {
        writes.add(submit(leader, new Put(key, ROW)));
      }

      assertThat(writes.stream().filter(write -> fits(write)).count()).isBetween(90L, 100L);
      assertThat(bytes("n1")).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void theAlarmComesOnEveryMemberBeforeTheLimitAndEndsBelowIt() {
      start(Store.MODEL, LIMIT, 2 * LIMIT, 2 * LIMIT);
      accepts(new Put(0, 75 * 1024));
      sim.run(2_000);
      assertThat(texts(status("n1").getAlarms())).isEmpty();

      assertThat(accepts(new Put(1, 6 * 1024))).isTrue();
      sim.run(2_000);
      for (String id : NODES) {
        assertThat(texts(status(id).getAlarms()))
            .singleElement()
            .asString()
            .contains("81 KiB of the 100 KiB that n1 allows");
      }

      accepts(new Remove(0, 0));
      sim.run(2_000);
      assertThat(NODES).allMatch(id -> texts(status(id).getAlarms()).isEmpty());
    }

    @Test
    void theSmallestMemberCountsWhileItIsDownAndAfterTheOthersRestart() {
      start(Store.MODEL, 2 * LIMIT, LIMIT, 2 * LIMIT);
      sim.host("n2").kill();
      restart("n1", "n3");

      assertThat(fill(this::send, ROW)).isBetween(90, 100);

      limit("n2", 2 * LIMIT);
      restart("n2");
      assertThat(fill(this::send, ROW)).isBetween(90, 100);
    }

    @Test
    void aGroupAboveItsLimitStartsAndServesLikeOneAtTheLimit() {
      start(Store.MODEL, LIMIT, LIMIT, LIMIT);
      fill(this::send, ROW);
      sim.await(sim.host("n1").node("g").snapshot());
      long before = bytes("n1");

      start(Store.MODEL, LIMIT / 4, LIMIT / 4, LIMIT / 4);

      assertThat(NODES).allMatch(id -> bytes(id) == before);
      assertThat(accepts(new Put(-1, 0))).isFalse();
      assertThat(accepts(new Put(0, ROW))).isTrue();
      assertThat(accepts(new Put(0, ROW - 1))).isTrue();
      assertThat(accepts(new Remove(1, 0))).isTrue();
    }

    @Test
    void indexesCount() {
      start(Store.INDEXED, LIMIT, LIMIT, LIMIT);
      // Without its index, a row takes fewer than 100 bytes.
      assertThat(fill(this::send, 0)).isBetween(LIMIT / 200, LIMIT / 150);
    }

    @Test
    void eventsCountUpToTheirRetentionAndNeverPreventADeletion() {
      start(Store.MODEL, LIMIT, LIMIT, LIMIT);
      fill(this::send, ROW);
      assertThat(accepts(new Remove(-1, 2 * ROW))).isFalse();

      for (int key = 0; key < 4; key++) {
        assertThat(accepts(new Remove(key, 2 * ROW))).isTrue();
      }
      assertThat(bytes(leader())).isGreaterThan(LIMIT);
      assertThat(accepts(new Remove(-1, 2 * ROW))).isTrue();
    }

    @Test
    void timersCountAndOneThatDoesNotFitRunsLater() {
      start(Store.MODEL, LIMIT, LIMIT, LIMIT);
      accepts(new PutLater(-1, 3 * ROW));
      int rows = fill(this::send, ROW) + fill(this::send, 0);
      assertThat(accepts(new PutLater(-2, 0))).isFalse();

      sim.run(20_000);
      assertThat(rows()).isEqualTo(rows);
      assertThat(status(leader()).getAlarms())
          .noneMatch(alarm -> alarm.getCode().equals(RaftAlarm.HANDLER_FAILED));

      for (int key = 0; key < 3; key++) {
        accepts(new Remove(key, 0));
      }
      sim.run(60_000);
      assertThat(rows()).isEqualTo(rows - 3 + 1);
    }

    @Test
    void aManagedModelGetsOnlyTheAlarm() {
      start(Store.MANAGED, LIMIT, LIMIT, LIMIT);
      assertThat(accepts(new Put(0, 2 * LIMIT))).isTrue();
      sim.run(2_000);
      assertThat(NODES).allMatch(id -> texts(status(id).getAlarms()).size() == 1);
    }

    @Test
    void aStateInItsOwnFormatCountsWithTheSizeOfItsSnapshot() {
      start(
          RaftModel.of(StringBuilder::new)
              .writeVoid("put", Put.class, (s, w, ctx) -> s.append("x".repeat(w.bytes())))
              .snapshots(
                  (s, out) -> out.write("text", Buffer.buffer(s.toString())),
                  in -> in.read("text").map(text -> new StringBuilder(text.toString()))),
          LIMIT,
          LIMIT,
          LIMIT);
      accepts(new Put(0, LIMIT));
      sim.run(1_000);
      sim.await(sim.host("n1").node("g").snapshot());
      sim.run(2_000);
      assertThat(texts(status("n1").getAlarms())).hasSize(1);
    }
  }

  @Nested
  @Tag("integration")
  class AsCallersSeeIt {
    @RegisterExtension
    final TestCluster cluster =
        TestCluster.of(3, Store.MODEL)
            .configure(options -> options.getRaft().setStateBytesMax(LIMIT));

    private void assertFull(Throwable failure) {
      assertThat(failure)
          .isInstanceOfSatisfying(
              Rejected.class, it -> assertThat(it.reason()).isEqualTo(Rejected.Reason.STATE_FULL));
    }

    @Test
    void itIsARejectionOfOnlyThatWrite() {
      for (AppClient caller : List.of(cluster.leader(), cluster.follower(), cluster.client())) {
        assertFull(catchThrowable(() -> caller.apply(new Put(0, LIMIT)).await()));
        List<AsyncResult<Void>> each =
            caller.applyEach(List.of(new Put(0, LIMIT), new Put(1, ROW))).await();
        assertFull(each.get(0).cause());
        assertThat(each.get(1).succeeded()).isTrue();
      }
    }

    @Test
    void aRefusalOfTheApplicationWithTheSameKindStaysARefusal() {
      assertThatThrownBy(() -> cluster.client().apply(new Refuse("STATE_FULL")).await())
          .isInstanceOf(CommandRefusedException.class);
    }
  }

  @Nested
  @Tag("integration")
  class OnRealVolumes {
    private static final int HEAP = 4 << 20;
    private static final int ROWS = 300;
    private static final int ROW_BYTES = 40_000;

    private final Vertx vertx = Vertx.vertx();
    private final String members =
        NODES.stream().map(id -> id + "=127.0.0.1:" + FreePorts.next()).collect(joining(","));
    @TempDir private Path directory;

    @AfterEach
    void close() {
      vertx.close().await();
    }

    private Future<RaftApp<Store.State>> deploy(String id) {
      JsonObject options =
          JsonObject.of("nodeId", id, "members", members, "bootstrap", "auto")
              .put("data", directory.resolve(id).toString())
              .put("stateBytesMax", HEAP);
      RaftApp<Store.State> app = new RaftApp<>(Store.MODEL, new RaftAppOptions(options));
      return vertx.deployVerticle(app).map(app);
    }

    @Test
    void rowsBeyondTheLimitOfTheHeapMoveToFiles() {
      RaftApp<Store.State> app =
          Future.all(NODES.stream().map(this::deploy).toList()).await().resultAt(0);
      app.whenReady().await();
      for (int key = 0; key < ROWS; key++) {
        app.apply(new Put(key, ROW_BYTES)).await();
      }

      RaftStatus status = app.node().status().await();
      assertThat(status.getProcess().getStateBytes()).isGreaterThan(2L * HEAP);
      assertThat(status.getProcess().getStateHeapBytesMax()).isEqualTo(HEAP);
      assertThat(texts(status.getAlarms())).isEmpty();
    }
  }

  @Nested
  class OfHosts {
    private void start(long... limits) {
      configure(Store.MODEL, limits);
      sim.startAll();
      sim.create("a", "n1", "n2", "n3");
      sim.create("b", "n1", "n2", "n3");
    }

    private Function<Buffer, Future<Buffer>> group(String id) {
      return sim.api("n1").group(id)::apply;
    }

    private void leadOn(String nodeId) {
      for (String id : List.of("a", "b")) {
        if (!sim.leader(id).nodeId().equals(nodeId)) {
          sim.await(sim.leader(id).host().node(id).transferLeadership(nodeId));
        }
      }
    }

    private long bytes(String nodeId) {
      sim.run(1_000);
      return sim.await(sim.api(nodeId).status()).process().getStateBytes();
    }

    @Test
    void theGroupsShareTheLimitAndOneAlarm() {
      start(LIMIT, LIMIT, LIMIT);
      assertThat(fits(submit(group("a"), new Put(0, LIMIT / 2)))).isTrue();
      sim.run(1_000);

      assertThat(fill(group("b"), ROW)).isBetween(40, 50);
      assertThat(bytes("n2")).isBetween(LIMIT - 3_000L, 0L + LIMIT);
      assertThat(texts(sim.await(sim.api("n2").status()).alarms())).hasSize(1);
      assertThat(texts(sim.await(sim.host("n2").node("b").status()).getAlarms())).isEmpty();

      sim.require(() -> sim.isQuiescent("b"), 10_000, "b becomes quiescent");
      fits(submit(group("a"), new Remove(0, 0)));
      sim.run(1_000);
      assertThat(fill(group("b"), ROW)).isBetween(40, 50);
    }

    @Test
    void aQuiescentLargeGroupMakesRoomForBusySmallOnes() {
      int heap = 2_000_000;
      sim.hosts().forEach(host -> host.volumeBytes(2L << 30));
      start(heap, heap, heap);
      fits(submit(group("a"), new Put(0, 400_000)));
      fits(submit(group("a"), new Put(1, 400_000)));
      fits(submit(group("a"), new Put(2, 400_000)));
      sim.require(() -> sim.isQuiescent("a"), 10_000, "a becomes quiescent");

      for (int key = 0; key < 10; key++) {
        assertThat(fits(submit(group("b"), new Put(key, 100_000)))).isTrue();
        sim.run(300);
      }
      assertThat(bytes("n2")).isGreaterThan(heap);
    }

    @Test
    void aDestroyedGroupFreesItsBytes() {
      start(LIMIT, LIMIT, LIMIT);
      fill(group("a"), ROW);
      sim.await(sim.destroy("n1", "a"));

      assertThat(NODES).allMatch(id -> bytes(id) == 0);
      assertThat(fill(group("b"), ROW)).isBetween(90, 100);
    }

    @Test
    void theSmallestHostLimitsItsGroupsAlsoWhileItIsDown() {
      start(3 * LIMIT, 3 * LIMIT, LIMIT);
      sim.create("c", "n1", "n2");
      leadOn("n1");
      fits(submit(group("a"), new Put(0, LIMIT / 2)));
      sim.run(1_000);
      sim.host("n3").kill();
      sim.run(3_000);

      assertThat(fill(group("b"), ROW)).isBetween(40, 50);
      assertThat(sim.failureOf(submit(group("a"), new Put(1, ROW))))
          .hasMessageContaining("that n3 allows");
      assertThat(fits(submit(group("c"), new Put(0, LIMIT)))).isTrue();
    }
  }
}
