package io.vertxraft.leveldb.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reuses identical files of published snapshots and of the state in a received draft, so that they
 * need not be downloaded. A file is accepted only after its hash has been verified, unless it is a
 * trusted layer.
 */
final class FileReuse implements Closeable {
  private static final System.Logger LOG = Logs.of(FileReuse.class);

  /**
   * A file that can be reused.
   *
   * @param isDurable whether it has been synced, or is when it is linked
   * @param isTrusted whether a link needs no verification
   * @param working the working file that it is, if any
   */
  private record Source(
      Path path, boolean isDurable, boolean isTrusted, Optional<WorkingFile> working) {
    Source(Path path, boolean isDurable, boolean isTrusted) {
      this(path, isDurable, isTrusted, Optional.empty());
    }
  }

  private final GroupSnapshots group;
  private final FileCalls files;
  private final DraftFiles content;
  private final Map<String, Source> sources = new HashMap<>();

  /** The temporary path of a file that has not been verified yet. */
  private final Path unproven;

  private FileLink link;

  /** Creates the helper for the received draft whose files are {@code content}. */
  FileReuse(GroupSnapshots group, DraftFiles content) {
    this.group = group;
    this.files = group.files();
    this.content = content;
    this.unproven = group.paths().receiving().resolve("borrowed");
  }

  /** Finds the sources, given the snapshots that are pinned until all steps are done. */
  void look(List<SnapshotManifest> published) {
    for (WorkingFile file : group.presentWorkingFiles()) {
      sources.put(
          identity(file.sha256(), file.bytes()),
          new Source(file.path(), true, false, Optional.of(file)));
    }
    for (SnapshotManifest snapshot : published) {
      Path directory = group.paths().snapshot(snapshot.lastIndex());
      for (SnapshotFile file : snapshot.files()) {
        sources.put(
            identity(file.sha256(), file.bytes()),
            new Source(
                SnapshotPaths.file(directory, file.name()), true, group.trusts(snapshot, file)));
      }
    }
  }

  /** Adds a file of an earlier download as a source, if it is complete. */
  void offer(SnapshotFile file, Path path) throws IOException {
    try (FileCalls.OpenFile open = files.read(path)) {
      if (open.bytes() == file.bytes()) {
        sources.put(identity(file.sha256(), file.bytes()), new Source(path, false, false));
      }
    }
  }

  private static String identity(String sha256, long bytes) {
    return sha256 + bytes;
  }

  /** Returns whether a file can probably be had without reading it. */
  boolean hasTrusted(SnapshotFile file) {
    Source source = sources.get(identity(file.sha256(), file.bytes()));
    return source != null && source.isTrusted();
  }

  /** Returns the steps that reuse the files of the draft's manifest. */
  List<SteppedTask.Step> plan(SnapshotManifest wanted) {
    List<SteppedTask.Step> steps = new ArrayList<>();
    for (SnapshotFile file : wanted.files()) {
      Source source = sources.get(identity(file.sha256(), file.bytes()));
      if (source != null && file.bytes() > 0 && !content.isComplete(file.name())) {
        steps.add(() -> takeOver(source, file));
      }
    }
    return steps;
  }

  private boolean takeOver(Source source, SnapshotFile wanted) throws IOException {
    if (link == null) {
      if (files.kind(source.path()) != Kind.FILE) {
        return true;
      }
      link = new FileLink(group, source.path(), unproven, wanted, source.isTrusted());
    }
    try {
      if (!link.step()) {
        return false;
      }
      if (link.isLinked() && source.working().isPresent()) {
        source.working().get().sync(unproven);
      }
    } catch (StorageException e) {
      reject(source, e);
      return true;
    }
    content.remove(wanted.name());
    files.move(unproven, content.prepare(wanted.name()));
    content.adoptComplete(wanted, link.quick(), link.isLinked() && source.isDurable());
    close();
    return true;
  }

  private void reject(Source source, StorageException cause) throws IOException {
    if (!SnapshotErrors.isCorrupt(cause)) {
      throw cause;
    }
    LOG.log(
        System.Logger.Level.WARNING,
        () ->
            format(
                "file '%s' is corrupt: fetching it from a peer instead. Check the disk",
                source.path()),
        cause);
    close();
    FileTrees.delete(files, unproven);
  }

  /** Closes the file that is being reused, if any. */
  @Override
  public void close() throws IOException {
    FileLink open = link;
    link = null;
    if (open != null) {
      open.close();
    }
  }
}
