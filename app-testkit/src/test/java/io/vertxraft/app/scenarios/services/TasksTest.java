package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.service.TaskRow;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.app.impl.worker.TaskHandler;
import io.vertxraft.app.impl.worker.TaskRunner;
import io.vertxraft.app.scenarios.services.Mail.Post;
import io.vertxraft.app.scenarios.services.Mail.Send;
import io.vertxraft.app.scenarios.services.Mail.Sent;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The real runner and state machine, in virtual time. */
class TasksTest {
  private record Run(Task<Send> task, long atMs, Promise<Write<?>> result) {}

  private final class VirtualLoop implements TaskRunner.Loop {
    private final Random random = new Random(1);
    private final ArrayDeque<Runnable> ready = new ArrayDeque<>();
    private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();

    @Override
    public void execute(Runnable task) {
      ready.add(task);
    }

    @Override
    public Runnable schedule(long delayMs, Runnable task) {
      List<Runnable> due = timers.computeIfAbsent(nowMs + delayMs, at -> new ArrayList<>());
      due.add(task);
      return () -> due.remove(task);
    }

    @Override
    public long random(long bound) {
      return random.nextLong(bound);
    }

    void run() {
      ready.addAll(timers.getOrDefault(nowMs, List.of()));
      timers.remove(nowMs);
      while (!ready.isEmpty()) {
        ready.remove().run();
      }
    }
  }

  private final VirtualLoop loop = new VirtualLoop();
  private final TaskRunner runner = new TaskRunner(loop);
  private final List<Member<?>> members = new ArrayList<>();
  private final List<Run> runs = new ArrayList<>();
  private final WorkerOptions options = new WorkerOptions().setAttemptsMax(3);
  private long nowMs;

  private final Member<Mail> leader = new Member<>(Mail.MODEL);
  private Function<Buffer, Future<?>> network = command -> submit(leader, command);

  private static Future<?> submit(Member<?> member, Buffer command) {
    CommandRefusedException refusal = CommandRefusedException.in(member.submit(command));
    return refusal == null ? Future.succeededFuture() : Future.failedFuture(refusal);
  }

  private Future<Write<?>> record(Task<Send> task) {
    runs.add(new Run(task, nowMs, Promise.promise()));
    return runs.get(runs.size() - 1).result().future();
  }

  private void start(TaskWorker<Send> worker) {
    members.add(leader);
    runner.attach("g", leader.machine.tasks(), command -> network.apply(command));
    runner.add(new TaskHandler<>(leader.model, Send.class, options, worker));
    loop.run();
  }

  private <S> Member<S> attach(String groupId, Member<S> member) {
    members.add(member);
    runner.attach(groupId, member.machine.tasks(), command -> submit(member, command));
    return member;
  }

  private void pass(long ms) {
    loop.run();
    for (long end = nowMs + ms; nowMs < end; ) {
      nowMs++;
      members.forEach(member -> member.advanceTo(nowMs));
      loop.run();
    }
  }

  private void finish(int run, Write<?> result) {
    runs.get(run).result().complete(result);
    loop.run();
  }

  private static List<TaskRow> waiting(Member<?> member) {
    return rows(TaskView.entriesOf(member.machine.tasks().view().waiting()));
  }

  private static List<TaskRow> failed(Member<?> member) {
    return rows(TaskView.entriesOf(member.machine.tasks().view().failed()));
  }

  private static List<TaskRow> rows(List<TaskView.Entry> tasks) {
    return tasks.stream().map(TaskView.Entry::row).toList();
  }

