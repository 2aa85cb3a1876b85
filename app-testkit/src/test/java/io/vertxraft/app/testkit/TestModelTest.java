package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.Parcels.Deliver;
import io.vertxraft.app.testkit.Parcels.Delivered;
import io.vertxraft.app.testkit.Parcels.Deliveries;
import io.vertxraft.app.testkit.Parcels.Send;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TestModelTest {
  private static final Instant NOON = Instant.parse("2031-05-04T12:00:00Z");
  private static final TaskWorker<Deliver> DELIVERS =
      task -> Future.succeededFuture(new Delivered(task.id()));
  private static final TaskWorker<Deliver> FAILS = task -> Future.failedFuture("nobody is in");

  private final TestModel<Parcels> model = TestModel.of(Parcels.MODEL).now(NOON);

  @Test
  void theTimeOfDayStartsAtTheRealOne() {
    long beforeMs = System.currentTimeMillis();

    assertThat(TestModel.of(Parcels.MODEL).now().toEpochMilli())
        .isBetween(beforeMs, System.currentTimeMillis());
  }

  @Test
  void handlersSeeTheTimeOfDayAlsoAfterARestartAndAnUpgrade() {
    TestModel<Parcels> later =
        model.advance(Duration.ofHours(1)).restart().upgradeTo(Parcels.MODEL);
    UUID id = later.apply(new Send("ada", 0));

    assertThat(later.now()).isEqualTo(NOON.plusSeconds(3_600));
    assertThat(later.state().parcels().get(id).sentAt()).isEqualTo(later.now());
  }

  @Test
  void advanceRemovesAllOverdueRowsAndNoOther() {
    for (int i = 0; i < 200; i++) {
      model.apply(new Send("ada", 1_000));
    }
    UUID kept = model.apply(new Send("ada", 1_001));

    assertThat(model.advance(Duration.ofMillis(999)).state().parcels().size()).isEqualTo(201);
    assertThat(model.advance(Duration.ofMillis(1)).state().parcels().keys()).containsExactly(kept);
  }

  @Test
  void anOverdueRowStaysUntilTheNextAdvance() {
    UUID id = model.apply(new Send("ada", 1_000));

    model.now(NOON.plusSeconds(5)).apply(new Delivered(id));

    assertThat(model.read(new Deliveries(id))).isEqualTo(1);
    assertThat(model.advance(Duration.ZERO).read(new Deliveries(id))).isEqualTo(-1);
  }

  @Test
  void advanceAgesIdempotencyKeys() {
    Write<UUID> send = Idempotent.of("k", new Send("ada", 0));
    UUID first = model.apply(send);

    assertThat(model.advance(Duration.ofHours(24)).apply(send)).isEqualTo(first);
    assertThat(model.advance(Duration.ofHours(1)).apply(send)).isNotEqualTo(first);
  }

  @Test
  void runsEachDueTaskOnceAndAppliesItsResult() {
    UUID id = model.advance(Duration.ofSeconds(1)).apply(new Send("ada", 0));
    model.apply(new Send("bob", 0));
    assertThat(model.restart().tasks(Deliver.class))
        .extracting(Task::value)
        .containsExactly(new Deliver("ada"), new Deliver("bob"));

    assertThat(model.runTasks(Deliver.class, DELIVERS)).isEqualTo(2);

    assertThat(model.runTasks(Deliver.class, DELIVERS)).isZero();
    assertThat(model.tasks(Deliver.class)).isEmpty();
    assertThat(model.read(new Deliveries(id))).isEqualTo(1);
  }

  @Test
  void aFailedAttemptIsDueAfterItsBackoffAndTheLastOneFailsTheTask() {
    WorkerOptions twice = new WorkerOptions().setAttemptsMax(2).setBackoffMs(1_000);
    UUID id = model.apply(new Send("ada", 0));
    model.runTasks(Deliver.class, twice, FAILS);

    assertThat(model.tasks(Deliver.class)).extracting(Task::attempt).containsExactly(2);
    assertThat(model.advance(Duration.ofMillis(999)).runTasks(Deliver.class, twice, FAILS))
        .isZero();
    assertThat(model.advance(Duration.ofMillis(1)).runTasks(Deliver.class, twice, FAILS)).isOne();
    assertThat(model.tasks(Deliver.class)).isEmpty();
    assertThat(model.failedTasks(Deliver.class)).extracting(Task::id).containsExactly(id);
  }

  @Test
  void aWorkerThatNeverEndsTimesOut() {
    model.apply(new Send("ada", 0));

    model.runTasks(
        Deliver.class,
        new WorkerOptions().setTimeoutMs(1),
        task -> Promise.<Delivered>promise().future());

    assertThat(model.tasks(Deliver.class)).extracting(Task::attempt).containsExactly(2);
  }

  @Test
  void anAssertionInAWorkerFailsTheTest() {
    model.apply(new Send("ada", 0));
    TaskWorker<Deliver> asserting =
        task -> {
          throw new AssertionError("wrong recipient");
        };

    assertThatThrownBy(() -> model.runTasks(Deliver.class, asserting))
        .hasMessage("wrong recipient");
  }
}
