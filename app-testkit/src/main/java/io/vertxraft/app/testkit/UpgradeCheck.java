package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.SnapshotReader;
import io.vertxraft.app.impl.json.Description;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Worker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks one model against a recorded release. */
final class UpgradeCheck {
  private final ModelRelease release;
  private final Model<?> next;
  private final Map<String, Map<String, String>> types;
  private final boolean isRaised;
  private final List<String> changes = new ArrayList<>();
  private final List<String> upgrade = new ArrayList<>();
  private final List<String> rollback = new ArrayList<>();

  UpgradeCheck(ModelRelease release, Model<?> next) {
    this.release = release;
    this.next = next;
    this.types = ModelRelease.typesOf(next);
    this.isRaised = next.version() > release.version;
  }

  UpgradeReport run() {
    if (next.version() != release.version) {
      changes.add(format("the version changes from %d to %d", release.version, next.version()));
    }
    if (next.version() < release.version) {
      upgrade.add(format("the version must not fall: call version(%d)", release.version));
    }
    compareTypes();
    compareStates(next);
    return new UpgradeReport(changes, upgrade, rollback);
  }

  private <S> void compareStates(Model<S> model) {
    ModelStateMachine<S> loaded = new ModelStateMachine<>(model, Worker.INLINE);
    ModelStateMachine<S> replayed = new ModelStateMachine<>(model, Worker.INLINE);
    boolean loads = load(loaded);
    if (!replay(replayed) || !loads) {
      return;
    }
    String difference;
    try {
      difference = loaded.differenceFrom(replayed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (difference == null
        && model.stateDescription() == null
        && !haveSameOwnState(loaded, replayed)) {
      difference = "the state";
    }
    if (difference != null) {
      both(
          format(
              "a replay of the log and the snapshot differ in %s: make the change depend on"
                  + " ctx.version(), and let migrate give what the handlers give",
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
    TestModel.require(machine.saveSnapshot(snapshot.writer()), "the snapshot cannot be saved");
    SnapshotReader files = snapshot.reader();
    return files.files().stream()
        .filter(name -> !name.startsWith("raft-app"))
        .map(name -> files.read(name).result())
        .toList();
  }

  private void both(String problem) {
    upgrade.add(problem);
    rollback.add(problem);
  }

  private void compareTypes() {
    for (Registered<?> each : next.all()) {
      if (!release.types.containsKey(each.toString())) {
        changes.add(each + " is new");
        if (each.kind() == Kind.WRITE && each.since() <= release.version) {
          both(
              format(
                  "%s stops the members that do not know it: raise the version, and register it with since(%d)",
                  each, release.version + 1));
        }
      }
    }
    release.types.forEach(
        (name, before) -> {
          if (types.containsKey(name)) {
            compare(name, before, types.get(name));
          } else if (!name.startsWith(ModelRelease.replyOf(""))) {
            changes.add(name + " is removed");
          }
        });
  }

  private void compare(String name, Map<String, String> before, Map<String, String> after) {
    List<String> lost = new ArrayList<>();
    List<String> found = new ArrayList<>();
    boolean isState = name.equals(ModelRelease.STATE);
    before.forEach(
        (path, kind) -> {
          if (!after.containsKey(path) && isOutermost(path, before, after)) {
            lost.add(format("%s loses %s", name, path));
          } else if (after.containsKey(path) && !after.get(path).equals(kind)) {
            boolean loads =
                isState
                    && Description.isReadableAs(kind, after.get(path))
                    && Description.isReadableAs(after.get(path), kind);
            (loads ? found : lost)
                .add(
                    format(
                        "%s changes %s from %s to %s",
                        name, path.isEmpty() ? "its type" : path, kind, after.get(path)));
          }
        });
    after.keySet().stream()
        .filter(path -> !before.containsKey(path) && isOutermost(path, after, before))
        .forEach(path -> found.add(format("%s gains %s", name, path)));
    List<String> all = Stream.concat(lost.stream(), found.stream()).toList();
    changes.addAll(all);
    if (all.isEmpty()) {
      return;
    }
    if (name.startsWith(Kind.WRITE.toString())) {
      both(
          all.get(0)
              + ", but the log and the other members have the old form: keep it, and register a new write");
    } else if (name.startsWith(Kind.QUERY.toString())) {
      both(all.get(0) + ", but callers have the old form: keep it, and register a new query");
    } else if (!isState && !lost.isEmpty()) {
      both(lost.get(0) + ", which readers of the old form expect: keep it, and add a new one");
    } else if (!isRaised) {
      both(all.get(0) + ", so the members no longer agree: raise the version");
    } else if (!lost.isEmpty() && !next.convertsState()) {
      both(
          lost.get(0)
              + ", so the two releases cannot load each other's snapshots: convert the state with migrate");
    }
  }

  /** Returns whether no shorter path of {@code own} is missing from {@code other} too. */
  private static boolean isOutermost(
      String path, Map<String, String> own, Map<String, String> other) {
    return IntStream.range(1, path.length())
        .filter(at -> ".[(=".indexOf(path.charAt(at)) >= 0)
        .mapToObj(at -> path.substring(0, at))
        .noneMatch(parent -> own.containsKey(parent) && !other.containsKey(parent));
  }

  private boolean load(ModelStateMachine<?> machine) {
    try {
      TestModel.require(
          machine.loadSnapshot(release.snapshot.reader()), "the snapshot cannot be loaded");
      return true;
    } catch (AssertionError e) {
      upgrade.add(e.getMessage());
      return false;
    }
  }

  /** Returns false after the first call with another result, on which the later ones may depend. */
  private boolean replay(ModelStateMachine<?> machine) {
    for (RecordedCall recorded : release.log) {
      RecordedCall replayed;
      try {
        replayed = recorded.applyTo(next, machine);
      } catch (AssertionError e) {
        upgrade.add(
            format(
                "%s cannot be replayed: %s",
                recorded.describe(), e.getCause() == null ? e.getMessage() : rootMessage(e)));
        return false;
      }
      String other =
          !hasSameReply(recorded, replayed)
              ? "another reply"
              : !hasSameEvents(recorded, replayed) ? "other events" : null;
      if (other != null) {
        both(
            format(
                "a replay of %s gives %s: make the change depend on ctx.version()",
                recorded.describe(), other));
        return false;
      }
    }
    return true;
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
          || (!types.get(name).equals(release.types.get(name))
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
