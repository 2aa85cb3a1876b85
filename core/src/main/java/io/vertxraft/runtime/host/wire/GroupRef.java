package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonObject;

/**
 * Names a group.
 *
 * @param identity distinguishes the groups that have had the id; 0 for any
 */
public record GroupRef(String groupId, long identity) {
  static final HostCall.Codec<GroupRef> CODEC =
      new HostCall.Codec<>(GroupRef::toJson, GroupRef::fromJson);

  /** Names whichever group has the id. */
  public static GroupRef any(String groupId) {
    return new GroupRef(groupId, 0);
  }

  static GroupRef fromJson(JsonObject json) {
    return new GroupRef(json.getString("group"), json.getLong("identity"));
  }

  JsonObject toJson() {
    return new JsonObject().put("group", groupId).put("identity", identity);
  }
}
