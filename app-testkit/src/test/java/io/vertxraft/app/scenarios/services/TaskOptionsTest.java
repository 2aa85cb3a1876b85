package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.app.scenarios.services.Mail.Cancel;
import io.vertxraft.app.scenarios.services.Mail.Post;
import io.vertxraft.app.scenarios.services.Mail.PostWith;
import io.vertxraft.app.scenarios.services.Mail.Send;
import io.vertxraft.app.scenarios.services.Mail.Sent;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Keys, delays, cancellations and the handler of a final failure. */
class TaskOptionsTest extends RunnerFixture {
  private UUID post(String text, String key) {
    return apply(new PostWith(text, key, 0));
  }

  private void handleFailures() {
    leader =
        new Member<>(
            Mail.WITHOUT_TASKS.task(
                "send",
                Send.class,
                (s, task, error, ctx) -> {
                  s.sent().put(task.text() + ": " + error, 1L);
                  Mail.refuse(task.text().replace("handler ", ""));
                }));
  }

  @Test
  void theTasksOfAKeyRunInOrderAlsoAfterAFailureAndAChangeOfLeader() {
    start(this::record);
    List.of("a1", "a2", "a3").forEach(text -> post(text, "a"));
    post("other", "a:");
    assertThat(texts()).containsExactly("a1", "other");
    finish(1, null);

    fail(0);
    pass(1_000);
    finish(2, null);
    changeLeader(Mail.MODEL);
    pass(1_000);
    finish(4, null);
    finish(5, null);

    assertThat(texts()).containsExactly("a1", "other", "a1", "a2", "a2", "a3");
    assertThat(leader.machine.rows().byName()).containsOnlyKeys("sent", "drafts");
  }

  @Test
  void keysTakeTurnsSoASilentOneHoldsOneSlot() {
    options.setConcurrency(2);
    start(this::record);
    IntStream.range(0, 100).forEach(i -> post("silent", "s"));
    List.of("a1", "a2", "a3").forEach(text -> post(text, "a"));
    List.of("b1", "b2").forEach(text -> post(text, "b"));

    for (int run = 1; run <= 5; run++) {
      pass(1);
      finish(run, null);
    }

    assertThat(texts()).containsExactly("silent", "a1", "b1", "a2", "b2", "a3");
  }

  @Test
  void aWorkerCanAllowSeveralPerKeyAlsoForStoredTasks() {
    IntStream.range(0, 5).forEach(i -> leader.apply(new PostWith("t" + i, "a", 0)));
    options.setConcurrencyPerKey(3);
    start(this::record);
    finish(0, null);
    assertThat(texts()).containsExactly("t0", "t1", "t2", "t3");

    post("t5", "a");
    assertThat(runs).hasSize(4);
    finish(2, null);
    assertThat(texts()).hasSize(5).endsWith("t4");
  }

  @Test
  void aNewTaskDoesNotPassOneThatWaitedUnderALowerLimit() {
    List.of("a", "b").forEach(text -> leader.apply(new PostWith(text, "key", 0)));
    options.setConcurrencyPerKey(3);
    start(this::record);

    post("c", "key");

    assertThat(texts()).containsExactly("a", "b", "c");
  }

  @Test
  void aDelayHoldsATaskAndTheLaterOnesOfItsKey() {
    start(this::record);
    post("first", "a");
    apply(new PostWith("delayed", "a", 500));
    post("last", "a");
    finish(0, null);

    pass(499);
    assertThat(texts()).containsExactly("first");
    pass(1);
    finish(1, null);
    assertThat(texts()).containsExactly("first", "delayed", "last");
  }

  @Test
  void aFailedTaskHoldsUpItsKeyUntilAnOperatorRetriesOrRemovesIt() {
    options.setAttemptsMax(1);
    leader = new Member<>(leader.model.withOperatorCalls(true));
    start(this::record);
    List.of("a1", "a2").forEach(text -> post(text, "a"));
    JsonObject all = JsonObject.of("container", "raft.tasks.failed", "tag", "send");
    fail(0);
    pass(5_000);

    apply(new OperatorCalls.ChangeTasks(all.copy().put("retry", true)));
    fail(1);
    apply(new OperatorCalls.ChangeTasks(all.copy().put("retry", false)));

    assertThat(texts()).containsExactly("a1", "a1", "a2");
  }

  @Test
  void onlyATaskWithoutAnAttemptIsCancelled() {
    start(this::record);
    UUID running = post("running", "a");
    UUID behind = post("behind", "a");
    UUID delayed = apply(new PostWith("delayed", "b", 500));
    post("after the delayed one", "b");

    assertThat(apply(new Cancel(running))).isFalse();
    assertThat(apply(new Cancel(behind))).isTrue();
    assertThat(apply(new Cancel(behind))).isFalse();
    assertThat(apply(new Cancel(delayed))).isTrue();
    fail(0);
    assertThat(apply(new Cancel(running))).as("between two attempts").isFalse();
    pass(1_000);
    finish(2, null);
    pass(1_000);

    assertThat(texts()).containsExactly("running", "after the delayed one", "running");
  }

  @Test
  void untilAnUpgradeIsFinalizedOptionsAreRefusedAndNoTaskCanBeCancelled() {
    leader.formatVersion = 4;
    UUID early = leader.apply(new Post("an earlier leader may run it"));
    assertThatThrownBy(() -> post("a", "a"))
        .isInstanceOf(CommandRefusedException.class)
        .hasMessageContaining("raftctl finalize-upgrade");

    leader.formatVersion = 5;
    assertThat(apply(new Cancel(early))).isFalse();
    assertThat(apply(new Cancel(apply(new Post("later"))))).isTrue();
  }

  @Test
  void anInvalidOptionRefusesTheWriteWithoutAnAlarm() {
    assertThatThrownBy(() -> post("a", "k".repeat(256))).hasMessageContaining("expected 1 to 255");
    assertThatThrownBy(() -> apply(new PostWith("a", null, Long.MAX_VALUE)))
        .hasMessageContaining("at most 36500");
    assertThat(leader.machine.reports().handlerFailure()).isNull();
  }

  @Test
  void theHandlerOfAFinalFailureEndsTheTaskAndFreesItsKey() {
    options.setAttemptsMax(2);
    handleFailures();
    start(this::record);
    List.of("a1", "a2").forEach(text -> post(text, "a"));
    fail(0);
    assertThat(leader.state().counts()).isEmpty();
    pass(1_000);

    fail(1);
    finish(2, new Sent(Mail.REFUSED));

    assertThat(leader.state().counts().keySet())
        .satisfiesExactly(
            first -> assertThat(first).startsWith("a1: ").endsWith("down"),
            second -> assertThat(second).startsWith("a2: its result was refused"));
    assertThat(leader.machine.evaluation().tasks().view().isEmpty()).isTrue();
  }

  @Test
  void aTaskStaysAsFailedIfThatHandlerThrows() {
    options.setAttemptsMax(1);
    handleFailures();
    start(this::record);
    post("handler bug", null);

    fail(0);

    assertThat(leader.state().counts()).isEmpty();
    assertThat(leader.failed()).hasSize(1);
    assertThat(leader.machine.reports().handlerFailure().text())
        .contains("failed task 'send' threw");
  }
}
