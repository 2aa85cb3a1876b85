package io.vertxraft.impl.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.context.StopSequence.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StopSequenceTest {
  private final TreeMap<Long, Promise<Void>> timers = new TreeMap<>();
  private final StopSequence sequence =
      new StopSequence(
          ms -> timers.computeIfAbsent(ms, due -> Promise.promise()).future(), Runnable::run);
  private final List<Phase> begun = new ArrayList<>();

  private void advanceTo(long ms) {
    timers.headMap(ms, true).values().forEach(Promise::tryComplete);
  }

  private void addSteps(Future<?> result) {
    for (Phase phase : Phase.values()) {
      sequence.add(
          phase,
          () -> {
            begun.add(phase);
            return result;
          });
    }
  }

  @Test
  void onlyTheAnnouncementPrecedesTheDelay() {
    addSteps(Future.succeededFuture());
    Future<Void> stopped = sequence.run(500, 1_000);
    advanceTo(499);
    assertThat(begun).containsExactly(Phase.ANNOUNCE);

    advanceTo(500);
    assertThat(stopped.succeeded()).isTrue();
    assertThat(sequence.run(0, 1_000).succeeded()).isTrue();
    assertThat(begun).containsExactly(Phase.values());
  }

  @Test
  void stepsThatHangLeaveTimeForTheMembers() {
    addSteps(Promise.promise().future());
    Future<Void> stopped = sequence.run(500, 1_000);
    advanceTo(899);
    assertThat(begun).endsWith(Phase.REQUESTS);
    advanceTo(1_300);
    assertThat(begun).endsWith(Phase.MEMBERS);
    assertThat(stopped.isComplete()).isFalse();
    advanceTo(1_500);
    assertThat(stopped.succeeded()).isTrue();
  }

  @Test
  void failuresAndClosedObjectsDelayNothing() {
    addSteps(Future.failedFuture("broken"));
    sequence.add(
        Phase.WORK,
        () -> {
          throw new IllegalStateException("broken");
        });
    sequence.add(Phase.CLIENTS, () -> Promise.promise().future(), Future.succeededFuture());
    Future<Void> stopped = sequence.run(0, 1_000);
    advanceTo(0);
    assertThat(stopped.succeeded()).isTrue();
    assertThat(begun).containsExactly(Phase.values());
  }
}
