package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.evolution.StatePart;
import io.vertxraft.app.impl.evolution.StateProbe;
import io.vertxraft.app.impl.evolution.Substitution;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.impl.Outcomes;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One repetition of a transactional model's recorded calls, possibly with a {@link Substitution}.
 * The calls run twice, so that each also meets existing rows, and then the pending timers fire.
 */
final class Replay {
  /** Ends the timers that schedule themselves. */
  private static final int WAKE_UPS_MAX = 100;

  static final int CHECKSUMS_PER_CALL = 2;

  /** A query, with the number of log entries before it. */
  record Read(int position, Frame query) {}

  /** What a call has returned and emitted. A failure is represented by the name of its class. */
  record Output(Buffer reply, List<Frame> events) {}

  /** The results of one call. */
  record Result(String call, Output output, long wakeAtMs, StateProbe.Access access) {}

  final List<Result> results = new ArrayList<>();

  /** The handlers that have run, named like a {@code Registered} or a {@link RecordedCall}. */
  final Set<String> called = new TreeSet<>();

  /** The writes that a handler has scheduled. */
  final Set<String> scheduled = new TreeSet<>();

  private final Model<?> model;
  private final ModelStateMachine<?> machine;
  private final StateProbe probe;
  private final Replay expected;
  private String difference;
  private long index;
  private long timeMs;

  /**
   * Creates a replay that has not run.
   *
   * @param substitution null to store the rows of the handlers
   * @param expected the replay with which this one is compared, or null
   */
  Replay(Model<?> model, Substitution substitution, Replay expected) {
    this.model = model;
    this.machine = new ModelStateMachine<>(model, Worker.INLINE);
    this.probe = new StateProbe(substitution);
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

  /** Returns a checksum of each call's reply, and one of its events, for a release's file. */
  List<Integer> checksums() {
    List<Integer> checksums = new ArrayList<>();
    for (Result each : results) {
      checksums.add((each.call() + RecordedCall.text(each.output().reply())).hashCode());
      checksums.add(
          each.output().events().stream().map(RecordedCall::toJson).toList().toString().hashCode());
    }
    return checksums;
  }

  /** Returns what the stored rows show about a part. */
  StatePart.Evidence evidenceOf(StatePart part) {
    return part.evidenceIn(results.stream().map(Result::access));
  }

  /** Names the calls of which at least one has used the rows in some way. */
  List<String> callsThat(Predicate<StateProbe.Access> use) {
    return results.stream()
        .filter(result -> use.test(result.access()))
        .map(Result::call)
        .distinct()
        .sorted()
        .toList();
  }

  private void runOnce(List<RecordedCall> log, List<Read> reads, boolean isRepeated) {
    long startMs = timeMs;
    int position = 0;
    for (Read read : reads) {
      applyAll(log.subList(position, read.position()), startMs, isRepeated);
      position = read.position();
      String query = format("query '%s'", read.query().tag());
      observe(query, () -> new Output(ask(read.query()), List.of()));
      called.add(query);
    }
    applyAll(log.subList(position, log.size()), startMs, isRepeated);
  }

  private Buffer ask(Frame query) {
    return Outcomes.require(machine.query(query.toBuffer()), "the query fails");
  }

  /** The calls from before a conversion cannot be repeated after it. */
  private void applyAll(List<RecordedCall> calls, long startMs, boolean isRepeated) {
    calls.stream()
        .filter(call -> !isRepeated || model.at(call.version()) == model)
        .forEach(call -> apply(call, startMs + call.timeMs()));
  }

  private void apply(RecordedCall call, long atMs) {
    if (difference != null) {
      return;
    }
    timeMs = atMs;
    Map<String, Long> timers = machine.pendingTimers();
    List<String> due =
        timers.keySet().stream().filter(write -> timers.get(write) <= atMs).sorted().toList();
    RecordedCall moved = call.at(++index, atMs);
    observe(
        call.write() == null && !due.isEmpty() ? String.join(" with ", due) : call.subject(),
        () -> {
          RecordedCall applied = moved.applyTo(model, machine);
          return new Output(applied.reply(), applied.events());
        });
    if (machine.running() == model) {
      called.add(call.subject());
      called.addAll(due);
      machine.pendingTimers().keySet().stream()
          .filter(write -> !timers.containsKey(write))
          .forEach(scheduled::add);
    }
  }

  private void observe(String call, Supplier<Output> run) {
    if (difference != null) {
      return;
    }
    if (machine.running() == model) {
      machine.rows().probe(probe);
    }
    Output output;
    try {
      output = run.get();
    } catch (RuntimeException | AssertionError failure) {
      output = new Output(Buffer.buffer(failure.getClass().getName()), List.of());
    }
    results.add(new Result(call, output, machine.wakeAtMs(), probe.take()));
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
        && own.wakeAtMs() == other.wakeAtMs()
        && probe.haveSameChanges(own.access(), other.access());
  }
}
