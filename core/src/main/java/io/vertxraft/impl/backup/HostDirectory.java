package io.vertxraft.impl.backup;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;

/** What offline tools know about the catalogue of a host, whose records are otherwise opaque. */
public final class HostDirectory {
  /** The id of the registry's group. */
  public static final String REGISTRY = "_vertx-raft-registry";

  private HostDirectory() {}

  /** Returns whether a group is the cluster's registry, which holds no data of the application. */
  public static boolean isRegistry(String groupId) {
    return REGISTRY.equals(groupId);
  }

  /** Returns the host record with which restored hosts build a new registry. */
  public static byte[] restoredHost(Collection<String> placements) {
    return JsonObject.of(
            "version",
            1,
            "registry",
            JsonObject.of(
                "restored", true, "placements", new JsonArray(placements.stream().toList())))
        .toBuffer()
        .getBytes();
  }

  /** Returns the record of a restored replica. Its group's first election draws the identity. */
  public static JsonObject restoredReplica(Collection<String> voters, JsonObject overrides) {
    return new JsonObject()
        .put("version", 1)
        .put("stage", "RESTORED")
        .put(
            "charter",
            JsonObject.of("identity", 0, "voters", new JsonArray(), "overrides", overrides))
        .put("restoredOn", new JsonArray(List.copyOf(voters)));
  }
}
