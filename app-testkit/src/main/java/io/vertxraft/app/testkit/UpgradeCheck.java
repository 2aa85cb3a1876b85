package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.SnapshotReader;
import io.vertxraft.app.impl.json.Description;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.Outcomes;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Runs an upgrade from a recorded release to a model, and the rollback. A problem is named after
 * its subject, and only the first one of each name is kept.
 */
final class UpgradeCheck {
  private static final String STATE = ModelRelease.STATE;

  private final ModelRelease release;
  private final Model<?> next;

  /** The types of the two releases, with the paths of their JSON. */
  private final Map<String, Map<String, String>> recordedTypes;

  private final Map<String, Map<String, String>> types;
  private final boolean isRaised;

  private final List<String> changes = new ArrayList<>();
  private final Map<String, String> upgrade = new LinkedHashMap<>();
  private final Map<String, String> rollback = new LinkedHashMap<>();

  UpgradeCheck(ModelRelease release, Model<?> next) {
    this.release = release;
    this.next = next;
    Map<String, Map<String, String>> jsonPaths =
        ModelRelease.describe(next, Description::jsonPaths);
    this.types = inJson(ModelRelease.describe(next, Description::types), jsonPaths);
    this.recordedTypes =
        inJson(release.types, Objects.requireNonNullElse(release.jsonPaths, jsonPaths));
    this.isRaised = next.version() > release.version;
  }

  private static Map<String, Map<String, String>> inJson(
      Map<String, Map<String, String>> types, Map<String, Map<String, String>> jsonPaths) {
    Map<String, Map<String, String>> result = new TreeMap<>();
    types.forEach(
        (name, kinds) -> {
          Map<String, String> moved = new TreeMap<>(jsonPaths.getOrDefault(name, Map.of()));
          moved.keySet().retainAll(kinds.keySet());
          Map<String, String> json = new TreeMap<>(kinds);
          json.keySet().removeAll(moved.keySet());
          moved.forEach((from, to) -> json.put(to, kinds.get(from)));
          result.put(name, json);
        });
    return result;
  }

  UpgradeReport run() {
    if (next.version() != release.version) {
      changes.add(format("the version changes from %d to %d", release.version, next.version()));
    }
    if (next.version() < release.version) {
      upgrade.put(
          "version", format("the version must not fall: call version(%d)", release.version));
    }
    compareTypes();
    if (release.isTransactional() || (next.isTransactional() && !isConverted())) {
      checkLoad();
    } else if (isConverted()) {
      checkConversion(next.at(release.version));
    } else {
      compareStates(next);
    }
    return new UpgradeReport(changes, named(upgrade), named(rollback));
  }

  /** Applies the checks with which a member of a transactional model starts, and reads the rows. */
  private void checkLoad() {
    ModelStateMachine<?> machine = new ModelStateMachine<>(next, Worker.INLINE);
    boolean loads = load(machine);
    Throwable misfit = loads ? machine.rehearse(machine.formatVersion()).cause() : null;
    if (misfit != null) {
      upgrade.put(STATE, misfit.getMessage());
    }
    if (release.isTransactional() && next.isTransactional()) {
      boolean hasRows = loads && machine.running() == next;
      new TransactionalCheck(release, next, changes, upgrade, rollback)
          .run(hasRows ? machine : null);
      if (hasRows) {
        new ServiceCheck(release, next, changes, upgrade, rollback).run(machine);
        new KeyCheck(release, next, this::both).run(machine.rows());
      }
    }
  }

  private boolean isConverted() {
    return next.at(release.version) != next;
  }

  private void checkConversion(Model<?> predecessor) {
    changes.add("state is converted");
    if (predecessor.version() < release.version) {
      upgrade.put(
          "version",
          format(
              "the earlier model of version %d would run in a group that has version %d: leave the version before after as it was, and set a higher one behind it",
              predecessor.version(), release.version));
      return;
    }
    // Until the switch, the predecessor must be able to replace the recorded release.
    UpgradeCheck before = new UpgradeCheck(release, predecessor);
    before.run();
    before.upgrade.forEach(upgrade::putIfAbsent);
    before.rollback.forEach(rollback::putIfAbsent);
    if (next.isTransactional()) {
      // Its handlers need not repeat the results, so only the steps before it are run.
      return;
    }
    new ConversionCheck<>(
            release,
            next,
            (recorded, again) -> hasSameReply(recorded, again) && hasSameEvents(recorded, again),
            upgrade::putIfAbsent)
        .run();
  }