  @Test
  void aTaskRunsOnlyAfterItsWriteHasCommittedAndEndsWithItsResult() {
    start(this::record);
    assertThatThrownBy(() -> leader.apply(new Post(Mail.REFUSED))).hasMessage("not this one");
    Buffer effects = leader.evaluate(leader.encode(new Post("é\"\n\ud800")));
    pass(10);
    assertThat(runs).isEmpty();

    leader.commit(effects);
    pass(10);
    assertThat(runs).map(run -> run.task().value().text()).containsExactly("é\"\n\ud800");
    finish(0, new Sent("a"));

    pass(40_000);
    assertThat(runs).hasSize(1);
    assertThat(leader.state().counts()).isEqualTo(Map.of("a", 1L));
    assertThat(leader.machine.rows().byName()).containsOnlyKeys("sent", "drafts");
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
          .isBetween(fullMs.get(i) / 2, fullMs.get(i) - 1);
    }
    assertThat(waiting(leader)).isEmpty();
    assertThat(failed(leader).get(0).error()).contains("IllegalStateException: xx").hasSize(300);
    assertThat(leader.machine.wakeAtMs()).isEqualTo(Long.MAX_VALUE);
    assertThat(leader.machine.notice()).contains("raft.tasks.failed has 1");
  }

  @Test
  void anAttemptThatTimesOutFreesItsPlaceAndItsLateSuccessEndsTheTask() {
    options.setConcurrency(1).setTimeoutMs(100);
    leader.apply(new Post("slow"));
    leader.apply(new Post("next"));
    start(this::record);
    pass(99);
    assertThat(runs).hasSize(1);

    pass(1);
    finish(1, null);

    assertThat(runs.get(1).task().value()).isEqualTo(new Send("next"));
    assertThat(leader.state().counts()).isEmpty();
    assertThat(waiting(leader)).singleElement().asString().contains("no result within 100 ms");

    finish(0, new Sent("slow"));
    pass(2_000);
    assertThat(leader.state().counts()).isEqualTo(Map.of("slow", 1L));
    assertThat(runs).hasSize(2);
  }

  @Test
  void aLateResultThatIsRefusedFailsTheTask() {
    options.setTimeoutMs(100);
    leader.apply(new Post("slow"));
    start(this::record);
    pass(100);

    finish(0, new Sent(Mail.REFUSED));

    assertThat(failed(leader)).singleElement().asString().contains("its result was refused");
  }

  @Test
  void aLostReportIsRepeatedInsteadOfTheAttemptAndTakesEffectOnce() {
    leader.apply(new Post("a"));
    leader.apply(new Post("b"));
    List<Buffer> reports = new ArrayList<>();
    network =
        command -> {
          reports.add(command);
          Future<?> applied = submit(leader, command);
          return reports.size() > 4
              ? applied
              : Future.failedFuture(new Unknown(Unknown.Reason.FORWARD_LOST, "lost", null));
        };
    start(this::record);

    finish(0, new Sent("a"));
    runs.get(1).result().fail("down");
    pass(450);

    assertThat(reports).hasSize(6);
    assertThat(runs).hasSize(2);
    assertThat(leader.state().counts()).isEqualTo(Map.of("a", 1L));
    assertThat(waiting(leader)).map(TaskRow::attempts).containsExactly(1);
  }

  @Test
  void theResultsOfADeposedAndANewLeaderAreAppliedOnce() {
    leader.apply(new Post("a"));
    start(this::record);
    leader.machine.servesAsLeader(false);
    Member<Mail> next = attach("g", leader.then(Mail.MODEL));
    network = command -> submit(next, command);
    pass(1_000);

    finish(0, new Sent("old"));
    finish(1, new Sent("new"));
    pass(10);

    assertThat(runs).map(run -> run.task().id()).hasSize(2).containsOnly(runs.get(0).task().id());
    assertThat(next.state().counts()).isEqualTo(Map.of("old", 1L));
  }

  @Test
  void theFailureOfADeposedLeaderDoesNotDiscardTheResultOfTheNext() {
    options.setAttemptsMax(1);
    leader.apply(new Post("a"));
    start(this::record);
    leader.machine.servesAsLeader(false);
    Member<Mail> next = attach("g", leader.then(Mail.MODEL));
    network = command -> submit(next, command);
    pass(1_000);

    runs.get(0).result().fail("down");
    loop.run();
    finish(1, new Sent("new"));

    assertThat(next.state().counts()).isEqualTo(Map.of("new", 1L));
  }

  @Test
  void aTaskThatEndsEachLeadersProcessBacksOffUntilItFailsAndDelaysNoOther() {
    options.setConcurrency(1).setAttemptsMax(1);
    leader.apply(new Post("poison"));
    leader.apply(new Post("other"));
    Member<Mail> last = leader;
    List<String> done = new ArrayList<>();

    for (int process = 0; process < 6; process++) {
      Member<Mail> member = last.then(Mail.MODEL);
      members.clear();
      members.add(member);
      TaskRunner own = new TaskRunner(loop);
      own.attach("g", member.machine.tasks(), command -> submit(member, command));
      TaskWorker<Send> worker =
          task ->
              task.value().text().equals("poison")
                  ? record(task)
                  : Future.succeededFuture(done.add(task.value().text())).mapEmpty();
      own.add(new TaskHandler<>(member.model, Send.class, options, worker));
      while (runs.size() == process && failed(member).isEmpty()) {
        pass(100);
      }
      member.machine.servesAsLeader(false);
      last = member;
    }

    assertThat(runs).map(run -> run.task().attempt()).containsExactly(1, 1, 1, 1, 1);
    assertThat(runs.get(4).atMs() - runs.get(3).atMs()).isBetween(128_000L, 256_100L);
    assertThat(failed(last)).map(TaskRow::error).singleElement().asString().contains("6 in a row");
    assertThat(done).containsExactly("other");
  }

  @Test
  void aRefusedResultFailsTheTaskAndABrokenOneOnlyTheAttempt() {
    record Unregistered() implements Write<Void> {}
    List.of("a", "b", "c", "d").forEach(text -> leader.apply(new Post(text)));
    start(this::record);

    finish(0, new Sent(Mail.REFUSED));
    finish(1, new Sent("bug"));
    finish(2, new Unregistered());
    network =
        command ->
            command.length() > 1_000
                ? Future.failedFuture(new Rejected(Rejected.Reason.TOO_LARGE, "too large", null))
                : submit(leader, command);
    finish(3, new Sent("x".repeat(1_000)));

    assertThat(leader.state().counts()).isEmpty();
    assertThat(failed(leader))
        .map(TaskRow::error)
        .containsExactly("its result was refused: UNWANTED: not this one");
    assertThat(waiting(leader))
        .map(TaskRow::error)
        .satisfiesExactly(
            error -> assertThat(error).contains("the handler of write 'sent' threw"),
            error -> assertThat(error).contains("is not a registered write"),
            error -> assertThat(error).contains("too large"));
  }

  @Test
  void aFailureThatCannotBeRecordedDelaysNoOtherTask() {
    options.setConcurrency(1).setBackoffMsMax(5_000);
    List.of("a", "b").forEach(text -> leader.apply(new Post(text)));
    start(this::record);
    network = command -> Future.failedFuture(new CommandRefusedException("HANDLER_FAILED", "big"));
    runs.get(0).result().fail("down");
    loop.run();
    network = command -> submit(leader, command);

    finish(1, null);
    pass(4_999);
    assertThat(runs).hasSize(2);
    pass(1);
    assertThat(runs).map(run -> run.task().value().text()).containsExactly("a", "b", "a");
  }

  @Test
  void tasksEndAndFailInAFullState() {
    List.of("a", "b", "c").forEach(text -> leader.apply(new Post(text)));
    leader.fill();
    start(this::record);

    finish(0, new Sent("a"));
    finish(1, new Sent("x".repeat(2_000)));
    runs.get(2).result().fail("down");
    loop.run();

    assertThat(leader.state().counts()).containsOnlyKeys("a");
    assertThat(waiting(leader)).map(TaskRow::attempts).containsExactly(1, 1);
    assertThat(waiting(leader).get(1).error()).as("a text that would grow the state").isEmpty();
    assertThatThrownBy(() -> leader.apply(new Post("d"))).isInstanceOf(Rejected.class);

    pass(1_000);
    assertThat(runs).hasSize(5);
  }

  @Test
  void aResultThatDoesNotFitHoldsUpNoTaskThatWouldFreeTheState() {
    options.setConcurrency(1);
    List.of("a", "b").forEach(text -> leader.apply(new Post(text)));
    leader.fill();
    start(this::record);

    finish(0, new Sent("x".repeat(2_000)));

    assertThat(runs).map(run -> run.task().value().text()).containsExactly("a", "b");
  }

  @Test
  void workersThatOutlastTheirTimeoutSlowNewAttemptsDownButNeverStopThem() {
    options.setConcurrency(2).setTimeoutMs(100).setAttemptsMax(1);
    for (int i = 0; i < 10; i++) {
      leader.apply(new Post("a" + i));
    }
    start(this::record);

    pass(199);
    assertThat(runs).hasSize(4);
    pass(300);
    assertThat(runs).as("one at a time").hasSize(7);
    pass(3_000);
    assertThat(runs).hasSize(10);
  }

  @Test
  void asManyHungTasksAsTheConcurrencyDoNotSlowTheOthersDown() {
    options.setConcurrency(2).setTimeoutMs(100).setBackoffMs(2).setAttemptsMax(3);
    List.of("hung", "hung").forEach(text -> leader.apply(new Post(text)));
    start(this::record);
    pass(400);
    assertThat(runs).as("no retry beside the hung attempt").hasSize(2);

    List.of("a", "b").forEach(text -> leader.apply(new Post(text)));
    loop.run();
    assertThat(runs).hasSize(4);
    finish(2, null);
    finish(3, null);

    pass(700);
    assertThat(runs).as("the hung ones again, after ten timeouts").hasSize(6);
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
    pass(100);
    assertThat(without.machine.notice()).contains("the tasks [send] wait");
    without.machine.servesAsLeader(false);

    Member<Mail> picky =
        attach("g", without.then(RaftModel.transactional(Mail.class).task("send", Picky.class)));
    List<Picky> seen = new ArrayList<>();
    TaskWorker<Picky> worker = task -> Future.succeededFuture(seen.add(task.value())).mapEmpty();
    runner.add(new TaskHandler<>(picky.model, Picky.class, options.setConcurrency(1), worker));
    pass(1_000);

    assertThat(seen).containsExactly(new Picky("fine"));
    assertThat(waiting(picky)).singleElement().asString().contains("cannot be decoded");
    assertThat(picky.machine.notice()).isNull();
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
  void theStatusCountsTasksByTagWithTheTimeOfTheOldest() {
    record Other() {}
    Member<Mail> member = new Member<>(Mail.MODEL.task("send.later", Other.class));
    member.advanceTo(7);
    member.apply(new Post("a"));
    member.advanceTo(9);
    member.apply(new Post("b"));

    assertThat(member.machine.containers())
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

    assertThatThrownBy(() -> start(this::record)).hasMessageContaining("has a worker already");
    assertThatThrownBy(() -> new TaskHandler<>(leader.model, Sent.class, options, task -> null))
        .hasMessageContaining("add .task(tag, Sent.class)");
    assertThatThrownBy(() -> RaftModel.managed(Mail.class).task("send", Send.class))
        .hasMessageContaining("only a transactional model");
    assertThatThrownBy(() -> options.setConcurrency(0)).hasMessageContaining("concurrency is 0");
  }
}
