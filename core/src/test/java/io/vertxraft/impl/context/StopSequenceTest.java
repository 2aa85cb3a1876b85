package io.vertxraft.impl.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.context.StopSequence.Phase;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StopSequenceTest {
  private final TreeMap<Long, Promise<Void>> timers = new TreeMap<>();
  private long nowMs;
  private final StopSequence sequence =
      new StopSequence(
          () -> nowMs,
          ms -> timers.computeIfAbsent(nowMs + ms, due -> Promise.promise()).future(),
          Runnable::run);

  /** When each phase has begun. */
  private final Map<Phase, Long> begun = new EnumMap<>(Phase.class);

  private void advanceTo(long ms) {
    while (!timers.isEmpty() && timers.firstKey() <= ms) {
      nowMs = timers.firstKey();
      timers.pollFirstEntry().getValue().complete();
    }
    nowMs = ms;
  }

  private void limit(long delayMs, long timeoutMs) {
    sequence.setLimits(() -> new StopLimits(delayMs, timeoutMs, true));
  }

  private void addSteps(Future<?> result) {
    for (Phase phase : Phase.values()) {
      sequence.add(
          phase,
          limitMs -> {
            assertThat(begun.put(phase, nowMs)).isNull();
            return result;
          });
    }
  }

  private void hang(Phase phase) {
    sequence.add(phase, limitMs -> Promise.promise().future());
  }

  @Test
  void onlyTheWithdrawalPrecedesTheDelay() {
    addSteps(Future.succeededFuture());
    limit(500, 1_000);
    Future<Void> stopped = sequence.run();
    advanceTo(499);
    assertThat(begun).containsOnlyKeys(Phase.WITHDRAW, Phase.TRANSFER);

    advanceTo(500);
    assertThat(stopped.succeeded()).isTrue();
    assertThat(sequence.run().succeeded()).isTrue();
    assertThat(begun).containsOnlyKeys(Phase.values());
  }

  @Test
  void theDelayAndTheTransfersBeginWhenTheWithdrawalIsAcknowledged() {
    addSteps(Future.succeededFuture());
    Promise<Void> acknowledged = Promise.promise();
    sequence.add(Phase.WITHDRAW, limitMs -> acknowledged.future());
    limit(1_000, 25_000);
    sequence.run();
    advanceTo(2_000);

    acknowledged.complete();
    advanceTo(10_000);

    assertThat(begun).containsEntry(Phase.TRANSFER, 2_000L).containsEntry(Phase.REQUESTS, 3_000L);
  }

  @Test
  void stepsThatHangLeaveTimeForTheLaterOnes() {
    addSteps(Promise.promise().future());
    limit(1_000, 20_000);
    Future<Void> stopped = sequence.run();

    advanceTo(3_600_000);

    assertThat(stopped.succeeded()).isTrue();
    assertThat(begun).containsOnlyKeys(Phase.values());
    assertThat(List.copyOf(begun.values())).isSorted().doesNotHaveDuplicates();
    assertThat(begun.get(Phase.WORK) - begun.get(Phase.REQUESTS)).isEqualTo(10_000);
    assertThat(begun.get(Phase.LEADERS) - begun.get(Phase.REQUESTS)).isEqualTo(20_000);
    assertThat(begun.get(Phase.CLIENTS) - begun.get(Phase.VERTICLES)).isEqualTo(20_000);
    assertThat(begun.get(Phase.COORDINATION) - begun.get(Phase.OWNERS)).isEqualTo(20_000);
    assertThat(begun.get(Phase.OWNERS) - begun.get(Phase.MEMBERS)).isEqualTo(20_000);
    assertThat(begun.get(Phase.VERTX) - begun.get(Phase.COORDINATION)).isEqualTo(20_000);
  }

  @ParameterizedTest
  @ValueSource(longs = {1_000, 20_000, 630_000})
  void workGetsTheWholeTimeoutAndTheVerticlesGetItAgain(long timeoutMs) {
    addSteps(Future.succeededFuture());
    hang(Phase.WORK);
    hang(Phase.VERTICLES);
    limit(1_000, timeoutMs);
    sequence.run();

    advanceTo(3_600_000);

    assertThat(begun)
        .containsEntry(Phase.VERTICLES, 1_000 + timeoutMs)
        .containsEntry(Phase.MEMBERS, 1_000 + 2 * timeoutMs);
  }

  @Test
  void aHookOrARequestThatIsNeverAnsweredGetsTheShareOfRequests() {
    addSteps(Future.succeededFuture());
    hang(Phase.WITHDRAW);
    hang(Phase.ADDRESSES);
    hang(Phase.VERTICLES);
    limit(1_000, 20_000);
    sequence.run();

    advanceTo(3_600_000);

    assertThat(begun)
        .containsEntry(Phase.REQUESTS, 9_000L)
        .containsEntry(Phase.VERTICLES, 17_000L)
        .containsEntry(Phase.MEMBERS, 37_000L);
  }

  @Test
  void theTimeThatAFrameworkTakesAfterTheWithdrawalDoesNotCount() {
    addSteps(Future.succeededFuture());
    hang(Phase.WORK);
    limit(1_000, 25_000);
    Future<Void> withdrawn = sequence.withdraw();
    advanceTo(60_000);
    assertThat(withdrawn.succeeded()).isTrue();
    assertThat(begun).containsOnlyKeys(Phase.WITHDRAW, Phase.TRANSFER);

    sequence.run();
    advanceTo(100_000);

    assertThat(begun).containsEntry(Phase.WORK, 60_000L).containsEntry(Phase.VERTX, 85_000L);
  }

  @Test
  void aPlainCloseHasNoDelayAndWaitsForVerticles() {
    addSteps(Future.succeededFuture());
    hang(Phase.REQUESTS);
    hang(Phase.VERTICLES);
    hang(Phase.OWNERS);
    sequence.run();

    advanceTo(3_600_000);

    assertThat(begun)
        .containsEntry(Phase.VERTICLES, 10_000L)
        .containsEntry(Phase.MEMBERS, 30_000L)
        .doesNotContainKey(Phase.COORDINATION);
  }

  @Test
  void whatStartsDuringTheStopIsWithdrawnAtOnce() {
    sequence.withdraw();

    addSteps(Future.succeededFuture());

    assertThat(begun).containsOnlyKeys(Phase.WITHDRAW, Phase.TRANSFER);
  }

  @Test
  void failuresAndClosedObjectsDelayNothing() {
    addSteps(Future.failedFuture("broken"));
    sequence.add(
        Phase.WORK,
        limitMs -> {
          throw new IllegalStateException("broken");
        });
    sequence.add(Phase.CLIENTS, limitMs -> Promise.promise().future(), Future.succeededFuture());
    Future<Void> stopped = sequence.run();
    advanceTo(0);
    assertThat(stopped.succeeded()).isTrue();
    assertThat(begun).containsOnlyKeys(Phase.values());
  }
}
