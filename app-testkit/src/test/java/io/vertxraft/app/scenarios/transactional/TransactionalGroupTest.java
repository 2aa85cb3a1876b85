package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Payloads;
import io.vertxraft.app.testkit.AppSimulation;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Transactional models on real members. */
@Tag("integration")
class TransactionalGroupTest {
  record State(StateMap<Long, String> tickets, StateValue<Long> count) {}

  record Issue(int copies) implements Write<Long> {}

  record Remind(long delayMs) implements Write<Void> {}

  record Ring() implements Write<Void> {}

  record Rang(long count) {}

  record Tickets() implements Query<List<String>> {}

  private static RaftModel<State> define(RaftModel<State> base, boolean isRandom) {
    return base.write(
            "issue",
            Issue.class,
            (s, w, ctx) -> {
              long number = s.count().merge(1L, Long::sum);
              if (w.copies() == 0) {
                throw new CommandRefusedException("EMPTY", "no copies");
              }
              String id = isRandom ? UUID.randomUUID().toString() : "fixed";
              s.tickets().put(number, id.repeat(w.copies()));
              return number;
            })
        .writeVoid(
            "remind",
            Remind.class,
            (s, w, ctx) -> ctx.schedule(Duration.ofMillis(w.delayMs()), new Ring()))
        .writeVoid(
            "ring", Ring.class, (s, w, ctx) -> ctx.emit(new Rang(s.count().getOrDefault(0L))))
        .onSessionEnd((s, ctx) -> s.tickets().put(-1L, "a session has ended"))
        .query("tickets", Tickets.class, (s, q) -> s.tickets().atLeast(0L).values().toList())
        .event("rang", Rang.class);
  }

  private static final RaftModel<State> RANDOM = define(RaftModel.transactional(State.class), true);
  private static final RaftModel<State> MANAGED = define(RaftModel.managed(State.class), false);

  private static void assertEqualReplicas(TestCluster cluster, int tickets) {
    List<String> all = cluster.client().read(new Tickets()).await();
    assertThat(all).hasSize(tickets);
    for (String id : cluster.nodeIds()) {
      assertThat(cluster.member(id).read(new Tickets()).await()).isEqualTo(all);
    }
  }

  @Nested
  class FromTheStart {
    @RegisterExtension
    final TestCluster cluster =
        TestCluster.of(3, RANDOM).configure(options -> options.getRaft().setCommandBytesMax(8_192));

    @Test
    void eachWriteTakesEffectOnceThroughAFailoverAndRestarts() {
      List<Future<Long>> numbers = new ArrayList<>();
      IntStream.range(0, 200).forEach(i -> numbers.add(cluster.client().apply(new Issue(1))));
      numbers.get(20).await();
      cluster.member("n1").node().snapshot().await();
      String killed = cluster.killLeader();

      assertThat(Future.all(numbers).await().list()).doesNotHaveDuplicates();
      cluster.restart(killed);
      cluster.restart("n1");
      cluster.addMember();
      assertEqualReplicas(cluster, 200);
    }

    @Test
    void aRenameStopsAMemberThatHasNothingToReplay() {
      record Renamed(StateMap<Long, String> passes, StateValue<Long> count) {}
      RaftModel<Renamed> renamed =
          RaftModel.transactional(Renamed.class)
              .writeVoid("ring", Ring.class, (s, w, ctx) -> {})
              .query("tickets", Tickets.class, (s, q) -> s.passes().values().toList());
      cluster.awaitVersion();
      cluster.client().apply(new Issue(1)).await();
      assertEqualReplicas(cluster, 1);
      String id = cluster.follower().node().nodeId();
      cluster.member(id).node().snapshot().await();

      assertThatThrownBy(() -> cluster.restart(id, renamed).whenReady().await())
          .hasMessageContaining("lack .tickets and add .passes");
      assertThatThrownBy(() -> cluster.restart(id, renamed).read(new Tickets()).await())
          .hasMessageContaining("lack .tickets and add .passes");
      cluster.restart(id, RANDOM).whenReady().await();
      assertEqualReplicas(cluster, 1);
    }

