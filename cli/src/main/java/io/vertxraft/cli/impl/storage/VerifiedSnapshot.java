package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.leveldb.SnapshotArchive;
import io.vertxraft.leveldb.SnapshotInspector;
import io.vertxraft.leveldb.SnapshotInspector.Snapshot;
import io.vertxraft.leveldb.impl.archive.ClusterArchive;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.StorageException;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * One group's snapshot in a storage directory or a backup, whose checksums have been verified. Its
 * files can be read repeatedly, and only one of them is in memory at a time.
 */
sealed interface VerifiedSnapshot extends Closeable {
  /** Above the size of any row file or layer, which ends below 30 MiB plus one row. */
  int FILE_BYTES_MAX = 64 * 1024 * 1024;

  /** Holds the snapshot's files, in a directory and in an archive. */
  String FILES = "files/";

  int BUFFER_BYTES = 64 * 1024;

  String groupId();

  /** Passes the name and content of each wanted file to a consumer, in creation order. */
  void read(Predicate<String> wanted, BiConsumer<String, byte[]> consumer) throws IOException;

  /**
   * Verifies a snapshot of a directory, which stays locked until the result is closed.
   *
   * @param asked the group, or null for the only one
   * @param index the snapshot's last index, or null for the newest
   */
  static VerifiedSnapshot inDirectory(Path directory, String asked, Long index) throws IOException {
    SnapshotInspector storage = SnapshotInspector.open(directory);
    try {
      List<Snapshot> all = storage.snapshots();
      String group =
          choose(all.stream().map(Snapshot::groupId).distinct().toList(), asked, directory);
      Snapshot snapshot =
          all.stream()
              .filter(each -> each.groupId().equals(group))
              .filter(each -> index == null || each.lastIndex() == index)
              .findFirst()
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          format(
                              "there is no snapshot at index %d: 'raftctl snapshot list %s' shows all",
                              index, directory)));
      String problem = storage.verify(snapshot);
      if (!problem.isEmpty()) {
        throw corrupt(problem, null);
      }
      return new InDirectory(storage, snapshot);
    } catch (IOException | RuntimeException e) {
      storage.close();
      throw e;
    }
  }

  /**
   * Verifies the whole backup of a group or a cluster.
   *
   * @param asked the group, or null for the only one
   */
  static VerifiedSnapshot inBackup(Path file, String asked) throws IOException {
    try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      boolean isCluster = ClusterArchive.begins(in);
      List<String> groups =
          isCluster
              ? ClusterArchive.verify(in, file.toString()).groupIds()
              : List.of(SnapshotArchive.verify(in, file.toString()).groupId());
      return new InBackup(file, choose(groups, asked, file), isCluster);
    }
  }

  /** A host's registry is selected only by name. */
  private static String choose(List<String> saved, String asked, Path source) {
    List<String> groups =
        saved.stream().filter(id -> id.equals(asked) || !HostDirectory.isRegistry(id)).toList();
    if (groups.isEmpty()) {
      throw new IllegalArgumentException(
          format(
              "there are no snapshots in '%s': use 'raftctl backup' while the member runs",
              source));
    }
    if (asked == null && groups.size() > 1) {
      throw new IllegalArgumentException("--group is missing: use one of " + groups);
    }
    if (asked != null && !groups.contains(asked)) {
      throw new IllegalArgumentException(
          format("there is no snapshot of group '%s': use one of %s", asked, groups));
    }
    return asked == null ? groups.get(0) : asked;
  }

  static StorageException corrupt(String problem, Throwable cause) {
    return new StorageException(StorageException.Kind.CORRUPT, problem, cause);
  }

  private static byte[] content(String name, InputStream in) throws IOException {
    byte[] content = in.readNBytes(FILE_BYTES_MAX + 1);
    if (content.length > FILE_BYTES_MAX) {
      throw corrupt(
          format("%s has more than %d bytes: use another snapshot or backup", name, FILE_BYTES_MAX),
          null);
    }
    return content;
  }

  /** A snapshot in a locked storage directory. */
  record InDirectory(SnapshotInspector storage, Snapshot snapshot) implements VerifiedSnapshot {
    @Override
    public String groupId() {
      return snapshot.groupId();
    }

    @Override
    public void read(Predicate<String> wanted, BiConsumer<String, byte[]> consumer)
        throws IOException {
      for (SnapshotFile file : snapshot.manifest().files()) {
        if (wanted.test(file.name())) {
          try (InputStream in =
              Files.newInputStream(snapshot.directory().resolve(FILES + file.name()))) {
            consumer.accept(file.name(), content(file.name(), in));
          }
        }
      }
    }

    @Override
    public void close() throws IOException {
      storage.close();
    }
  }

  /** A {@link SnapshotArchive}, by itself or within a {@link ClusterArchive}. */
  record InBackup(Path file, String groupId, boolean isCluster) implements VerifiedSnapshot {
    @Override
    public void read(Predicate<String> wanted, BiConsumer<String, byte[]> consumer)
        throws IOException {
      try (InputStream in = Files.newInputStream(file);
          ZipInputStream zip = unzip(isCluster ? group(unzip(in)) : in)) {
        for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
          if (entry.getName().startsWith(FILES)) {
            String name = entry.getName().substring(FILES.length());
            if (wanted.test(name)) {
              consumer.accept(name, content(name, zip));
            }
          }
        }
      }
    }

    private static ZipInputStream unzip(InputStream in) {
      return new ZipInputStream(new BufferedInputStream(in, BUFFER_BYTES));
    }

    private InputStream group(ZipInputStream cluster) throws IOException {
      for (ZipEntry entry; (entry = cluster.getNextEntry()) != null; ) {
        if (entry.getName().equals("groups/" + groupId + ".zip")) {
          return cluster;
        }
      }
      throw new IOException(format("'%s' has changed while it was read: try again", file));
    }

    @Override
    public void close() {
      // Each read opens the file.
    }
  }
}
