package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.SnapshotReader;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.json.Description;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.impl.json.JsonLists;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A release of a model: its types, a log with its results and state checksums, and a snapshot.
 * Commit it as a file, and check the next release against it in a unit test:
 *
 * <pre>{@code
 * // once per release, after calls that use every write and query
 * seats.release().save(Path.of("src/test/resources/seats-1.json"));
 *
 * // in every build
 * ModelRelease.load(Path.of("src/test/resources/seats-1.json")).check(Seats.MODEL).assertSafe();
 * }</pre>
 *
 * <p>The check of the handlers is as complete as the recorded calls are. Immutable.
 *
 * @see TestModel#release()
 */
public final class ModelRelease {
  private static final int FORMAT = 1;

  /** The state is examined after about so many calls, which keeps long recordings linear. */
  private static final int SAMPLES = 100;

  /** The name of the state among the {@link #types}. */
  static final String STATE = "state";

  /** The kind of a row state among the {@link #types}. */
  private static final String MANAGED = "managed";

  private static final String TRANSACTIONAL = "transactional";

  final int version;

  /** The paths in the state and in each write, query, reply and event, with their kinds. */
  final Map<String, Map<String, String>> types;

  /** The {@link Description#jsonPaths} of the types; null if an earlier testkit wrote the file. */
  final Map<String, Map<String, String>> jsonPaths;

  final List<RecordedCall> log;

  /** The state checksums by log index, each in the format version of its call. May be empty. */
  final Map<String, String> checksums;

  final MemorySnapshot snapshot;

  /** Null unless the model is transactional, or if an earlier testkit wrote the file. */
  final ReleaseFacts facts;

  private ModelRelease(
      int version,
      Map<String, Map<String, String>> types,
      Map<String, Map<String, String>> jsonPaths,
      List<RecordedCall> log,
      Map<String, String> checksums,
      MemorySnapshot snapshot,
      ReleaseFacts facts) {
    this.version = version;
    this.types = types;
    this.jsonPaths = jsonPaths;
    this.log = log;
    this.checksums = checksums;
    this.snapshot = snapshot;
    this.facts = facts;
  }

  static ModelRelease of(
      Model<?> model, List<RecordedCall> log, MemorySnapshot snapshot, ReleaseFacts facts) {
    Map<String, Map<String, String>> jsonPaths = describe(model, Description::jsonPaths);
    jsonPaths.values().removeIf(Map::isEmpty);
    return new ModelRelease(
        model.version(),
        describe(model, Description::types),
        jsonPaths,
        log,
        model.isTransactional() ? Map.of() : checksumsOf(model, log),
        snapshot,
        facts);
  }

  private static Map<String, String> checksumsOf(Model<?> model, List<RecordedCall> log) {
    Map<String, String> checksums = new LinkedHashMap<>();
    ModelStateMachine<?> machine = new ModelStateMachine<>(model, Worker.INLINE);
    try {
      for (RecordedCall call : log) {
        call.applyTo(model, machine);
        String checksum = isSampled(call, log) ? checksumOf(machine) : null;
        if (checksum != null) {
          checksums.put(Long.toString(call.index()), checksum);
        }
      }
    } catch (AssertionError reportedByTheCheck) {
      // The test has changed the state directly, or a handler is not deterministic.
    }
    return checksums;
  }

  /** Returns whether the state after a call is examined, which it is after the last one. */
  private static boolean isSampled(RecordedCall call, List<RecordedCall> log) {
    return (log.get(log.size() - 1).index() - call.index()) % (log.size() / SAMPLES + 1) == 0;
  }

  /** Returns the checksum that a member would report; null if it offers none. */
  static String checksumOf(ModelStateMachine<?> machine) {
    Long checksum = machine.stateChecksum().result();
    return checksum == null ? null : Long.toHexString(checksum);
  }

  /** Returns one part of the description of the state and of each write, query, reply and event. */
  static Map<String, Map<String, String>> describe(
      Model<?> model, Function<Description, Map<String, String>> part) {
    Map<String, Map<String, String>> types = new TreeMap<>();
    types.put(STATE, part.apply(stateOf(model)));
    for (Registered<?> each : model.all()) {
      types.put(each.toString(), part.apply(each.encoding().description()));
      if (each.reply() != null) {
        types.put(replyOf(each.toString()), part.apply(each.reply().description()));
      }
    }
    return types;
  }

