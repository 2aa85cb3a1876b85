package io.vertxraft.leveldb.impl.snapshot;

import io.vertxraft.impl.bytes.QuickChecksum;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reuses identical files of published snapshots in a received draft, so that they need not be
 * downloaded. A file is hard-linked, or copied if that fails, and is accepted only after its hash
 * has been verified.
 */
final class FileReuse implements Closeable {
  private static final System.Logger LOG = Logs.of(FileReuse.class);

  private final FileCalls files;
  private final SnapshotPaths paths;
  private final SnapshotSpaceGuard room;
  private final DraftFiles content;

  /** The temporary path of a file that has not been verified yet. */
  private final Path unproven;

  private FileHash hash;
  private OpenFile copy;

  /** Creates the helper for the received draft whose files are {@code content}. */
  FileReuse(GroupSnapshots group, DraftFiles content) {
    this.files = group.files();
    this.paths = group.paths();
    this.room = group.room();
    this.content = content;
    this.unproven = paths.receiving().resolve("borrowed");
  }

  /**
   * Returns the steps that reuse the matching files.
   *
   * @param wanted the manifest of the draft
   * @param published snapshots that are pinned until the steps are done
   */
  List<SteppedTask.Step> plan(SnapshotManifest wanted, List<SnapshotManifest> published) {
    Map<String, Path> sources = new HashMap<>();
    for (SnapshotManifest snapshot : published) {
      Path directory = paths.snapshot(snapshot.lastIndex());
      for (SnapshotFile file : snapshot.files()) {
        sources.put(identity(file), SnapshotPaths.file(directory, file.name()));
      }
    }
    List<SteppedTask.Step> steps = new ArrayList<>();
    for (SnapshotFile file : wanted.files()) {
      Path source = sources.get(identity(file));
      if (source != null && file.bytes() > 0 && !content.isComplete(file.name())) {
        steps.add(() -> begin(source));
        steps.add(() -> takeOver(source, file));
      }
    }
    return steps;
  }

  private static String identity(SnapshotFile file) {
    return file.sha256() + file.bytes();
  }

  private boolean begin(Path source) throws IOException {
    if (files.kind(source) != Kind.FILE) {
      return true;
    }
    try {
      files.link(unproven, source);
      hash = new FileHash(files, unproven);
      return true;
    } catch (UnsupportedOperationException | IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "copying a file that cannot be linked", e);
      FileTrees.delete(files, unproven);
    }
    hash = new FileHash(files, source, this::copy);
    room.require(hash.bytes());
    copy = files.create(unproven);
    return true;
  }

  private void copy(ByteBuffer piece) throws IOException {
    while (piece.hasRemaining()) {
      if (copy.write(piece) <= 0) {
        throw new IOException("the write made no progress on " + unproven);
      }
    }
  }

  private boolean takeOver(Path source, SnapshotFile wanted) throws IOException {
    if (hash == null) {
      return true;
    }
    String nature = "it does not match its manifest";
    boolean good = false;
    QuickChecksum quick = hash.quick();
    try {
      if (hash.bytes() == wanted.bytes()) {
        if (!hash.step()) {
          return false;
        }
        good = hash.sha256Hex().equals(wanted.sha256());
        if (copy != null) {
          copy.sync();
        }
      }
    } catch (IOException e) {
      if (!StorageErrors.isMediaError(e)) {
        throw e;
      }
      nature = e.toString();
    }
    close();
    if (good) {
      content.remove(wanted.name());
      content.prepare(wanted.name());
      files.move(unproven, SnapshotPaths.file(paths.receiving(), wanted.name()));
      content.adoptComplete(wanted, quick, true);
    } else {
      LOG.log(
          System.Logger.Level.WARNING,
          "snapshot file ''{0}'' is corrupt ({1}): fetching it from a peer instead."
              + " Check the disk",
          source,
          nature);
      FileTrees.delete(files, unproven);
    }
    return true;
  }

  /** Closes the file that is being reused, if any. */
  @Override
  public void close() throws IOException {
    FileHash openHash = hash;
    OpenFile openCopy = copy;
    hash = null;
    copy = null;
    try (openHash;
        openCopy) {
      // Closes both, even if one fails.
    }
  }
}
