package io.vertxraft.leveldb.impl.archive;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.backup.Upload;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One group in the backup of a group or of a cluster.
 *
 * @param overrides empty for the backup of a single group, which does not record them
 */
public record ArchivedGroup(Path archive, SnapshotManifest manifest, JsonObject overrides) {
  /** Ends the reading once the group is copied. */
  private static final class Copied extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /**
   * Verifies a whole archive, and finds a group in it. Blocks.
   *
   * @param groupId the id in the archive; ignored if that holds a single group
   * @throws IllegalArgumentException if the archive lacks the group
   */
  public static ArchivedGroup find(Path archive, String groupId) throws IOException {
    if (ClusterArchive.describe(archive) == null) {
      return new ArchivedGroup(
          archive, SnapshotZip.read(archive, SnapshotZip.NOWHERE), new JsonObject());
    }
    List<ArchivedGroup> found = new ArrayList<>();
    ClusterArchive.Summary all =
        ClusterArchive.read(
            Files.newInputStream(archive),
            archive.toString(),
            overrides ->
                SnapshotZip.manifests(
                    manifest -> {
                      if (manifest.groupId().equals(groupId)) {
                        found.add(new ArchivedGroup(archive, manifest, overrides));
                      }
                    }));
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          all.missing().groupIds().contains(groupId)
              ? format(
                  "'%s' is a partial backup without group '%s': use an earlier one",
                  archive, groupId)
              : format(
                  "'%s' has no group '%s': name the source with --from; 'raftctl backup verify --json' lists the groups",
                  archive, groupId));
    }
    return found.get(0);
  }

  /** Returns the number of voters that the group had. */
  public int voters() {
    return ClusterImport.voterCount(manifest);
  }

  /** Returns the length of the group's {@link Upload}. */
  public long uploadBytes() {
    return Upload.head(manifest).length() + manifest.bytes();
  }

  /** Writes the group's {@link Upload}. Blocks. */
  public void upload(OutputStream out) throws IOException {
    out.write(Upload.head(manifest).getBytes());
    SnapshotZip.Sink copy =
        new SnapshotZip.Sink() {
          private boolean isWanted;

          @Override
          public void manifest(SnapshotManifest next) throws Copied {
            if (isWanted) {
              throw new Copied();
            }
            isWanted = next.groupId().equals(manifest.groupId());
          }

          @Override
          public void write(SnapshotFile file, Buffer piece) throws IOException {
            if (isWanted) {
              out.write(piece.getBytes());
            }
          }
        };
    try {
      if (ClusterArchive.describe(archive) == null) {
        SnapshotZip.read(archive, copy);
      } else {
        ClusterArchive.read(Files.newInputStream(archive), archive.toString(), any -> copy);
      }
    } catch (Copied done) {
      // The remaining groups were verified before.
    }
  }
}