  private static Description stateOf(Model<?> model) {
    if (!model.hasRows()) {
      return Description.OPAQUE;
    }
    TreeMap<String, String> kinds = new TreeMap<>(model.schema().kinds());
    kinds.put("", model.isTransactional() ? TRANSACTIONAL : MANAGED);
    return new Description(kinds, Map.of());
  }

  boolean hasRows() {
    return MANAGED.equals(types.get(STATE).get(""));
  }

  boolean isTransactional() {
    return TRANSACTIONAL.equals(types.get(STATE).get(""));
  }

  static String replyOf(String request) {
    return "the reply of " + request;
  }

  /**
   * Writes the release as JSON, and creates missing directories.
   *
   * @throws UncheckedIOException if the file cannot be written
   */
  public void save(Path file) {
    JsonObject files = new JsonObject();
    SnapshotReader reader = snapshot.reader();
    reader.files().forEach(name -> files.put(name, RecordedCall.text(reader.read(name).result())));
    JsonObject json =
        new JsonObject()
            .put("format", FORMAT)
            .put("version", version)
            .put("types", toJson(types))
            .put("jsonPaths", jsonPaths == null ? null : toJson(jsonPaths))
            .put("checksums", JsonLists.object(checksums))
            .put("log", JsonLists.array(log, RecordedCall::toJson))
            .put("snapshot", files);
    if (facts != null) {
      json.put("facts", facts.toJson());
    }
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.writeString(file, json.encodePrettily() + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(format("cannot write the release to %s: %s", file, e), e);
    }
  }

  /**
   * Reads a file that {@link #save} has written.
   *
   * @throws UncheckedIOException if the file cannot be read
   * @throws IllegalArgumentException if it holds no release
   */
  public static ModelRelease load(Path file) {
    try {
      return fromJson(Buffer.buffer(Files.readAllBytes(file)).toJsonObject());
    } catch (IOException e) {
      throw new UncheckedIOException(
          format(
              "cannot read the release in %s: %s; record it with TestModel.release",
              file.toAbsolutePath(), e),
          e);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(
          format(
              "%s is no release in format %d: restore the file that ModelRelease.save has written",
              file, FORMAT),
          e);
    }
  }

  private static ModelRelease fromJson(JsonObject json) {
    if (json.getInteger("format") != FORMAT) {
      throw new IllegalArgumentException("the format is " + json.getInteger("format"));
    }
    List<RecordedCall> log = JsonLists.objects(json.getJsonArray("log"), RecordedCall::fromJson);
    MemorySnapshot snapshot = new MemorySnapshot(log.size(), json.getInteger("version"));
    JsonLists.texts(json.getJsonObject("snapshot"))
        .forEach((name, text) -> snapshot.writer().write(name, RecordedCall.bytes(text)));
    JsonObject facts = json.getJsonObject("facts");
    JsonObject jsonPaths = json.getJsonObject("jsonPaths");
    return new ModelRelease(
        json.getInteger("version"),
        pathsFrom(json.getJsonObject("types")),
        jsonPaths == null ? null : pathsFrom(jsonPaths),
        log,
        JsonLists.texts(json.getJsonObject("checksums", new JsonObject())),
        snapshot,
        facts == null ? null : ReleaseFacts.fromJson(facts));
  }

  private static JsonObject toJson(Map<String, Map<String, String>> byType) {
    JsonObject json = new JsonObject();
    byType.forEach((name, paths) -> json.put(name, JsonLists.object(paths)));
    return json;
  }

  private static Map<String, Map<String, String>> pathsFrom(JsonObject json) {
    Map<String, Map<String, String>> byType = new TreeMap<>();
    json.fieldNames().forEach(name -> byType.put(name, JsonLists.texts(json.getJsonObject(name))));
    return byType;
  }

  /**
   * Runs an upgrade to the next release, and a rollback. The next release loads the snapshot and
   * replays the log. Its replies, events and state checksums are compared with the recorded ones.
   * The types are compared too, which covers values that no recorded call produces. A {@linkplain
   * RaftModel#after conversion} runs on the recorded state.
   *
   * <p>The handlers of a transactional model may change freely, so other results are no problem.
   * The next release must read the recorded rows, keep them in its indexes, and still have and
   * write the containers and components, and handle the timers, that this release depends on. A
   * change that the record cannot show to be safe is a problem too.
   */
  public UpgradeReport check(RaftModel<?> next) {
    return new UpgradeCheck(this, Model.of(next).seeded()).run();
  }
}
