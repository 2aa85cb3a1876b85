package io.vertxraft.app.testkit;

import static io.vertxraft.app.testkit.ModelRelease.STATE;
import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.evolution.StatePart;
import io.vertxraft.app.impl.evolution.StatePart.Evidence;
import io.vertxraft.app.impl.evolution.StoredTypes;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.testkit.RecordedUse.Kind;
import io.vertxraft.app.testkit.impl.IndexCheck;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.app.testkit.impl.RecordedIndex;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that two transactional releases can share their rows and timers. A change that needs a
 * fact which the record lacks is a problem too.
 */
final class TransactionalCheck {
  static final String EARLIER_LIBRARY =
      "an earlier library has written the record: record that release again with this library";

  private final Model<?> next;
  private final List<RecordedCall> log;

  /** Null if an earlier library has written the record. */
  private final ReleaseFacts facts;

  /** The kinds of the two states by path. */
  private final Map<String, String> before;

  private final Map<String, String> after;
  private final Set<String> removedWrites = new TreeSet<>();
  private final List<String> changes;
  private final Map<String, String> upgrade;
  private final Map<String, String> rollback;

  /** What the recorded snapshot declares; null if the next release cannot load it. */
  private StoredTypes declared;

  /** Creates a check that adds to the changes, and to the problems by name. */
  TransactionalCheck(
      ModelRelease release,
      Model<?> next,
      List<String> changes,
      Map<String, String> upgrade,
      Map<String, String> rollback) {
    this.next = next;
    this.log = release.log;
    this.facts = release.facts;
    this.before = release.types.get(STATE);
    this.after = next.schema().kinds();
    this.changes = changes;
    this.upgrade = upgrade;
    this.rollback = rollback;
    release.types.keySet().stream()
        .filter(name -> name.startsWith(Registered.Kind.WRITE.toString()))
        .forEach(removedWrites::add);
    next.all().forEach(each -> removedWrites.remove(each.toString()));
  }

  /**
   * Runs the checks.
   *
   * @param loaded the next release with the recorded snapshot; null if it cannot load that
   */
  void run(ModelStateMachine<?> loaded) {
    declared = loaded == null ? null : loaded.rows().types();
    before.keySet().stream().filter(path -> !path.isEmpty()).forEach(this::checkRecordedPath);
    new NewValuesCheck(before, new Replay.Script(next, log, List.of()))
        .run(rollback::put, this::both);
    if (loaded != null) {
      checkCalls(loaded.rows());
      checkTimers(loaded);
      checkRows(loaded.rows());
      checkAddedComponents(loaded.rows());
      checkDiscards(loaded.rows());
      checkIndexes(loaded.rows());
    }
  }

  private void both(String name, String problem) {
    upgrade.put(name, problem);
    rollback.put(name, problem);
  }

  private void checkRecordedPath(String path) {
    String kind = after.get(path);
    if (kind == null && isOutermostComponent(path, before, after)) {
      checkRemoval(path);
    } else if (kind != null && !Schema.holds(kind, before.get(path))) {
      both(
          STATE + path,
          format(
              "%s cannot hold every stored value as a %s: restore %s, and first deploy a release"
                  + " that adds a component or map with a new name and writes both",
              path, kind, before.get(path)));
    }
  }

  private static boolean isOutermostComponent(
      String path, Map<String, String> own, Map<String, String> other) {
    return AddedComponent.ownerOf(path) != null && UpgradeCheck.isOutermost(path, own, other);
  }

  /**
   * Members of the recorded release still run, and meet rows in which the path is unset or stale.
   */
  private void checkRemoval(String path) {
    String problem = problemOfRemoval(path, facts == null ? null : facts.uses().get(path));
    if (problem != null) {
      both("use of " + STATE + path, problem);
    }
  }

  /** A recorded call can only refute that its release has retired the path. */
  private String problemOfRemoval(String path, RecordedUse use) {
    String between = "first deploy a release that retires it and does not read it";
    if (AddedComponent.isInKeyOrElement(path, before, Set.of("set"))) {
      return format("%s distinguishes the keys or set elements: restore it", path);
    } else if (use != null && use.kind() == Kind.REQUIRED) {
      return format(
          "the recorded release cannot read a row in which %s is unset: %s, and whose constructor"
              + " accepts null, 0 or false in it",
          path, between);
    } else if (use != null && use.kind() == Kind.READ) {
      return format(
          "the recorded release reads %s in %s, and this release no longer writes it: %s",
          path, use.call(), between);
    }
    if (declared != null && declared.areUsesKnown()) {
      return declared.isRetired(path)
          ? null
          : format("the recorded release has not retired %s: %s", path, between);
    } else if (use == null || !facts.showsUnused(use)) {
      return format(
          "this release no longer writes %s, and the record does not state whether its release has"
              + " retired it: record that release again with this library and a write, or accept"
              + " this problem if it neither reads nor requires it",
          path);
    }
    changes.add(
        format(
            "notice: no recorded call depends on %s, but the record is from a library without"
                + " retire. If that release has since led with this library, first deploy one that"
                + " retires it",
            path));
    return null;
  }

  /** Says why the record does not show what all handlers do, with the remedy; or returns null. */
  static String gapIn(ReleaseFacts facts) {
    if (facts == null) {
      return EARLIER_LIBRARY;
    }
    String uncalled = String.join(", ", facts.uncalled());
    return uncalled.isEmpty()
        ? null
        : format("the record lacks %s: record a call of each", uncalled);
  }

