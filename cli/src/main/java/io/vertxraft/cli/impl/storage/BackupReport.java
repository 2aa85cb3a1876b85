package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Timestamps;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.text.Words;
import io.vertxraft.leveldb.SnapshotArchive;
import io.vertxraft.leveldb.impl.archive.ClusterArchive;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Describes a verified backup of a group or a cluster, in one line and as JSON. */
public record BackupReport(String text, JsonObject json) {
  private static final int NAMED_MAX = 10;

  public boolean isPartial() {
    return json.getBoolean("partial", false);
  }

  /** Verifies a backup of either kind, and closes the stream. */
  static BackupReport verify(InputStream backup, String name) throws IOException {
    try (BufferedInputStream in = new BufferedInputStream(backup)) {
      if (ClusterArchive.begins(in)) {
        return of(ClusterArchive.verify(in, name));
      }
      SnapshotManifest manifest = SnapshotArchive.verify(in, name);
      if (!manifest.hasState()) {
        throw new StorageException(
            StorageException.Kind.CORRUPT,
            format("'%s' is from a witness, and has no state: back up a data member", name));
      }
      return of(manifest);
    }
  }

  public static BackupReport of(SnapshotManifest manifest) {
    return new BackupReport(
        format(
            "group %s of cluster %s at index %d, %s, saved %s",
            manifest.groupId(),
            manifest.clusterId(),
            manifest.lastIndex(),
            Words.bytes(manifest.bytes()),
            Timestamps.moment(manifest.savedAtMs())),
        SnapshotDirectoryCommand.json(manifest));
  }

  public static BackupReport of(ClusterArchive.Summary backup) {
    ClusterDescription cluster = backup.cluster();
    int groups = backup.groupIds().size();
    String text =
        format(
            "%s%d groups of cluster %s (%s%s), %s, started %s; each group is consistent in itself, as of its own moment%s%s",
            backup.missing().isEmpty() ? "all " : "only ",
            groups,
            PlainText.text(cluster.clusterId()),
            PlainText.text(cluster.program()),
            cluster.shards() == 0 ? "" : ", " + cluster.shards() + " shards",
            Words.bytes(backup.bytes()),
            Timestamps.moment(cluster.startedAtMs()),
            cluster.isLocal() ? ", and may lack acknowledged writes (--local)" : "",
            lack(backup.missing()));
    return new BackupReport(
        text,
        cluster
            .toJson()
            .put("groups", groups)
            .put("bytes", backup.bytes())
            .put("groupIds", new JsonArray(backup.groupIds()))
            .put("partial", !backup.missing().isEmpty())
            .put("missingGroupIds", new JsonArray(backup.missing().groupIds()))
            .put("silentNodeIds", new JsonArray(backup.missing().nodeIds())));
  }

  /** Describes what a backup lacks, as a further sentence; empty if it is whole. */
  static String lack(ClusterArchive.Missing missing) {
    List<String> parts = new ArrayList<>();
    List<String> ids = missing.groupIds();
    if (!ids.isEmpty()) {
      String named = String.join(", ", ids.subList(0, Math.min(ids.size(), NAMED_MAX)));
      parts.add(
          ids.size() > NAMED_MAX
              ? format("%s and %d more groups", named, ids.size() - NAMED_MAX)
              : named);
    }
    if (!missing.nodeIds().isEmpty()) {
      parts.add("any group that only " + String.join(", ", missing.nodeIds()) + " held");
    }
    return parts.isEmpty()
        ? ""
        : PlainText.text(". It is PARTIAL, and lacks " + String.join(", and ", parts));
  }
}
