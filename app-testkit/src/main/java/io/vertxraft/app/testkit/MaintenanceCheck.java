package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.evolution.StatePart;
import io.vertxraft.app.impl.evolution.StateProbe.Access;
import io.vertxraft.app.impl.evolution.Substitution;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.testkit.RecordedUse.Kind;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Checks that each of two releases maintains what the other reads, because they lead in turn. It
 * repeats the recorded calls with the next release.
 */
final class MaintenanceCheck {
  private final Model<?> next;
  private final Replay.Script script;
  private final ReleaseFacts facts;
  private final BiConsumer<String, String> problems;
  private final Replay complete;

  /** Creates a check that reports each problem with its path. */
  MaintenanceCheck(
      Model<?> next,
      List<RecordedCall> log,
      ReleaseFacts facts,
      BiConsumer<String, String> problems) {
    this.next = next;
    this.script = new Replay.Script(next, log, facts.reads());
    this.facts = facts;
    this.problems = problems;
    this.complete = Replay.of(script);
  }

  void run(Predicate<String> isAdded) {
    for (StatePart part : StatePart.of(next.schema())) {
      List<String> writers = complete.callsThat(part::isMaintainedIn);
      for (String path : part.paths()) {
        RecordedUse use = facts.uses().get(path);
        // Two readings of a clock are sometimes equal, so a component would seem to be left alone.
        if (use != null && (facts.unrepeatable() == null || part.isContainer())) {
          checkStillMaintained(path, use, writers);
        }
        if (use == null && isAdded.test(path) && !writers.isEmpty()) {
          // New logic may read a new component, so other values would prove nothing.
          checkNotYetRead(path, Substitution.ofAbsence(part));
        } else if (use != null && use.isUnread() && !use.writers().containsAll(writers)) {
          boolean wasSet = use.kind() != Kind.NEVER_SET;
          checkNotYetRead(
              path, wasSet ? Substitution.ofSamples(part) : List.of(Substitution.unset(part)));
        }
      }
    }
  }

  /**
   * For example, {@code leave} still removes the user, but no longer the entry in the map of
   * addresses. A call that changes nothing any more leaves no part outdated.
   */
  private void checkStillMaintained(String path, RecordedUse use, List<String> writers) {
    List<String> stopped = new ArrayList<>(use.writers());
    stopped.removeAll(writers);
    stopped.retainAll(complete.callsThat(Access::hasChanges));
    if (!stopped.isEmpty() && !facts.showsUnused(use)) {
      problems.accept(
          path,
          format(
              "this release no longer maintains %s in %s, and the recorded release %s: first deploy"
                  + " a release that still writes it, but does not read it, or accept this problem"
                  + " if the logic has changed on purpose",
              path,
              String.join(" and ", stopped),
              use.kind() == Kind.READ ? "reads it in " + use.call() : "may depend on it"));
    }
  }

  /**
   * For example, {@code balance} gives the recorded reply only if the new {@code credit} is up to
   * date. A call with another result than the recorded one has new logic, which is not judged.
   */
  private void checkNotYetRead(String path, List<Substitution> outdated) {
    List<Integer> recorded = facts.outputs();
    List<Integer> own = complete.checksums();
    for (Substitution each : outdated) {
      List<Integer> without = Replay.with(script, each).checksums();
      for (int i = 0; i < Math.min(recorded.size(), Math.min(own.size(), without.size())); i++) {
        if (own.get(i).equals(recorded.get(i)) && !without.get(i).equals(recorded.get(i))) {
          problems.accept(
              path,
              format(
                  "this release needs %s in %s, and the recorded release does not maintain it: first"
                      + " deploy a release that writes it, but does not read it, and run a backfill",
                  path, complete.results().get(i / Replay.CHECKSUMS_PER_CALL).call()));
          return;
        }
      }
    }
  }
}
