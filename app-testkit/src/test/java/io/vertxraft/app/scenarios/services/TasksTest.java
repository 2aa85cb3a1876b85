package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.impl.service.TaskState;
import io.vertxraft.app.impl.worker.TaskHandler;
import io.vertxraft.app.scenarios.services.Mail.Post;
import io.vertxraft.app.scenarios.services.Mail.Send;
import io.vertxraft.app.scenarios.services.Mail.Sent;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Attempts, their outcomes, and changes of the leader. */
class TasksTest extends RunnerFixture {
  @Test
  void aTaskRunsOnlyAfterItsAttemptIsAppliedAndEndsWithItsResult() {
    start(this::record);
    assertThatThrownBy(() -> apply(new Post(Mail.REFUSED))).hasMessage("not this one");
    Buffer write = leader.evaluate(leader.encode(new Post("é\"\n\ud800")));
    Buffer attempt = leader.machine.evaluation().tasks().evaluateNext(leader.moment());
    leader.commit(write);
    pass(10);
    assertThat(runs).isEmpty();

    leader.commit(attempt);
    pass(10);
    assertThat(texts()).containsExactly("é\"\n\ud800");
    assertThat(leader.waiting()).map(StoredTask::state).containsExactly(TaskState.RUNNING);
    assertThat(leader.waiting().get(0).mark().sinceMs()).isEqualTo(Member.START.toEpochMilli());
    finish(0, new Sent("a"));

    pass(40_000);
    assertThat(runs).hasSize(1);
    assertThat(leader.state().counts()).isEqualTo(Map.of("a", 1L));
    assertThat(leader.machine.rows().byName()).containsOnlyKeys("sent", "drafts");
  }

  @Test
  void recordsOnADiscardedForkAreMadeAgainWithoutUsingAnAttempt() {
    options.setConcurrency(1);
    start(this::record);
    leader.apply(new Post("a"));
    assertThat(leader.machine.evaluation().tasks().evaluateNext(leader.moment())).isNotNull();
    leader.runRecords();
    loop.run();

    members.clear();
    finish(0, new Sent("a"));
    assertThat(leader.machine.evaluation().tasks().evaluateNext(leader.moment())).isNotNull();
    leader.runRecords();

    assertThat(runs).map(run -> run.task().attempt()).containsExactly(1);
    assertThat(leader.state().counts()).isEqualTo(Map.of("a", 1L));
  }

  @Test
  void aFailureIsRetriedWithADoublingWaitAndStaysAfterTheLastAttempt() {
    options.setAttemptsMax(5).setBackoffMsMax(4_000);
    UUID id = leader.apply(new Post("a"));
    start(
        task -> {
          record(task);
          throw new IllegalStateException("x".repeat(10_000));
        });

    pass(60_000);

    assertThat(runs).map(run -> run.task().attempt()).containsExactly(1, 2, 3, 4, 5);
    assertThat(runs).map(run -> run.task().id()).containsOnly(id);
    List<Long> fullMs = List.of(1_000L, 2_000L, 4_000L, 4_000L);
    for (int i = 0; i < fullMs.size(); i++) {
      assertThat(runs.get(i + 1).atMs() - runs.get(i).atMs())
          .isBetween(fullMs.get(i) / 2, fullMs.get(i));
    }
    assertThat(leader.waiting()).isEmpty();
    assertThat(error(leader.failed().get(0))).contains("IllegalStateException: xx").hasSize(300);
    assertThat(leader.machine.wakeAtMs()).isEqualTo(Long.MAX_VALUE);
    assertThat(leader.machine.reports().notice()).contains("raft.tasks.failed has 1");
  }

  @Test
  void aTimeoutCancelsFreesTheSlotAndIsRetriedAfterItsBackoff() {
    options.setConcurrency(1).setTimeoutMs(100).setBackoffMs(50);
    leader.apply(new Post("hung"));
    leader.apply(new Post("next"));
    start(this::record);
    pass(99);
    assertThat(runs.get(0).task().cancelled().isComplete()).isFalse();

    pass(1);
    assertThat(runs.get(0).task().cancelled().succeeded()).isTrue();
    assertThat(texts()).containsExactly("hung", "next");
    fail(0);
    finish(1, null);
    assertThat(error(leader.waiting().get(0))).contains("no result within 100 ms");

    pass(50);
    assertThat(runs).map(run -> run.task().attempt()).containsExactly(1, 1, 2);
    assertThat(runs.get(1).task().cancelled().isComplete()).isFalse();
  }

