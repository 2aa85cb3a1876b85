package io.vertxraft.app.testkit;

import io.vertxraft.app.impl.managed.StatePart;
import io.vertxraft.app.impl.managed.StateProbe;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One repetition of a transactional model's recorded calls, possibly without a part of the state.
 * The calls run twice, so that each also meets existing rows, and then the pending timers fire.
 */
final class Replay {
  /** Ends the timers that schedule themselves. */
  private static final int WAKE_UPS_MAX = 100;

  /** A query, with the number of log entries before it. */
  record Read(int position, Frame query) {}

  /**
   * The results of one call.
   *
   * @param output its reply and events, or its failure
   */
  record Result(String call, Object output, StateProbe.Access access) {}

  final List<Result> results = new ArrayList<>();

  /** The handlers that have run, named like a {@code Registered} or a {@link RecordedCall}. */
  final Set<String> called = new TreeSet<>();

  /** The writes that the handler of another call has scheduled. */
  final Set<String> scheduled = new TreeSet<>();

  private final Model<?> model;
  private final ModelStateMachine<?> machine;
  private final StatePart withheld;
  private final StateProbe probe;
  private final Replay expected;
  private String difference;
  private long index;
  private long timeMs;

  /**
   * Creates a replay that has not run.
   *
   * @param withheld the part that is never stored, or null
   * @param expected the replay with which this one is compared, or null
   */
  Replay(Model<?> model, StatePart withheld, Replay expected) {
    this.model = model;
    this.machine = new ModelStateMachine<>(model, Worker.INLINE);
    this.withheld = withheld;
    this.probe = new StateProbe(withheld);
    this.expected = expected;
  }

  /** Runs the calls, and names the first whose results are not the expected ones; or null. */
  String run(List<RecordedCall> log, List<Read> reads) {
    runOnce(log, reads, false);
    runOnce(log, reads, true);
    for (int i = 0; i < WAKE_UPS_MAX && !machine.pendingTimers().isEmpty(); i++) {
      RecordedCall wakeUp =
          new RecordedCall(0, 0, 0, model.version(), machine.formatVersion(), null, null, null);
      apply(wakeUp, Math.max(timeMs, machine.wakeAtMs()));
    }
    boolean hasEndedEarly = expected != null && results.size() < expected.results.size();
    return difference == null && hasEndedEarly
        ? expected.results.get(results.size()).call()
        : difference;
  }

  /** Returns what the rows that some of the calls have stored show about a part. */
  StatePart.Evidence evidenceOf(StatePart part, Predicate<String> calls) {
    return part.evidenceIn(
        results.stream().filter(result -> calls.test(result.call())).map(Result::access));
  }

  private void runOnce(List<RecordedCall> log, List<Read> reads, boolean isRepeated) {
    long startMs = timeMs;
    int position = 0;
    for (Read read : reads) {
      applyAll(log.subList(position, read.position()), startMs, isRepeated);
      position = read.position();
      String query = model.tagged(Kind.QUERY, read.query().tag()).toString();
      observe(query, () -> machine.query(read.query().toBuffer()).result());
      called.add(query);
    }
    applyAll(log.subList(position, log.size()), startMs, isRepeated);
  }

  /** The calls from before a conversion cannot be repeated after it. */
  private void applyAll(List<RecordedCall> calls, long startMs, boolean isRepeated) {
    calls.stream()
        .filter(call -> !isRepeated || model.at(call.version()) == model)
        .forEach(call -> apply(call, startMs + call.timeMs()));
  }

  private void apply(RecordedCall call, long atMs) {
    timeMs = atMs;
    Map<String, Long> timers = expected == null ? machine.pendingTimers() : Map.of();
    RecordedCall moved = call.at(++index, atMs);
    observe(
        call.subject(),
        () -> {
          RecordedCall applied = moved.applyTo(model, machine);
          return List.of(applied.reply(), applied.events());
        });
    if (expected == null && machine.running() == model) {
      called.add(call.subject());
      timers.keySet().stream().filter(write -> timers.get(write) <= atMs).forEach(called::add);
      machine.pendingTimers().keySet().stream()
          .filter(write -> !timers.containsKey(write) && !write.equals(call.subject()))
          .forEach(scheduled::add);
    }
  }

  private void observe(String call, Supplier<Object> run) {
    if (difference != null) {
      return;
    }
    if (machine.running() == model) {
      machine.rows().probe(probe);
    }
    Object output;
    try {
      output = List.of(run.get(), machine.wakeAtMs());
    } catch (RuntimeException | AssertionError failure) {
      output = failure.getClass();
    }
    results.add(new Result(call, output, probe.take()));
    if (expected != null && !isExpected(results.size() - 1)) {
      difference = call;
    }
  }

  private boolean isExpected(int position) {
    if (position >= expected.results.size()) {
      return false;
    }
    Result own = results.get(position);
    Result other = expected.results.get(position);
    return own.output().equals(other.output())
        && own.access().hasSameChanges(other.access(), withheld);
  }
}
