package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.SnapshotReader;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.json.Description;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.impl.json.JsonLists;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A release of a model: its types, a log with its results, and a snapshot. Commit it as a file, and
 * check the next release against it in a unit test:
 *
 * <pre>{@code
 * // once per release, after calls that use every write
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

  /** The name of the state among the {@link #types}. */
  static final String STATE = "state";

  final int version;

  /** The paths in the state and in each write, query, reply and event, with their kinds. */
  final Map<String, Map<String, String>> types;

  final List<RecordedCall> log;
  final MemorySnapshot snapshot;

  private ModelRelease(
      int version,
      Map<String, Map<String, String>> types,
      List<RecordedCall> log,
      MemorySnapshot snapshot) {
    this.version = version;
    this.types = types;
    this.log = log;
    this.snapshot = snapshot;
  }

  static ModelRelease of(Model<?> model, List<RecordedCall> log, MemorySnapshot snapshot) {
    return new ModelRelease(model.version(), typesOf(model), log, snapshot);
  }

  static Map<String, Map<String, String>> typesOf(Model<?> model) {
    Map<String, Map<String, String>> types = new TreeMap<>();
    types.put(
        STATE, Objects.requireNonNullElse(model.stateDescription(), Description.OPAQUE).types());
    for (Registered<?> each : model.all()) {
      types.put(each.toString(), each.encoding().description().types());
      if (each.reply() != null) {
        types.put(replyOf(each.toString()), each.reply().description().types());
      }
    }
    return types;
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
    JsonObject structure = new JsonObject();
    types.forEach((name, paths) -> structure.put(name, JsonLists.object(paths)));
    JsonObject files = new JsonObject();
    SnapshotReader reader = snapshot.reader();
    reader.files().forEach(name -> files.put(name, RecordedCall.text(reader.read(name).result())));
    JsonObject json =
        new JsonObject()
            .put("format", FORMAT)
            .put("version", version)
            .put("types", structure)
            .put("log", JsonLists.array(log, RecordedCall::toJson))
            .put("snapshot", files);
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
    Map<String, Map<String, String>> types = new TreeMap<>();
    JsonObject structure = json.getJsonObject("types");
    structure
        .fieldNames()
        .forEach(name -> types.put(name, JsonLists.texts(structure.getJsonObject(name))));
    List<RecordedCall> log = JsonLists.objects(json.getJsonArray("log"), RecordedCall::fromJson);
    MemorySnapshot snapshot = new MemorySnapshot(log.size(), json.getInteger("version"));
    JsonLists.texts(json.getJsonObject("snapshot"))
        .forEach((name, text) -> snapshot.writer().write(name, RecordedCall.bytes(text)));
    return new ModelRelease(json.getInteger("version"), types, log, snapshot);
  }

  /**
   * Compares the types with those of the next release, and lets it replay the log and load the
   * snapshot.
   */
  public UpgradeReport check(RaftModel<?> next) {
    return new UpgradeCheck(this, Model.of(next)).run();
  }
}