  @Test
  void aSuccessAfterTheLastAttemptEndsTheFailedTask() {
    options.setTimeoutMs(100).setAttemptsMax(1);
    leader.apply(new Post("slow"));
    start(this::record);
    pass(100);
    assertThat(leader.failed()).hasSize(1);

    finish(0, new Sent("slow"));

    assertThat(leader.state().counts()).isEqualTo(Map.of("slow", 1L));
    assertThat(leader.machine.evaluation().tasks().view().isEmpty()).isTrue();
  }

  @Test
  void aLostAttemptBacksOffAndCountsLikeAnyFailure() {
    options.setBackoffMs(100).setBackoffMsMax(100);
    leader.apply(new Post("poison"));
    start(this::record);

    for (int change = 1; change <= 3; change++) {
      changeLeader(Mail.MODEL);
      pass(49);
      assertThat(runs).hasSize(change);
      pass(51);
    }

    assertThat(runs).map(run -> run.task().attempt()).containsExactly(1, 2, 3);
    assertThat(leader.failed())
        .map(RunnerFixture::error)
        .containsExactly("the attempt has lost its leader");
  }

  @Test
  void aChangeOfLeaderCostsATaskThatHasNotBegunNothing() {
    options.setConcurrency(1);
    List.of("a", "b").forEach(text -> leader.apply(new Post(text)));
    start(this::record);

    changeLeader(Mail.MODEL);

    assertThat(texts()).containsExactly("a", "b");
    assertThat(runs.get(1).task().attempt()).isOne();
  }

  @Test
  void aFormerLeaderRepeatsItsSuccessUntilItArrivesAndItTakesEffectOnce() {
    leader.apply(new Post("a"));
    start(this::record);
    changeLeader(Mail.MODEL);
    pass(1_000);
    List<Buffer> reports = new ArrayList<>();
    network =
        command -> {
          reports.add(command);
          Future<?> applied = reports.size() > 1 ? submit(leader, command) : null;
          return reports.size() > 2
              ? applied
              : Future.failedFuture(new Unknown(Unknown.Reason.FORWARD_LOST, "lost", null));
        };

    finish(0, new Sent("old"));
    pass(2_000);
    finish(1, new Sent("new"));

    assertThat(reports).hasSize(3);
    assertThat(leader.state().counts()).isEqualTo(Map.of("old", 1L));
  }

  @Test
  void aLeaderStoresAFormerLeadersResultThatItsReleaseLacks() {
    leader.apply(new Post("a"));
    start(this::record);
    changeLeader(RaftModel.transactional(Mail.class).task("send", Send.class));

    finish(0, new Sent("a"));
    pass(5_000);

    assertThat(runs).hasSize(1);
    assertThat(leader.waiting()).map(StoredTask::state).containsExactly(TaskState.APPLYING);
  }

  @Test
  void aSuccessOutlastsReadOnlyMode() {
    leader.apply(new Post("a"));
    start(this::record);
    members.clear();
    leader.machine.evaluation().servesAsLeader(false);
    network = command -> Future.failedFuture(new Rejected(Rejected.Reason.READ_ONLY, "no", null));
    finish(0, new Sent("a"));
    pass(5_000);

    members.add(leader);
    leader.machine.evaluation().servesAsLeader(true);
    pass(5_000);

    assertThat(runs).hasSize(1);
    assertThat(leader.state().counts()).isEqualTo(Map.of("a", 1L));
  }

  @Test
  void aResultThatIsRefusedOrUnusableFailsTheTaskWithoutAnotherAttempt() {
    record Unregistered() implements Write<Void> {}
    List.of("a", "b").forEach(text -> leader.apply(new Post(text)));
    start(this::record);

    finish(0, new Sent(Mail.REFUSED));
    finish(1, new Unregistered());
    pass(5_000);

    assertThat(runs).hasSize(2);
    assertThat(leader.state().counts()).isEmpty();
    assertThat(leader.failed())
        .map(RunnerFixture::error)
        .satisfiesExactly(
            error -> assertThat(error).isEqualTo("its result was refused: UNWANTED: not this one"),
            error -> assertThat(error).contains("is not a registered write"));
  }

