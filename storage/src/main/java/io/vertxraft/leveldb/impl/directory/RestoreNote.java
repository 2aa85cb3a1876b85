package io.vertxraft.leveldb.impl.directory;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.backup.ClusterDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file from which a program learns that its directory was restored from a cluster's backup.
 *
 * @param replicas the highest number of replicas that a restored group has
 */
public record RestoreNote(ClusterDescription source, int replicas) {
  public static final String NAME = "restored.json";

  /** Returns the note of a directory, or null if it has none. */
  public static RestoreNote read(Path home) throws IOException {
    Path file = home.resolve(NAME);
    if (!Files.exists(file)) {
      return null;
    }
    try {
      JsonObject json = new JsonObject(Files.readString(file));
      return new RestoreNote(ClusterDescription.fromJson(json), json.getInteger("replicas", 1));
    } catch (DecodeException | ClassCastException e) {
      throw new IOException(format("'%s' is corrupt: copy it from another restored node", file), e);
    }
  }

  /** Writes the note durably. */
  public void write(Path home) throws IOException {
    JsonObject json = JsonObject.of("version", 1, "replicas", replicas).mergeIn(source.toJson());
    DataDirectory.replace(home, home.resolve(NAME), json.toBuffer().getBytes());
  }
}
