package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.evolution.StateProbe;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.Replay.Output;
import io.vertxraft.app.testkit.Replay.Read;
import io.vertxraft.app.testkit.Replay.Result;
import io.vertxraft.app.testkit.Replay.Script;
import io.vertxraft.app.testkit.impl.Outcomes;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs recorded calls on an empty state, once. The calls run in two rounds, so that each also meets
 * existing rows, and then the pending timers fire.
 */
final class ReplayRun {
  /** Ends the timers that schedule themselves. */
  private static final int WAKE_UPS_MAX = 100;

  private final Script script;
  private final Model<?> model;
  private final ModelStateMachine<?> machine;
  private final StateProbe probe;
  private final List<Result> results = new ArrayList<>();
  private final Set<String> called = new TreeSet<>();
  private final Set<String> scheduled = new TreeSet<>();

  private BiPredicate<Integer, Result> isLast = (position, result) -> false;
  private boolean hasStopped;
  private long index;
  private long timeMs;
  private long originMs;

  ReplayRun(Script script, StateProbe probe) {
    this.script = script;
    this.model = script.model();
    this.machine = new ModelStateMachine<>(model, Worker.INLINE);
    this.probe = probe;
  }

  /** Runs the calls up to the first whose position and result pass a test. */
  Replay until(BiPredicate<Integer, Result> test) {
    isLast = test;
    return toEnd();
  }

  Replay toEnd() {
    runRound(script.log(), call -> true);
    // The calls from before a conversion cannot be repeated after it.
    runRound(
        script.log().stream().map(RecordedCall::repeatable).toList(),
        call -> model.at(call.version()) == model);
    fireTimers();
    return new Replay(results, called, scheduled);
  }

  /** Applies some of the writes, and asks each query at its position among them. */
  private void runRound(List<RecordedCall> log, Predicate<RecordedCall> isIncluded) {
    long startMs = timeMs;
    int position = 0;
    for (Read read : script.reads()) {
      applyAll(log.subList(position, read.position()), isIncluded, startMs);
      position = read.position();
      ask(read.query());
    }
    applyAll(log.subList(position, log.size()), isIncluded, startMs);
  }

  private void applyAll(
      List<RecordedCall> calls, Predicate<RecordedCall> isIncluded, long startMs) {
    calls.stream().filter(isIncluded).forEach(call -> apply(call, startMs + call.timeMs()));
  }

  private void fireTimers() {
    for (int i = 0; i < WAKE_UPS_MAX && !machine.pendingTimers().isEmpty(); i++) {
      RecordedCall wakeUp = RecordedCall.wakeUp(model.version(), machine.formatVersion(), originMs);
      apply(wakeUp, Math.max(timeMs, machine.wakeAtMs()));
    }
  }

  private void ask(Frame query) {
    if (hasStopped) {
      return;
    }
    String name = format("query '%s'", query.tag());
    observe(
        name,
        () -> {
          Buffer reply = Outcomes.require(machine.query(query.toBuffer()), "the query fails");
          return new Output(reply, List.of());
        });
    called.add(name);
  }

  private void apply(RecordedCall call, long atMs) {
    if (hasStopped) {
      return;
    }
    timeMs = atMs;
    originMs = call.originMs();
    Map<String, Long> timersBefore = machine.pendingTimers();
    List<String> due =
        timersBefore.keySet().stream()
            .filter(write -> timersBefore.get(write) <= atMs)
            .sorted()
            .toList();
    boolean onlyFiresTimers = call.write() == null && !due.isEmpty();
    RecordedCall moved = call.at(++index, atMs);
    observe(
        onlyFiresTimers ? String.join(" with ", due) : call.subject(),
        () -> {
          RecordedCall applied = moved.applyTo(model, machine);
          return new Output(applied.reply(), applied.events());
        });

    if (isConverted()) {
      called.add(call.subject());
      called.addAll(due);
      machine.pendingTimers().keySet().stream()
          .filter(write -> !timersBefore.containsKey(write))
          .forEach(scheduled::add);
      machine
          .evaluation()
          .tasks()
          .view()
          .waitingTags()
          .forEach(tag -> scheduled.add(ServiceCheck.nameOf(tag)));
    }
  }

  /** Returns whether the model itself runs, and not an earlier one that it converts. */
  private boolean isConverted() {
    return machine.running() == model;
  }

  /** Runs one call under the probe, and records its result. */
  private void observe(String name, Supplier<Output> call) {
    if (isConverted()) {
      machine.rows().probe(probe);
    }
    Output output = outputOf(call);
    Result result = new Result(name, output, machine.wakeAtMs(), probe.take());
    results.add(result);
    hasStopped = isLast.test(results.size() - 1, result);
  }

  private static Output outputOf(Supplier<Output> call) {
    try {
      return call.get();
    } catch (RuntimeException | AssertionError failure) {
      return new Output(Buffer.buffer(failure.getClass().getName()), List.of());
    }
  }
}