  @Test
  void aResultWhoseHandlerThrowsWaitsForTheNextReleaseAndDelaysNoOther() {
    options.setConcurrency(1);
    List.of("a", "b").forEach(text -> leader.apply(new Post(text)));
    start(this::record);
    finish(0, new Sent("bug"));
    finish(1, null);
    pass(61_000);
    assertThat(leader.waiting()).map(StoredTask::state).containsExactly(TaskState.APPLYING);
    assertThat(error(leader.waiting().get(0))).contains("the handler of write 'sent' threw");

    changeLeader(
        RaftModel.transactional(Mail.class)
            .task("send", Send.class)
            .writeVoid("sent", Sent.class, (s, w, ctx) -> s.sent().put(w.text(), 1L)));
    pass(60_000);

    assertThat(texts()).containsExactly("a", "b");
    assertThat(leader.state().counts()).isEqualTo(Map.of("bug", 1L));
    assertThat(leader.waiting()).isEmpty();
  }

  @Test
  void aSecondSuccessReplacesAStoredResultOnlyIfItCanBeApplied() {
    options.setTimeoutMs(100).setBackoffMs(2).setAttemptsMax(4);
    leader.apply(new Post("a"));
    start(this::record);
    pass(250);

    finish(0, new Sent("bug"));
    finish(1, new Sent(Mail.REFUSED));
    assertThat(leader.waiting()).map(StoredTask::state).containsExactly(TaskState.APPLYING);
    finish(2, new Sent("good"));

    assertThat(leader.state().counts()).isEqualTo(Map.of("good", 1L));
    assertThat(leader.waiting()).isEmpty();
  }

  record Picky(String text) {
    Picky {
      if (text.equals("unreadable")) {
        throw new IllegalArgumentException("no");
      }
    }
  }

  @Test
  void anotherReleaseKeepsTasksWithoutAWorkerAndPassesOneThatItCannotDecode() {
    leader.apply(new Post("unreadable"));
    leader.apply(new Post("fine"));
    Member<Mail> without = attach("g", leader.then(RaftModel.transactional(Mail.class)));
    assertThat(without.machine.reports().notice()).contains("the tasks [send] wait");
    members.clear();
    without.machine.evaluation().servesAsLeader(false);

    Member<Mail> picky =
        attach("g", without.then(RaftModel.transactional(Mail.class).task("send", Picky.class)));
    List<Picky> seen = new ArrayList<>();
    TaskWorker<Picky> worker = task -> Future.succeededFuture(seen.add(task.value())).mapEmpty();
    runner.add(new TaskHandler<>(picky.model, Picky.class, options.setConcurrency(1), worker));
    pass(1_000);

    assertThat(seen).containsExactly(new Picky("fine"));
    assertThat(picky.waiting()).singleElement().asString().contains("cannot be decoded");
    assertThat(picky.machine.reports().notice()).isNull();
  }

  @Test
  void groupsShareTheConcurrencyTakeTurnsAndNeverShareAnId() {
    options.setConcurrency(2);
    Member<Mail> other = attach("h", new Member<>(Mail.MODEL));
    other.seed = 1L << 40;
    for (int i = 0; i < 50; i++) {
      leader.apply(new Post("g" + i));
      other.apply(new Post("h" + i));
    }
    start(this::record);

    for (int i = 0; i < 100; i++) {
      assertThat(runs).hasSize(Math.min(100, i + 2));
      finish(i, null);
    }

    assertThat(runs.subList(0, 10))
        .filteredOn(run -> run.task().groupId().equals("g"))
        .hasSizeBetween(3, 7);
    assertThat(runs).map(run -> run.task().id()).doesNotHaveDuplicates();
    assertThat(runs)
        .filteredOn(run -> run.task().groupId().equals("h"))
        .map(run -> Integer.parseInt(run.task().value().text().substring(1)))
        .isSorted();
  }

