package io.vertxraft.app.scenarios.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.model.Payloads;
import io.vertxraft.app.scenarios.keys.Till.Add;
import io.vertxraft.app.scenarios.keys.Till.Balance;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Idempotency keys through real members and remote callers. */
@Tag("integration")
class KeysInAGroupTest {
  private static final Idempotent<Long> FIVE = Idempotent.of("five", new Add("", 5));

  @Nested
  class Transactional {
    @RegisterExtension
    final TestCluster cluster =
        TestCluster.of(3, Till.MODEL)
            .configure(options -> options.getRaft().setStateBytesMax(1 << 20));

    @Test
    void concurrentCallsThroughAllMembersTakeEffectOnceAlsoAfterAFailover() {
      List<Future<Long>> calls =
          cluster.nodeIds().stream().map(id -> cluster.member(id).apply(FIVE)).toList();
      assertThat(Future.all(calls).await().<Long>list()).containsOnly(5L);

      cluster.restart(cluster.killLeader());

      assertThat(cluster.client().apply(FIVE).await()).isEqualTo(5);
      assertThat(cluster.client().apply(FIVE.withOutcome()).await())
          .isEqualTo(new Idempotent.Outcome<>(5L, true));
      assertThat(cluster.client().read(new Balance()).await()).isEqualTo(5);
    }

    @Test
    void eachWriteOfABatchHasItsOwnKey() {
      List<AsyncResult<Long>> results =
          cluster.client().applyEach(List.of(FIVE, new Add("", 1), FIVE)).await();

      assertThat(results).map(AsyncResult::result).containsExactly(5L, 6L, 5L);
    }

    @Test
    void keysCountTowardsTheLimitAndAnIdleLeaderRemovesThem() {
      cluster.client().apply(FIVE).await();
      Idempotent<Long> rejected = null;
      for (int round = 0; rejected == null; round++) {
        assertThat(round).as("the round that fills the state").isLessThan(50);
        rejected = addHundred(round);
      }

      assertThat(cluster.client().apply(FIVE).await()).as("a repetition at the limit").isEqualTo(5);
      Await.until("a removal without any write", this::hasRemovedKeys);
      Idempotent<Long> again = rejected;
      Await.until("room", () -> cluster.client().apply(again).map(true).otherwise(false).await());
    }

    private boolean hasRemovedKeys() {
      return cluster.leader().node().readLog(1, 10_000, 1 << 24).await().stream()
          .flatMap(entry -> entry.commands().stream())
          .anyMatch(command -> Payloads.describe(command).toString().contains("(keys)"));
    }

    /** Returns a write that the state has no room for, or null. */
    private Idempotent<Long> addHundred(int round) {
      List<Idempotent<Long>> writes =
          IntStream.range(0, 100)
              .mapToObj(i -> Idempotent.of("語".repeat(245) + round + "/" + i, new Add("", 1)))
              .map(write -> write.retainedFor(Duration.ofSeconds(3)))
              .toList();
      Throwable failure = cluster.client().applyEach(writes).await().get(99).cause();
      if (failure != null) {
        assertThat(((Rejected) failure).reason()).isEqualTo(Rejected.Reason.STATE_FULL);
      }
      return failure == null ? null : writes.get(99);
    }
  }

  @Nested
  class Managed {
    @RegisterExtension
    final TestCluster cluster = TestCluster.of(1, Till.withCalls(RaftModel.managed(Till.class)));

    @Test
    void aKeyIsRejectedInsteadOfIgnored() {
      assertThatThrownBy(() -> cluster.client().apply(FIVE).await())
          .isInstanceOf(Rejected.class)
          .hasMessageContaining("only a transactional model supports idempotency keys");
      assertThat(cluster.client().read(new Balance()).await()).isZero();
    }
  }
}
