package io.vertxraft.cli.impl.storage;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.leveldb.StorageOwner;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.Command;

/** Shows the owner of a storage directory. */
@Command(
    name = "info",
    description = {
      "Shows the directory's cluster, member and groups, with their identities.",
      "Also works while the member is running."
    },
    mixinStandardHelpOptions = true)
final class InfoCommand extends DirectoryCommand {
  private static final String UNKNOWN = "not known yet";

  InfoCommand() {}

  @Override
  int execute(Path storageDirectory, PrintWriter out) throws IOException {
    StorageOwner owner = StorageOwner.of(storageDirectory);
    if (json()) {
      out.println(json(owner).encodePrettily());
      return ExitCodes.OK;
    }
    out.printf(
        Locale.ROOT,
        "%s belongs to member %s of cluster %s%n",
        owner.directory(),
        owner.nodeId(),
        owner.clusterId());
    out.printf(
        Locale.ROOT,
        "format %d, incarnation %s%n",
        owner.formatVersion(),
        Objects.requireNonNullElse(owner.incarnation(), UNKNOWN));
    for (StorageOwner.Group group : owner.groups()) {
      out.printf(
          Locale.ROOT,
          "group %s: identity %s, initial members %s%s%n",
          group.groupId(),
          Objects.requireNonNullElse(group.identity(), UNKNOWN),
          String.join(", ", group.voters()),
          group.incarnation() == null ? "" : "; incarnation " + group.incarnation());
    }
    for (StorageOwner.Tombstone tombstone : owner.tombstones()) {
      out.printf(
          Locale.ROOT,
          "tombstone of group %s: incarnation %s, data %s%n",
          tombstone.groupId(),
          tombstone.incarnation(),
          tombstone.deleted() ? "deleted" : "not deleted yet");
    }
    return ExitCodes.OK;
  }

  private static JsonObject json(StorageOwner owner) {
    JsonArray groups = new JsonArray();
    for (StorageOwner.Group group : owner.groups()) {
      JsonObject json =
          new JsonObject()
              .put("groupId", group.groupId())
              .put("identity", group.identity())
              .put("voters", new JsonArray(group.voters()));
      groups.add(group.incarnation() == null ? json : json.put("incarnation", group.incarnation()));
    }
    JsonArray tombstones = new JsonArray();
    for (StorageOwner.Tombstone tombstone : owner.tombstones()) {
      tombstones.add(
          new JsonObject()
              .put("groupId", tombstone.groupId())
              .put("incarnation", tombstone.incarnation())
              .put("deleted", tombstone.deleted()));
    }
    return new JsonObject()
        .put("directory", owner.directory().toString())
        .put("formatVersion", owner.formatVersion())
        .put("clusterId", owner.clusterId())
        .put("nodeId", owner.nodeId())
        .put("incarnation", owner.incarnation())
        .put("groups", groups)
        .put("tombstones", tombstones);
  }
}