  private void checkCalls(ManagedState<?> rows) {
    if (facts == null) {
      checkStillSet(rows);
    } else {
      new MaintenanceCheck(next, log, facts, (path, text) -> both("use of " + STATE + path, text))
          .run(this::isAdded);
    }
    if (facts == null || facts.unrepeatable() != null) {
      changes.add(
          "notice: the check could not establish whether each write maintains what the other"
              + " release reads, because "
              + (facts == null ? EARLIER_LIBRARY : unrepeatable()));
    }
  }

  private String unrepeatable() {
    return format(
        "%s has other results when it is repeated: use the time and the random numbers of its"
            + " context, or record the release with a fixed clock and seed",
        facts.unrepeatable());
  }

  /**
   * If the calls repeat their replies, but set no value that the rows have, it counts as removed.
   */
  private void checkStillSet(ManagedState<?> rows) {
    Replay replay = Replay.of(new Replay.Script(next, log, List.of()));
    for (int i = 0; i < log.size(); i++) {
      boolean isConverted = next.at(log.get(i).version()) != next;
      if (isConverted || !log.get(i).reply().equals(replay.results().get(i).output().reply())) {
        return;
      }
    }
    for (StatePart part : StatePart.of(next.schema())) {
      if (replay.evidenceOf(part) == Evidence.NEVER_SET && evidenceOf(part, rows).isSet()) {
        part.paths().stream().filter(before::containsKey).forEach(this::checkRemoval);
      }
    }
  }

  private static Evidence evidenceOf(StatePart part, ManagedState<?> rows) {
    return part.evidenceIn(rows.schema(), container -> rows.table(container).rows());
  }

  private void checkTimers(ModelStateMachine<?> loaded) {
    for (String write : removedWrites) {
      if (loaded.pendingTimers().containsKey(write)
          || (facts != null && facts.scheduled().contains(write))) {
        upgrade.put(
            "timers of " + write,
            format(
                "%s is removed, but the recorded release has timers of it: first deploy a release"
                    + " that handles it and does not schedule it, until those timers have fired",
                write));
      } else if (gapIn(facts) != null) {
        upgrade.put(
            "timers of " + write,
            format(
                "%s is removed, and the check could not establish whether the recorded release"
                    + " schedules it, because %s, or accept this problem if no timer of it is left",
                write, gapIn(facts)));
      }
    }
  }

  private void checkRows(ManagedState<?> rows) {
    rows.undecodable()
        .forEach(
            (container, failure) ->
                upgrade.put(
                    upgrade.containsKey(STATE) ? "rows of " + container : STATE,
                    failure
                        + ". To require a new component, first deploy a release that accepts it"
                        + " unset, and run a backfill"));
  }

  /** A recorded row shows whether a constructor accepts an unset component, if there is one. */
  private void checkAddedComponents(ManagedState<?> rows) {
    for (StatePart part : StatePart.of(next.schema())) {
      List<String> added = part.paths().stream().filter(this::isAdded).toList();
      if (!added.isEmpty()
          && !part.isContainer()
          && evidenceOf(part, rows) == Evidence.NO_RECORD
          && !part.acceptsEmptyRecord()) {
        upgrade.put(
            "constructor of " + STATE + added.get(0),
            format(
                "the check could not establish whether the constructor accepts an unset %s, because"
                    + " no recorded row has such a record: record one, or accept this problem if"
                    + " it does",
                added.get(0)));
      }
    }
  }

  private boolean isAdded(String path) {
    return !before.containsKey(path) && isOutermostComponent(path, after, before);
  }

  /** The recorded rows lack the discarded values, which those of a group may still have. */
  private void checkDiscards(ManagedState<?> rows) {
    List<String> added = after.keySet().stream().filter(this::isAdded).toList();
    // A snapshot has the discards too, from the first call on.
    if (facts == null && !rows.types().areDeclared() && !added.isEmpty()) {
      both(
          "discards",
          format(
              "the check could not establish whether the recorded release discards one of %s,"
                  + " because %s, or accept this problem if it does not",
              added, EARLIER_LIBRARY));
    }
    for (String path : facts == null ? rows.types().withoutValues() : facts.discards()) {
      if (after.containsKey(path)) {
        both(
            "discard of " + STATE + path,
            format(
                "the recorded release discards %s, so rows may have its former values, and a"
                    + " deletion would erase the new ones: choose another name, or first run raftctl"
                    + " delete-discarded and then deploy a release that only drops the discard",
                path));
      } else if (!next.schema().discards(path)) {
        upgrade.put(
            "discard of " + STATE + path,
            format(
                "the release drops the discard of %s, and the check could not establish whether its"
                    + " values are deleted. If not, a later release with that name reads them: keep"
                    + " the discard, or run raftctl delete-discarded and accept this problem",
                path));
      }
    }
  }

  private void checkIndexes(ManagedState<?> rows) {
    List<RecordedIndex> recorded = facts == null ? null : facts.indexes();
    if (recorded != null) {
      changes.addAll(IndexTexts.changes(recorded, RecordedIndex.of(rows)));
    }
    for (IndexCheck.Finding each : new IndexCheck(rows, before.keySet(), recorded).findings()) {
      upgrade.merge(
          "index " + each.index(), IndexTexts.problem(each), (one, other) -> one + "; " + other);
    }
  }
}