  private static List<String> named(Map<String, String> problems) {
    return problems.entrySet().stream()
        .map(each -> UpgradeReport.named(each.getValue(), each.getKey()))
        .toList();
  }

  private <S> void compareStates(Model<S> model) {
    ModelStateMachine<S> loaded = new ModelStateMachine<>(model, Worker.INLINE);
    ModelStateMachine<S> replayed = new ModelStateMachine<>(model, Worker.INLINE);
    boolean loads = load(loaded);
    if (!replay(replayed) || !loads) {
      return;
    }
    String difference = loaded.differenceFrom(replayed);
    if (difference == null && !haveSameOwnState(loaded, replayed)) {
      difference = "the state";
    }
    if (difference != null) {
      both(
          "replay of " + difference,
          format(
              "a replay of the log and the snapshot differ in %s: make the change depend on"
                  + " ctx.version()",
              difference));
    }
  }

  /** Compares the checksums of a model with its own format, or else its files. */
  private boolean haveSameOwnState(ModelStateMachine<?> one, ModelStateMachine<?> other) {
    Long checksum = one.stateChecksum().result();
    return checksum == null
        ? ownFiles(one).equals(ownFiles(other))
        : checksum.equals(other.stateChecksum().result());
  }

  private List<Buffer> ownFiles(ModelStateMachine<?> machine) {
    MemorySnapshot snapshot = new MemorySnapshot(1, next.version());
    Outcomes.require(machine.saveSnapshot(snapshot.writer()), "the snapshot cannot be saved");
    SnapshotReader files = snapshot.reader();
    return files.files().stream()
        .filter(name -> !name.startsWith("raft-app"))
        .map(name -> files.read(name).result())
        .toList();
  }

  private void both(String name, String problem) {
    upgrade.putIfAbsent(name, problem);
    rollback.putIfAbsent(name, problem);
  }

  private void compareTypes() {
    for (Registered<?> each : next.all()) {
      if (!recordedTypes.containsKey(each.toString())) {
        changes.add(each + " is new");
        if (each.kind() == Kind.WRITE
            && each.since() <= release.version
            && !isConverted()
            && !next.isTransactional()) {
          both(
              each.toString(),
              format(
                  "%s stops the members that do not know it: raise the version, and register it with since(%d)",
                  each, release.version + 1));
        }
      }
    }
    recordedTypes.forEach(
        (name, before) -> {
          if (name.equals(STATE) && isConverted()) {
            return;
          }
          if (name.equals(STATE) && next.isTransactional()) {
            compare(name, before, types.get(name));
          } else if (name.equals(STATE) && release.hasRows() != next.hasRows()) {
            changes.add("state changes its form");
            both(STATE, "only one of the releases has a row state: convert the state with after");
          } else if (types.containsKey(name)) {
            compare(name, before, types.get(name));
          } else if (!name.startsWith(ModelRelease.replyOf(""))) {
            changes.add(name + " is removed");
            if (next.isTransactional()
                && !name.startsWith(Kind.EVENT.toString())
                && !name.startsWith(Kind.TASK.toString())) {
              changes.add(
                  format("notice: this release rejects %s, so first stop sending it", name));
            }
          }
        });
  }

  private void compare(String name, Map<String, String> before, Map<String, String> after) {
    before.forEach(
        (path, from) -> {
          String to = after.get(path);
          if (to == null && isOutermost(path, before, after)) {
            judge(name, path, format("%s loses %s", name, path), false);
          } else if (to != null && !to.equals(from)) {
            judge(
                name,
                path,
                format(
                    "%s changes %s from %s to %s",
                    name, path.isEmpty() ? "its type" : path, from, to),
                name.equals(STATE) && next.hasRows() && Schema.holds(to, from));
          }
        });
    after.keySet().stream()
        .filter(path -> !before.containsKey(path) && isOutermost(path, after, before))
        .forEach(path -> judge(name, path, format("%s gains %s", name, path), true));
  }

