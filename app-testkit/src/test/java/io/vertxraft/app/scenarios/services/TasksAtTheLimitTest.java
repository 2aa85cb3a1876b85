package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.impl.service.TaskState;
import io.vertxraft.app.scenarios.services.Mail.Post;
import io.vertxraft.app.scenarios.services.Mail.Sent;
import io.vertxraft.impl.state.StateBudget;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tasks in a state that has reached its limit. */
class TasksAtTheLimitTest extends RunnerFixture {
  private static final String LARGE = "x".repeat(2_000);

  private void post(int count) {
    IntStream.range(0, count).forEach(i -> leader.apply(new Post("task " + i)));
  }

  @Test
  void aResultThatDoesNotFitIsStoredHoldsUpItsTagAndSurvivesItsLeader() {
    options.setConcurrency(1);
    post(2);
    leader.fill();
    start(this::record);

    finish(0, new Sent(LARGE));
    pass(5_000);
    assertThat(runs).hasSize(1);
    assertThat(leader.waiting())
        .map(StoredTask::state)
        .containsExactly(TaskState.APPLYING, TaskState.WAITING);

    changeLeader(Mail.MODEL);
    assertThat(leader.state().counts()).containsOnlyKeys(LARGE);
    assertThat(texts()).containsExactly("task 0", "task 1");
  }

  @Test
  void resultsUseAReserveThatWritesCannotAndStopAtItsEnd() {
    post(400);
    StateBudget budget = leader.limitToSize();
    long limit = budget.limit().bytesMax();
    start(task -> Future.succeededFuture(new Sent(task.value().text() + LARGE)));
    pass(5_000);

    assertThat(leader.state().counts().size()).isBetween(4, 100);
    assertThat(budget.bytes()).isBetween(limit, limit + limit / 16 + 2 * 16 * 3_000);
    assertThatThrownBy(() -> leader.apply(new Post("new"))).isInstanceOf(Rejected.class);

    leader.raiseLimit();
    pass(200);
    assertThat(leader.state().counts()).hasSize(400);
    assertThat(leader.state().counts().values()).containsOnly(1L);
  }

  @Test
  void aStateOfTasksDrainsAlthoughItsStoredResultsExceedTheReserve() {
    record Forget() implements Write<Void> {}
    leader =
        new Member<>(Mail.MODEL.writeVoid("forget", Forget.class, (s, w, ctx) -> s.sent().clear()));
    post(100);
    leader.limitToSize();
    start(
        task -> {
          record(task);
          return Future.succeededFuture(new Sent(task.value().text() + LARGE));
        });

    for (int round = 0; round < 100 && !leader.waiting().isEmpty(); round++) {
      apply(new Forget());
      pass(200);
    }

    assertThat(leader.waiting()).isEmpty();
    assertThat(runs).hasSize(100);
  }

  @Test
  void aFailureIsRecordedWithoutItsText() {
    post(1);
    leader.fill();
    start(this::record);

    fail(0);

    assertThat(leader.waiting()).map(RunnerFixture::error).containsExactly("");
    pass(1_000);
    assertThat(runs).hasSize(2);
  }

  @Test
  void anOperatorsRetryStopsAtHalfTheReserve() {
    options.setAttemptsMax(1);
    leader = new Member<>(leader.model.withOperatorCalls(true));
    post(400);
    start(task -> Future.failedFuture("down"));
    members.clear();
    StateBudget budget = leader.limitToSize();
    long limit = budget.limit().bytesMax();
    OperatorCalls.ChangeTasks all =
        new OperatorCalls.ChangeTasks(
            JsonObject.of("container", "raft.tasks.failed", "retry", true, "tag", "send"));

    JsonObject first = leader.apply(all);

    assertThat(first.getInteger("tasks")).isBetween(1, 399).isEqualTo(leader.waiting().size());
    assertThat(first.getString("next")).isNotNull();
    assertThat(budget.bytes()).isLessThanOrEqualTo(limit + limit / 32);
    assertThatThrownBy(() -> leader.apply(all)).isInstanceOf(Rejected.class);
  }
}
