package io.vertxraft.app.scenarios.services;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.impl.worker.TaskHandler;
import io.vertxraft.app.impl.worker.TaskRunner;
import io.vertxraft.app.scenarios.services.Mail.Send;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;

/** The real runner and state machine, in virtual time. */
abstract class RunnerFixture {
  static final long FINISH_MS_MAX = 8_000;

  record Run(Task<Send> task, long atMs, Promise<Write<?>> result) {}

  final class VirtualLoop implements TaskRunner.Loop {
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

    @Override
    public long finishMsMax() {
      return FINISH_MS_MAX;
    }

    void run() {
      ready.addAll(timers.getOrDefault(nowMs, List.of()));
      timers.remove(nowMs);
      while (!ready.isEmpty()) {
        ready.remove().run();
      }
    }
  }

  final VirtualLoop loop = new VirtualLoop();
  final TaskRunner runner = new TaskRunner(loop);
  final List<Member<?>> members = new ArrayList<>();
  final List<Run> runs = new ArrayList<>();
  final WorkerOptions options = new WorkerOptions().setAttemptsMax(3);
  Member<Mail> leader = new Member<>(Mail.MODEL);
  Function<Buffer, Future<?>> network = command -> submit(leader, command);
  private long nowMs;

  static Future<?> submit(Member<?> member, Buffer command) {
    CommandRefusedException refusal = CommandRefusedException.in(member.submit(command));
    return refusal == null ? Future.succeededFuture() : Future.failedFuture(refusal);
  }

  Future<Write<?>> record(Task<Send> task) {
    runs.add(new Run(task, nowMs, Promise.promise()));
    return runs.get(runs.size() - 1).result().future();
  }

  void start(TaskWorker<Send> worker) {
    attach("g", leader);
    runner.add(new TaskHandler<>(leader.model, Send.class, options, worker));
    loop.run();
  }

  <S> Member<S> attach(String groupId, Member<S> member) {
    return attach(runner, groupId, member);
  }

  private <S> Member<S> attach(TaskRunner own, String groupId, Member<S> member) {
    members.add(member);
    member.machine.evaluation().tasks().onDue(() -> loop.execute(() -> runRecords(member)));
    own.attach(groupId, member.machine.evaluation().tasks(), command -> network.apply(command));
    return member;
  }

  private void runRecords(Member<?> member) {
    if (members.contains(member)) {
      member.runRecords();
    }
  }

  /** Lets another process lead, which has a runner of its own and records its attempts. */
  void changeLeader(RaftModel<Mail> release) {
    members.remove(leader);
    leader.machine.evaluation().servesAsLeader(false);
    leader = leader.then(release);
    TaskRunner own = new TaskRunner(loop);
    own.add(new TaskHandler<>(leader.model, Send.class, options, this::record));
    attach(own, "g", leader).runRecords();
    loop.run();
  }

  /** Applies a write, and what the leader records after it. */
  <R> R apply(Write<R> write) {
    R reply = leader.apply(write);
    runRecords(leader);
    loop.run();
    return reply;
  }

  void pass(long ms) {
    loop.run();
    for (long end = nowMs + ms; nowMs < end; ) {
      nowMs++;
      members.forEach(member -> member.advanceTo(nowMs));
      loop.run();
    }
  }

  void finish(int run, Write<?> result) {
    runs.get(run).result().complete(result);
    loop.run();
  }

  void fail(int run) {
    runs.get(run).result().fail("down");
    loop.run();
  }

  List<String> texts() {
    return runs.stream().map(run -> run.task().value().text()).toList();
  }

  static String error(StoredTask task) {
    return task.row().error();
  }
}