  /** Judges a change of a type, whether or not a recorded call reaches it. */
  private void judge(String type, String path, String change, boolean readsOld) {
    changes.add(change);
    String name = type + path;
    if (next.isTransactional()) {
      // A member rejects what it cannot decode, and TransactionalCheck judges the rows.
      boolean isLost = type.equals(STATE) && !types.get(STATE).containsKey(path);
      if (type.equals(STATE)
          && !recordedTypes.get(STATE).containsKey(path)
          && AddedComponent.ownerOf(path) != null) {
        changes.add(AddedComponent.notice(path, types.get(STATE)));
      }
      if (isLost && !next.schema().discards(path)) {
        upgrade.putIfAbsent(
            name,
            change
                + ", which stored rows may have: restore it, retire and then discard a component, or"
                + " accept this problem if no row has the constant or subtype");
      }
      if (!readsOld && !type.equals(STATE)) {
        both(
            name,
            change
                + (type.startsWith(Kind.TASK.toString())
                    ? ", but waiting tasks"
                    : ", but callers and timers")
                + " have the old form: keep it, and add a new one. To change only the rows, give the call a class of its own with the same JSON");
      } else if (type.startsWith(Kind.TASK.toString())) {
        both(
            name,
            change
                + ", which waiting tasks lack, and with which the recorded release fails a task:"
                + " set it only in the release after this one, and accept this problem if this one"
                + " neither sets nor requires it"
                + unsetUntil(path));
      } else if (isCall(type) && AddedComponent.ownerOf(path) != null) {
        changes.add(
            format(
                "notice: the recorded release rejects %s if %s is set%s",
                type, path, unsetUntil(path)));
      }
      return;
    }
    if (type.startsWith(Kind.WRITE.toString()) && readsOld) {
      both(
          name,
          change
              + ", which stops the members that do not know it once it is set: send it only after all are upgraded, and accept this problem"
              + unsetUntil(path));
    } else if (type.startsWith(Kind.WRITE.toString())) {
      both(
          name,
          change
              + ", but the log and the other members have the old form: keep it, and register a new write");
    } else if (type.startsWith(Kind.QUERY.toString())) {
      both(name, change + ", but callers have the old form: keep it, and register a new query");
    } else if (!type.equals(STATE) && !readsOld) {
      both(name, change + ", which readers of the old form expect: keep it, and add a new one");
    } else if (!isRaised) {
      both(name, change + ", so the members no longer agree: raise the version");
    } else if (!readsOld) {
      both(
          name,
          change
              + ", so the two releases cannot load each other's snapshots: convert the state with after");
    }
  }

  private static boolean isCall(String type) {
    return type.startsWith(Kind.WRITE.toString()) || type.startsWith(Kind.QUERY.toString());
  }

  /** Returns the sentence that follows the text about a new component; none for another path. */
  private static String unsetUntil(String path) {
    return AddedComponent.ownerOf(path) == null
        ? ""
        : ". A boxed false or 0, an empty text and an empty collection are values: send null, or the"
            + " zero of a primitive type, until the rollout has ended";
  }

  /** Returns whether no shorter path of {@code own} is missing from {@code other} too. */
  static boolean isOutermost(String path, Map<String, String> own, Map<String, String> other) {
    return IntStream.range(1, path.length())
        .filter(at -> ".[(=".indexOf(path.charAt(at)) >= 0)
        .mapToObj(at -> path.substring(0, at))
        .noneMatch(parent -> own.containsKey(parent) && !other.containsKey(parent));
  }

  private boolean load(ModelStateMachine<?> machine) {
    try {
      Outcomes.require(
          machine.loadSnapshot(release.snapshot.reader()), "the snapshot cannot be loaded");
      return true;
    } catch (AssertionError e) {
      upgrade.put("load", e.getMessage());
      return false;
    }
  }