    @Test
    void aRefusedOrOversizedPartUndoesOnlyItself() {
      List<AsyncResult<Long>> results =
          cluster
              .follower()
              .applyEach(
                  List.of(new Issue(1), new Issue(0), new Issue(150), new Issue(150), new Issue(1)))
              .await();

      assertThat(results).extracting(AsyncResult::result).containsExactly(1L, null, 2L, null, 3L);
      assertThat(results.get(3).cause()).hasMessageContaining("exceed the 8192 bytes");
      assertEqualReplicas(cluster, 3);
    }

    @Test
    void aTimerFiresOnTheNextLeaderAndItsEventIsPublished() {
      List<Rang> events = new CopyOnWriteArrayList<>();
      AppClient follower = cluster.follower();
      follower.events(Rang.class).handler(event -> events.add(event.value()));
      follower.apply(new Issue(1)).await();
      follower.apply(new Remind(500)).await();
      cluster.killLeader();

      Await.until("the event", () -> !events.isEmpty());
      assertThat(events).containsExactly(new Rang(1));
    }

    @Test
    void theEndOfASessionIsHandled() {
      RemoteApp remote = cluster.connect(RANDOM);
      remote.apply(new Issue(1)).await();
      remote.close().await();

      Await.until(
          "the handler",
          () ->
              cluster.leader().node().readLog(1, 100, 1 << 20).await().stream()
                  .flatMap(entry -> entry.commands().stream())
                  .anyMatch(
                      command -> Payloads.describe(command).toString().contains("has ended")));
    }
  }

  @Nested
  class AfterAManagedModel {
    private final RaftModel<State> next = RANDOM.version(1).after(MANAGED);

    @RegisterExtension final TestCluster cluster = TestCluster.of(3, MANAGED);

    private void issueAndRestart(String id, RaftModel<State> model) {
      cluster.client().apply(new Issue(1)).await();
      cluster.member(id).node().snapshot().await();
      cluster.restart(id, model).whenReady().await();
    }

    @Test
    void aGroupRollsBackUntilItsLastMemberIsUpgraded() {
      cluster.client().apply(new Remind(3_600_000)).await();
      issueAndRestart("n1", next);
      issueAndRestart("n2", next);
      issueAndRestart("n1", MANAGED);
      issueAndRestart("n1", next);
      issueAndRestart("n3", next);
      cluster.awaitVersion();
      issueAndRestart("n2", next);

      assertThat(cluster.client().read(new Tickets()).await().subList(0, 5)).containsOnly("fixed");
      assertThat(cluster.client().read(new Tickets()).await().get(5)).hasSize(36);
      assertEqualReplicas(cluster, 6);
    }
  }

  @Test
  void aNonDeterministicModelSurvivesFaultsAlsoAcrossTheSwitch() {
    for (RaftModel<State> model : List.of(RANDOM, RANDOM.version(1).after(MANAGED))) {
      AppSimulation.of(model)
          .writes(random -> random.chance(0.9) ? new Issue((int) random.below(3)) : new Remind(50))
          .invariant(
              s ->
                  assertThat(s.tickets().atLeast(0L).size())
                      .isEqualTo(s.count().getOrDefault(0L).intValue()))
          .seeds(1, 5)
          .seconds(5)
          .run();
    }
  }

  @Test
  void theSwitchNeedsAManagedModelWhoseRowsFit() {
    record Renamed(StateMap<Long, String> passes, StateValue<Long> count) {}

    assertThatThrownBy(
            () ->
                TestModel.of(
                    RaftModel.transactional(Renamed.class)
                        .onSessionEnd((s, ctx) -> {})
                        .version(1)
                        .after(MANAGED)))
        .hasMessageContaining("lack .tickets and add .passes");
    assertThatThrownBy(() -> RANDOM.version(1).after(MANAGED, (old, s) -> {}))
        .hasMessageContaining("pass that to after(earlier)");
    assertThatThrownBy(() -> RANDOM.version(1).after(RANDOM))
        .hasMessageContaining("the earlier model is transactional");
    assertThat(TestModel.of(MANAGED).release().check(RANDOM).isUpgradeSafe()).isFalse();
    TestModel.of(MANAGED).release().check(RANDOM.version(1).after(MANAGED)).assertSafe();
  }
}
