package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Command;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.testkit.AppSimulation;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Conversions that keep the classes, so that only a recorded fact shows whether they have run. */
class ConversionTest {
  record Deposit(long amount) implements Write<Void> {}

  record Plan() implements Write<Void> {}

  record Remind(String who) implements Write<Void> {}

  record RemindById(UUID who) implements Write<Void> {}

  record Total() implements Query<Long> {}

  record Till(StateValue<Long> total) {
    long sum() {
      Long sum = total.get();
      return sum == null ? 0 : sum;
    }
  }

  private static final RaftModel<Till> PLAIN =
      RaftModel.managed(Till.class)
          .writeVoid("deposit", Deposit.class, (s, w, ctx) -> s.total().set(s.sum() + w.amount()))
          .query("total", Total.class, (s, q) -> s.sum());

  private static final RaftModel<Till> CENTS = scaled(1, PLAIN);

  private static RaftModel<Till> scaled(int version, RaftModel<Till> earlier) {
    return PLAIN.version(version).after(earlier, (old, s) -> s.total().set(old.sum() * 100));
  }

  @Test
  @Tag("integration")
  void aChainOfConversionsSurvivesFaults() {
    AppSimulation.of(scaled(2, CENTS).version(3))
        .writes(random -> new Deposit(1))
        .seeds(1, 3)
        .seconds(5)
        .run();
  }

  @Test
  void aGroupThatHasNeverBeenFinalizedLoadsItsConvertedState() {
    ModelStateMachine<Till> converted = new ModelStateMachine<>(Model.of(CENTS), Worker.INLINE);
    converted.apply(List.of(Command.wakeUp(1, 0).withApplicationVersion(1))).await();
    MemorySnapshot snapshot = new MemorySnapshot(1, 1);
    converted.saveSnapshot(snapshot.writer()).await();

    ModelStateMachine<Till> loaded = new ModelStateMachine<>(Model.of(CENTS), Worker.INLINE);
    loaded.loadSnapshot(snapshot.reader()).await();

    assertThat(loaded.running().version()).isEqualTo(1);
  }

  static final class OwnTill {
    long total;
  }

  @Test
  void theSnapshotOfAVersionThatTheGroupHasNotReachedIsConverted() {
    RaftModel<OwnTill> own =
        OwnState.model(OwnTill.class, OwnTill::new)
            .writeVoid("deposit", Deposit.class, (s, w, ctx) -> s.total += w.amount());
    RaftModel<Till> fromOwn =
        PLAIN.version(1).after(own, (old, s) -> s.total().set(old.total * 100));

    assertThat(canaryOf(PLAIN).upgradeTo(CENTS).read(new Total())).isEqualTo(500);
    assertThat(canaryOf(own).upgradeTo(fromOwn).read(new Total())).isEqualTo(500);
    assertThat(canaryOf(PLAIN).upgradeTo(CENTS).restart().read(new Total())).isEqualTo(500);
  }

  private static <S> TestModel<S> canaryOf(RaftModel<S> model) {
    TestModel<S> canary = TestModel.of(model.version(1)).version(0);
    canary.apply(new Deposit(5));
    return canary;
  }

  @Nested
  class InAGroup {
    @RegisterExtension final TestCluster cluster = TestCluster.of(3, PLAIN);

    private void upgrade(RaftModel<?> model) {
      cluster.nodeIds().forEach(id -> cluster.restart(id, model));
      cluster.awaitVersion();
    }

    private String failureOf(RaftApp<?> member) {
      return Await.value(
          "the failure of the member", () -> member.node().status().await().getFailure());
    }

    @Test
    void aNewMemberNeedsNoConversionAfterTwoSnapshots() {
      cluster.client().apply(new Deposit(5)).await();
      upgrade(CENTS);
      for (int round = 0; round < 2; round++) {
        cluster.client().apply(new Deposit(1)).await();
        long index = cluster.leader().node().status().await().getCommitIndex();
        for (String id : cluster.nodeIds()) {
          RaftApp<?> member = cluster.member(id);
          Await.until(
              "a snapshot of " + id,
              () -> {
                member.node().snapshot().await();
                return member.node().status().await().getSnapshots().getLastIndex() >= index;
              });
        }
      }
      upgrade(PLAIN.version(1));

      assertThat(cluster.addMember().read(new Total()).await()).isEqualTo(502);
    }

