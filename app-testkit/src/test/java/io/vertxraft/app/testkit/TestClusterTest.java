package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.ReplicaResult;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.Received;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Shop.Add;
import io.vertxraft.app.scenarios.Shop.Crash;
import io.vertxraft.app.scenarios.Shop.Held;
import io.vertxraft.app.scenarios.Shop.Hold;
import io.vertxraft.app.scenarios.Shop.Released;
import io.vertxraft.app.scenarios.Shop.SeatEvent;
import io.vertxraft.app.scenarios.Shop.Seats;
import io.vertxraft.app.scenarios.Shop.Total;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The calls of an application in a group that loses and gains members. */
class TestClusterTest {
  private static final long HOUR_MS = 3_600_000;

  @RegisterExtension final TestCluster cluster = TestCluster.of(3, Shop.MODEL);

  @Test
  void writesInFlightDuringAFailoverAreAppliedOnce() {
    List<AppClient> callers = List.of(cluster.client(), cluster.follower());
    List<Future<Long>> totals = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      totals.add(callers.get(i % 2).apply(new Add("a", 1)));
    }
    totals.get(1).await();

    String killed = cluster.killLeader();
    totals.add(callers.get(0).apply(new Add("a", 1)));

    assertThat(Future.all(totals).await().<Long>list())
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 401).boxed().toList());
    assertThat(cluster.leader().node().nodeId()).isNotEqualTo(killed);
    assertThat(cluster.restart(killed).read(new Total("a")).await()).isEqualTo(401);
  }

  @Test
  void aPausedLeaderKeepsItsTerm() {
    RaftApp<?> leader = cluster.leader();
    long term = leader.node().status().await().getTerm();
    // A handler that is added before the result arrives runs on the member's event loop.
    Context eventLoop =
        Await.value(
            "the leader's context",
            () -> leader.node().status().map(any -> Vertx.currentContext()).await());
    CompletableFuture<Void> over = new CompletableFuture<>();

    eventLoop.runOnContext(now -> over.completeOnTimeout(null, 1, TimeUnit.SECONDS).join());
    Await.result(over);

    assertThat(cluster.client().apply(new Add("a", 1)).await()).isEqualTo(1);
    assertThat(cluster.leader()).isSameAs(leader);
    assertThat(leader.node().status().await().getTerm()).isEqualTo(term);
  }

  @Test
  void aPartitionedLeaderCannotWriteAndCatchesUpAfterHealing() {
    RaftApp<?> old = cluster.leader();
    old.apply(new Add("a", 1)).await();
    cluster.partition(old.node().nodeId());

    Future<Long> lost = old.apply(new Add("lost", 1), new ApplyOptions().setTimeoutMs(200));
    assertThatThrownBy(lost::await).isInstanceOf(RaftException.class);
    assertThat(cluster.client().apply(new Add("a", 2)).await()).isEqualTo(3);
    assertThat(cluster.leader()).isNotSameAs(old);

    cluster.heal();
    assertThat(old.read(new Total("a")).await()).isEqualTo(3);
  }

  @Test
  void theFirstWriteKeepsItsOwnDeadlineAlthoughItsSessionCannotOpen() {
    RaftApp<?> alone = cluster.follower();
    cluster.partition(alone.node().nodeId());

    Future<Long> write = alone.apply(new Add("a", 1), new ApplyOptions().setTimeoutMs(100));

    assertThatThrownBy(() -> write.await(15, TimeUnit.SECONDS))
        .isInstanceOf(RaftException.Rejected.class);
  }

  @Test
  void aRefusalFailsOnlyItsOwnCall() {
    AppClient client = cluster.client();
    List<AsyncResult<Long>> results =
        client.applyEach(List.of(new Add("a", 1), new Add("a", -1), new Add("a", 2))).await();

    assertThat(results).extracting(AsyncResult::result).containsExactly(1L, null, 3L);
    assertThat(results.get(1).cause()).hasMessage("the amount is negative");
    assertThatThrownBy(client.apply(new Add("a", -1))::await)
        .isInstanceOfSatisfying(
            CommandRefusedException.class, e -> assertThat(e.kind()).isEqualTo("NEGATIVE"));
    assertThat(client.apply(new Add("a", 1)).await()).isEqualTo(4);
    assertThat(client.applyEach(List.<Add>of()).await()).isEmpty();
  }

  @Test
  void anUnregisteredClassFailsAtOnceAndNothingIsSent() {
    record Stranger() implements Write<Long> {}
    RaftApp<?> leader = cluster.leader();

    Future<?> alone = leader.apply(new Stranger());
    Future<?> inBatch = leader.applyEach(List.<Write<Long>>of(new Add("a", 1), new Stranger()));

    for (Future<?> call : List.of(alone, inBatch)) {
      assertThat(call.cause())
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(Stranger.class.getName() + " is not a registered write");
    }
    assertThat(leader.read(new Total("a")).await()).isZero();
    assertThatThrownBy(leader.node().apply(Buffer.buffer("raw bytes"))::await)
        .hasMessageContaining("not a write or query of a RaftModel");
  }

  @Test
  void aHandlerThatThrowsStopsTheMemberAndNamesIndexTagAndCause() {
    RaftApp<?> leader = cluster.leader();

    assertThatThrownBy(leader.apply(new Crash(), new ApplyOptions().setTimeoutMs(500))::await)
        .isInstanceOf(RaftException.class);

    String failure = Await.value("a failure", () -> leader.node().status().await().getFailure());
    assertThat(failure)
        .containsPattern("index \\d+")
        .contains("write 'crash'", "ArithmeticException")
        .doesNotContain("a bug in the handler");
  }

  @Test
  void aTimerFiresAfterItsLeaderIsKilledWithoutFurtherWrites() throws Exception {
    Received events = new Received(cluster.client().events(SeatEvent.class));
    cluster.client().apply(new Hold("A1", 600)).await();

    cluster.killLeader();

    assertThat(events.values(2)).containsExactly(new Held("A1"), new Released("A1"));
  }

  @Test
  void closingAClientOrStoppingAMemberEndsItsSession() throws Exception {
    RemoteApp worker = cluster.connect(Shop.MODEL);
    RaftApp<?> follower = cluster.follower();
    Received events = new Received(cluster.client().events(Released.class));
    worker.apply(new Hold("A1", HOUR_MS)).await();
    follower.apply(new Hold("A2", HOUR_MS)).await();
    cluster.client().apply(new Hold("A3", HOUR_MS)).await();

    worker.close().await();
    cluster.restart(follower.node().nodeId());

    assertThat(events.values(2)).containsExactly(new Released("A1"), new Released("A2"));
    assertThat(cluster.client().read(new Seats()).await()).containsOnlyKeys("A3");
  }

  @Test
  void anExpiredSessionIsReplacedForTheNextWrite() throws Exception {
    cluster.configure(options -> options.getClient().setKeptMs(500));
    RaftApp<?> member = cluster.restart(cluster.follower().node().nodeId());
    Received events = new Received(cluster.leader().events(Released.class));
    member.apply(new Hold("A1", HOUR_MS)).await();

    cluster.partition(member.node().nodeId());
    assertThat(events.values(1)).containsExactly(new Released("A1"));
    cluster.heal();
    member.read(new Total("a")).await();

    assertThat(member.apply(new Add("a", 1)).await()).isEqualTo(1);
  }

  @Test
  void anAddedMemberLoadsASnapshotAndAgreesWithTheOthers() {
    List<Add> writes = LongStream.range(0, 200).mapToObj(i -> new Add("key" + i, i)).toList();
    cluster.configure(options -> options.getRaft().getSnapshots().setRetainEntries(0));
    cluster.nodeIds().forEach(cluster::restart);
    for (int round = 0; round < 3; round++) {
      cluster.client().applyEach(writes).await();
      cluster.client().apply(new Hold("A" + round, HOUR_MS)).await();
      for (String nodeId : cluster.nodeIds()) {
        cluster.member(nodeId).read(new Total("a")).await();
        cluster.member(nodeId).node().snapshot().await();
      }
    }

    RaftApp<?> added = cluster.addMember();

    assertThat(added.apply(new Add("key7", 1)).await()).isEqualTo(22);
    assertThat(added.node().status().await().getFirstIndex()).isGreaterThan(1);
    List<ReplicaResult> results = cluster.leader().node().checkReplicas().await();
    assertThat(results).hasSize(4).allMatch(each -> each.getVerdict() == ReplicaVerdict.AGREES);
  }

  @Test
  void aLeaderTaskRunsOnTheCurrentLeaderAndMovesToTheNext() throws Exception {
    BlockingQueue<String> log = new LinkedBlockingQueue<>();
    for (String nodeId : cluster.nodeIds()) {
      cluster.member(nodeId).whileLeader(term -> new Task(nodeId, log));
    }
    String first = cluster.leader().node().nodeId();
    awaitLine(log, "start " + first);

    cluster.kill(first);

    assertThat(log).contains("stop " + first);
    awaitLine(log, "start " + cluster.leader().node().nodeId());
  }

  private static void awaitLine(BlockingQueue<String> log, String line) throws Exception {
    String next;
    do {
      next = log.poll(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
      assertThat(next).as(line).isNotNull();
    } while (!next.equals(line));
  }

  private static final class Task extends VerticleBase {
    private final String nodeId;
    private final BlockingQueue<String> log;

    Task(String nodeId, BlockingQueue<String> log) {
      this.nodeId = nodeId;
      this.log = log;
    }

    @Override
    public Future<?> start() {
      return Future.succeededFuture(log.add("start " + nodeId));
    }

    @Override
    public Future<?> stop() {
      return Future.succeededFuture(log.add("stop " + nodeId));
    }
  }

  @Test
  void callsCompleteOnTheContextOfTheirCaller() {
    RaftApp<?> app = cluster.leader();
    Promise<List<Context>> seen = Promise.promise();
    Context caller = cluster.vertx().getOrCreateContext();
    caller.runOnContext(
        now -> {
          Promise<Void> event = Promise.promise();
          Future<Context> ofEvent = event.future().map(any -> Vertx.currentContext());
          app.events().handler(any -> event.tryComplete());
          List<Future<Context>> contexts = new ArrayList<>(List.of(ofEvent));
          for (Future<?> call :
              List.of(
                  app.apply(new Add("a", 1)),
                  app.apply(null),
                  app.applyEach(List.of(new Add("a", 1))),
                  app.read(new Total("a")),
                  app.readWithRevision(new Total("a")),
                  app.whenReady())) {
            contexts.add(call.otherwiseEmpty().map(any -> Vertx.currentContext()));
          }
          Future.all(contexts).<List<Context>>map(all -> all.list()).onComplete(seen);
        });

    assertThat(seen.future().await()).containsOnly(caller);
  }

  @Test
  void misuseIsExplained() {
    assertThatThrownBy(() -> cluster.member("n7")).hasMessageContaining("choose from [n1, n2, n3]");
    assertThatThrownBy(() -> TestCluster.of(3, Shop.MODEL).client())
        .hasMessageContaining("@RegisterExtension");
    try (TestCluster second = TestCluster.start(cluster.vertx(), 1, Shop.MODEL)) {
      assertThat(second.client().apply(new Add("a", 1)).await()).isEqualTo(1);
      second.kill("n1");
      assertThatThrownBy(() -> second.member("n1")).hasMessageContaining("call restart(\"n1\")");
    }
  }
}
