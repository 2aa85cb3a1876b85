package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Timestamps;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.text.Words;
import io.vertxraft.leveldb.ClusterArchive;
import io.vertxraft.leveldb.SnapshotArchive;
import io.vertxraft.spi.SnapshotManifest;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Describes a verified backup of a group or a cluster, in one line and as JSON. */
public record BackupReport(String text, JsonObject json) {
  /** Verifies a backup of either kind, and closes the stream. */
  static BackupReport verify(InputStream backup, String name) throws IOException {
    try (BufferedInputStream in = new BufferedInputStream(backup)) {
      return ClusterArchive.begins(in)
          ? of(ClusterArchive.verify(in, name))
          : of(SnapshotArchive.verify(in, name));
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
            "all %d groups of cluster %s (%s%s), %s, started %s; each group is consistent in itself, as of its own moment%s",
            groups,
            PlainText.text(cluster.clusterId()),
            PlainText.text(cluster.program()),
            cluster.shards() == 0 ? "" : ", " + cluster.shards() + " shards",
            Words.bytes(backup.bytes()),
            Timestamps.moment(cluster.startedAtMs()),
            cluster.isLocal() ? ", and may lack acknowledged writes (--local)" : "");
    return new BackupReport(
        text,
        cluster
            .toJson()
            .put("groups", groups)
            .put("bytes", backup.bytes())
            .put("groupIds", new JsonArray(backup.groupIds())));
  }
}