  /** Returns false if a call would stop a member. */
  private boolean replay(ModelStateMachine<?> machine) {
    for (RecordedCall recorded : release.log) {
      RecordedCall replayed;
      try {
        replayed = recorded.applyTo(next, machine);
      } catch (AssertionError e) {
        upgrade.put(
            "replay of " + recorded.subject(),
            format(
                "%s cannot be replayed: %s",
                recorded.describe(), e.getCause() == null ? e.getMessage() : rootMessage(e)));
        return false;
      }
      if (!hasSameReply(recorded, replayed)) {
        differs(recorded, "reply", "another reply");
      }
      if (!hasSameEvents(recorded, replayed)) {
        differs(recorded, "events", "other events");
      }
      compareChecksum(recorded, machine);
    }
    return true;
  }

  private void differs(RecordedCall call, String part, String result) {
    both(
        format("%s of %s", part, call.subject()),
        format(
            "a replay of %s gives %s: make the change depend on ctx.version()",
            call.describe(), result));
  }

  /**
   * Members compare their checksums only if they have the same version. Rows must stay the same
   * until the switch even so: the recorded release can then load them.
   */
  private void compareChecksum(RecordedCall call, ModelStateMachine<?> machine) {
    String before = release.checksums.get(Long.toString(call.index()));
    boolean isComparable =
        next.version() == release.version || (release.hasRows() && next.hasRows());
    String after = before == null || !isComparable ? null : ModelRelease.checksumOf(machine);
    if (after != null && !after.equals(before)) {
      both(
          "checksum",
          format(
              "the state has another checksum after %s, so an upgraded member is reported as diverged: %s",
              call.describe(),
              isRaised ? "make the change depend on ctx.version()" : "raise the version"));
    }
  }

  private static String rootMessage(AssertionError failure) {
    Throwable cause = failure.getCause();
    return (cause.getCause() == null ? cause : cause.getCause()).getMessage();
  }

  private boolean hasSameReply(RecordedCall recorded, RecordedCall replayed) {
    Buffer before = recorded.reply();
    Buffer after = replayed.reply();
    if (before.equals(after) || recorded.write() == null) {
      return true;
    }
    CommandRefusedException refused = CommandRefusedException.in(before);
    CommandRefusedException again = CommandRefusedException.in(after);
    if (refused != null || again != null) {
      return refused != null && again != null && refused.kind().equals(again.kind());
    }
    String name = ModelRelease.replyOf(next.tagged(Kind.WRITE, recorded.write().tag()).toString());
    // A status byte precedes the value.
    return before.getByte(0) == after.getByte(0)
        && agree(name, before.slice(1, before.length()), after.slice(1, after.length()));
  }

  private boolean hasSameEvents(RecordedCall recorded, RecordedCall replayed) {
    return recorded.events().size() == replayed.events().size()
        && IntStream.range(0, recorded.events().size())
            .allMatch(
                at -> {
                  Frame before = recorded.events().get(at);
                  Frame after = replayed.events().get(at);
                  return before.tag().equals(after.tag())
                      && agree(
                          next.tagged(Kind.EVENT, after.tag()).toString(),
                          before.payload(),
                          after.payload());
                });
  }

  /** A value whose type has changed is compared in the properties that both releases have. */
  private boolean agree(String name, Buffer before, Buffer after) {
    try {
      return before.equals(after)
          || (!types.get(name).equals(recordedTypes.get(name))
              && agree(before.toJsonValue(), after.toJsonValue()));
    } catch (DecodeException notJson) {
      return false;
    }
  }

  private static boolean agree(Object before, Object after) {
    if (before instanceof JsonObject one && after instanceof JsonObject other) {
      return one.fieldNames().stream()
          .filter(other::containsKey)
          .allMatch(key -> agree(one.getValue(key), other.getValue(key)));
    }
    if (before instanceof JsonArray one && after instanceof JsonArray other) {
      return one.size() == other.size()
          && IntStream.range(0, one.size())
              .allMatch(at -> agree(one.getValue(at), other.getValue(at)));
    }
    return Objects.equals(before, after);
  }
}
