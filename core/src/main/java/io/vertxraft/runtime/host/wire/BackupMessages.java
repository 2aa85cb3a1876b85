package io.vertxraft.runtime.host.wire;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;

/** The messages by which one host backs up or restores any group. */
public final class BackupMessages {
  private BackupMessages() {}

  /** Asks for the ids of the registry's live groups that follow an id. */
  public record IdsAfter(String after) {

    static IdsAfter fromJson(JsonObject json) {
      return new IdsAfter(json.getString("after"));
    }

    JsonObject toJson() {
      return JsonObject.of("after", after);
    }
  }

  /** A page of group ids, which is empty at the end. */
  public record Ids(List<String> ids) {

    static Ids fromJson(JsonObject json) {
      return new Ids(JsonLists.strings(json.getJsonArray("ids")));
    }

    JsonObject toJson() {
      return JsonObject.of("ids", new JsonArray(ids));
    }
  }

  /**
   * Opens the backup of a replica.
   *
   * @param token a random number that names the download
   */
  public record OpenBackup(long token, String groupId, boolean isLocal) {

    static OpenBackup fromJson(JsonObject json) {
      return new OpenBackup(
          json.getLong("token"), json.getString("group"), json.getBoolean("local"));
    }

    JsonObject toJson() {
      return JsonObject.of("token", token, "group", groupId, "local", isLocal);
    }
  }

  /** See {@link io.vertxraft.Backup}; {@code overrides} are those of its group. */
  public record OpenedBackup(long lastIndex, long bytes, JsonObject overrides) {

    static OpenedBackup fromJson(JsonObject json) {
      return new OpenedBackup(
          json.getLong("lastIndex"), json.getLong("bytes"), json.getJsonObject("overrides"));
    }

    JsonObject toJson() {
      return JsonObject.of("lastIndex", lastIndex, "bytes", bytes, "overrides", overrides);
    }
  }

  /** A position in a download. */
  public record BackupOffset(long token, long offset) {
    static final HostCall.Codec<BackupOffset> CODEC =
        new HostCall.Codec<>(
            at -> JsonObject.of("token", at.token(), "offset", at.offset()),
            json -> new BackupOffset(json.getLong("token"), json.getLong("offset")));
  }

  /** The bytes at a position; none at the end. */
  public record BackupChunk(Buffer data) {

    static BackupChunk fromJson(JsonObject json) {
      return new BackupChunk(Buffer.buffer(json.getBinary("data")));
    }

    JsonObject toJson() {
      return JsonObject.of("data", data.getBytes());
    }
  }

  /** Gives a prepared replica the next bytes of a {@link io.vertxraft.impl.backup.Upload}. */
  public record Fill(GroupRef group, long offset, Buffer data) {

    static Fill fromJson(JsonObject json) {
      return new Fill(
          GroupRef.fromJson(json), json.getLong("offset"), Buffer.buffer(json.getBinary("data")));
    }

    JsonObject toJson() {
      return group.toJson().put("offset", offset).put("data", data.getBytes());
    }
  }
}