  @Test
  void aStopWaitsForTheRunningAttemptsAndStartsNoOther() {
    options.setConcurrency(1);
    leader.apply(new Post("a"));
    leader.apply(new Post("b"));
    start(this::record);

    Future<Void> drained = runner.drain();
    pass(100);
    assertThat(drained.isComplete()).isFalse();
    finish(0, new Sent("a"));

    assertThat(drained.succeeded()).isTrue();
    assertThat(runs).hasSize(1);
    assertThat(leader.state().counts()).containsOnlyKeys("a");
  }

  @Test
  void aPauseLastsUntilItsStepHasEndedAndWaitsForAttemptsOnlyUpToItsLimit() {
    List.of("quick", "hung").forEach(text -> leader.apply(new Post(text)));
    start(this::record);
    Promise<Void> transfer = Promise.promise();

    Future<Void> finished =
        leader.machine.evaluation().tasks().pause(transfer.future(), Long.MAX_VALUE);
    apply(new Post("later"));
    finish(0, null);
    pass(FINISH_MS_MAX - 1);
    assertThat(finished.isComplete()).isFalse();
    pass(1);
    assertThat(finished.succeeded()).isTrue();
    assertThat(runs).hasSize(2);

    transfer.fail("the target is down");
    loop.run();
    assertThat(texts()).endsWith("later");
  }

  @Test
  void aTagIsLateOnceADueTaskHasNotRunForAMinute() {
    options.setConcurrency(1).setTimeoutMs(600_000);
    start(this::record);
    apply(new Post("long"));
    pass(1_000);
    apply(new Post("behind"));

    assertThat(leader.machine.evaluation().tasks().lateness(60_999)).isNull();
    assertThat(leader.machine.evaluation().tasks().lateness(61_000))
        .contains("tasks of send have been due");
    leader.machine.evaluation().servesAsLeader(false);
    assertThat(leader.machine.evaluation().tasks().lateness(61_000)).isNull();
  }

  @Test
  void theStatusCountsTasksByTagWithTheTimeOfTheOldest() {
    record Other() {}
    Member<Mail> member = new Member<>(Mail.MODEL.task("send.later", Other.class));
    member.advanceTo(7);
    member.apply(new Post("a"));
    member.advanceTo(9);
    member.apply(new Post("b"));

    assertThat(member.machine.reports().containers())
        .filteredOn(container -> container.name().equals("raft.tasks"))
        .flatMap(ObservedState.Container::tags)
        .containsExactly(
            new ObservedState.Tasks("send", 2, Member.START.toEpochMilli() + 7),
            new ObservedState.Tasks("send.later", 0, 0));
  }

  @Test
  void aTaskMayHaveACodecButNotExceedItsLimit() {
    Codec<Send> binary =
        Codec.of(
            send -> Buffer.buffer(new byte[] {-1, 0}), bytes -> new Send("" + bytes.getByte(0)));
    Member<Mail> member =
        new Member<>(
            RaftModel.transactional(Mail.class)
                .codec(Send.class, binary)
                .task("send", Send.class)
                .write("post", Post.class, (s, w, ctx) -> ctx.enqueue(new Send(w.text()))));
    attach("g", member).apply(new Post("a"));
    runner.add(new TaskHandler<>(member.model, Send.class, options, this::record));
    loop.run();

    assertThat(runs.get(0).task().value()).isEqualTo(new Send("-1"));
    assertThatThrownBy(() -> leader.apply(new Post("x".repeat(Member.ENTRY_BYTES / 3))))
        .hasMessageContaining("store its data in a row");
  }

  @Test
  void misuseIsRefusedWithItsRemedy() {
    start(this::record);

    assertThatThrownBy(
            () -> runner.add(new TaskHandler<>(leader.model, Send.class, options, this::record)))
        .hasMessageContaining("has a worker already");
    assertThatThrownBy(() -> new TaskHandler<>(leader.model, Sent.class, options, task -> null))
        .hasMessageContaining("add .task(tag, Sent.class)");
    assertThatThrownBy(() -> RaftModel.managed(Mail.class).task("send", Send.class))
        .hasMessageContaining("only a transactional model");
    assertThatThrownBy(() -> options.setConcurrency(0)).hasMessageContaining("concurrency is 0");
  }
}