    @Test
    void aMemberWithoutTheConversionStopsAtTheSwitch() {
      cluster.client().apply(new Deposit(5)).await();
      cluster.restart("n1", CENTS);
      cluster.restart("n2", CENTS);
      cluster.kill("n3");
      cluster.client().apply(new Deposit(1)).await();

      // It lacks a write, so it cannot lead.
      RaftApp<?> lacking = cluster.restart("n3", PLAIN.version(1));

      assertThat(failureOf(lacking))
          .contains("has converted its state to application version 1", "RaftModel.after");
      assertThat(cluster.restart("n3", CENTS).read(new Total()).await()).isEqualTo(600);
    }

    private static final RaftModel<Till> FAILS_AT_FIVE =
        PLAIN.version(1).after(PLAIN, (old, s) -> s.total().set(1 / (old.sum() - 5)));

    @Test
    void aConversionThatFailsOnAWriteInTheLogIsFoundBeforeTheSwitch() {
      cluster.client().apply(new Deposit(5)).await();
      Await.until("n1 has the write", () -> cluster.member("n1").read(new Total()).await() == 5);

      assertThat(failureOf(cluster.restart("n1", FAILS_AT_FIVE)))
          .contains("correct the function that was passed to after");

      assertThat(cluster.restart("n1", PLAIN).read(new Total()).await()).isEqualTo(5);
    }

    @Test
    void aConversionThatFailsOnTheLastMemberPreventsTheSwitch() {
      RaftModel<Till> planning = CENTS.writeVoid("plan", Plan.class, (s, w, ctx) -> {});
      cluster.client().apply(new Deposit(5)).await();
      cluster.restart("n1", planning).whenReady().await();
      cluster.restart("n2", planning).whenReady().await();

      assertThat(failureOf(cluster.restart("n3", FAILS_AT_FIVE))).contains("correct the function");

      Await.value(
          "a refusal of the new write",
          () -> cluster.leader().apply(new Plan()).map("").otherwise(Throwable::toString).await(),
          refusal -> refusal.contains("n3 has not replayed its log yet"));
      assertThat(cluster.restart("n3", PLAIN).read(new Total()).await()).isEqualTo(5);
    }

    @Test
    void aTimerInTheLogThatTheNewModelCannotDecodeIsFoundBeforeTheSwitch() {
      RaftModel<Till> scheduling =
          PLAIN
              .writeVoid("remind", Remind.class, (s, w, ctx) -> {})
              .writeVoid(
                  "plan",
                  Plan.class,
                  (s, w, ctx) -> ctx.schedule(Duration.ofDays(1), new Remind("x")));
      RaftModel<Till> changed =
          PLAIN
              .writeVoid("remind", RemindById.class, (s, w, ctx) -> {})
              .writeVoid("plan", Plan.class, (s, w, ctx) -> {})
              .version(1)
              .after(scheduling, (old, s) -> {});
      upgrade(scheduling);
      cluster.member("n1").apply(new Plan()).await();

      assertThat(failureOf(cluster.restart("n1", changed))).contains("held by 1 pending timers");
    }

    @Test
    void aConversionThatFailsAtTheSwitchIsRepairedByCorrectedCode() {
      cluster.client().apply(new Deposit(1)).await();
      cluster.restart("n1", FAILS_AT_FIVE).read(new Total()).await();
      cluster.restart("n2", FAILS_AT_FIVE).read(new Total()).await();
      cluster.client().apply(new Deposit(4)).await();
      cluster.restart("n3", CENTS);

      assertThat(failureOf(cluster.member("n1")))
          .contains("correct the function that was passed to after")
          .doesNotContain("skip");
      assertThat(cluster.member("n1").node().status().await().getStuckIndex()).isZero();
      upgrade(CENTS);
      assertThat(cluster.client().read(new Total()).await()).isEqualTo(500);
    }

    @Test
    void aMemberWithAConversionThatTheGroupHasPassedStops() {
      cluster.client().apply(new Deposit(5)).await();
      upgrade(PLAIN.version(1));

      assertThat(failureOf(cluster.restart("n3", CENTS)))
          .contains("without a conversion: convert at version 2");
    }
  }
}
