package io.vertxraft.app.testkit;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.evolution.StatePart;
import io.vertxraft.app.impl.evolution.StateProbe;
import io.vertxraft.app.impl.evolution.Substitution;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The outcome of repeating a transactional model's recorded calls; see {@link ReplayRun}.
 *
 * @param called the handlers that have run, named like a {@code Registered} or a {@link
 *     RecordedCall}
 * @param scheduled the writes that a handler has scheduled, and the tasks that one has enqueued
 */
record Replay(List<Result> results, Set<String> called, Set<String> scheduled) {
  static final int CHECKSUMS_PER_CALL = 2;

  /** A query, with the number of log entries before it. */
  record Read(int position, Frame query) {}

  /** What a call has returned and emitted. A failure is represented by the name of its class. */
  record Output(Buffer reply, List<Frame> events) {}

  /** The results of one call. */
  record Result(String call, Output output, long wakeAtMs, StateProbe.Access access) {}

  /** The recorded calls, and the model that repeats them. */
  record Script(Model<?> model, List<RecordedCall> log, List<Read> reads) {}

  /** Repeats the calls, and stores the rows of the handlers. */
  static Replay of(Script script) {
    return new ReplayRun(script, StateProbe.observing()).toEnd();
  }

  /** Repeats the calls, and stores other values in one part of the state. */
  static Replay with(Script script, Substitution substitution) {
    return new ReplayRun(script, StateProbe.substituting(substitution)).toEnd();
  }

  /** Names the first call that has other results when the script of this replay runs again. */
  Optional<String> firstUnrepeatableCall(Script script) {
    return firstDifference(script, StateProbe.observing());
  }

  /** Names the first call that has other results when the script runs with a substitution. */
  Optional<String> firstCallChangedBy(Script script, Substitution substitution) {
    return firstDifference(script, StateProbe.substituting(substitution));
  }

  /** Returns false if repeatable calls would store exactly the same rows with a substitution. */
  boolean isAffectedBy(Substitution substitution) {
    return results.stream().map(Result::access).anyMatch(substitution::affects);
  }

  /** Stops the other run at that call, because later ones might never end with its values. */
  private Optional<String> firstDifference(Script script, StateProbe probe) {
    BiPredicate<Integer, Result> differs =
        (position, other) ->
            position >= results.size() || !areAlike(other, results.get(position), probe);
    List<Result> others = new ReplayRun(script, probe).until(differs).results();

    int last = others.size() - 1;
    if (last >= 0 && differs.test(last, others.get(last))) {
      return Optional.of(others.get(last).call());
    }
    // The other run may have had fewer timers to fire.
    return results.stream().skip(others.size()).map(Result::call).findFirst();
  }

  private static boolean areAlike(Result one, Result other, StateProbe probe) {
    return one.output().equals(other.output())
        && one.wakeAtMs() == other.wakeAtMs()
        && probe.haveSameChanges(one.access(), other.access());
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
}
