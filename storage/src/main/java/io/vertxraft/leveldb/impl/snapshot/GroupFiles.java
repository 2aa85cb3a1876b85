package io.vertxraft.leveldb.impl.snapshot;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.snapshot.SnapshotThread.Lane;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The working files of one group, and their links with its snapshots. The state's own threads write
 * and read the files; all other I/O runs on the {@link SnapshotThread}.
 */
final class GroupFiles implements WorkingFiles {
  private final GroupSnapshots group;
  private final FileCalls files;
  private final WorkingDirectory directory;
  private final Lane deletions;
  private final Lane verifications;

  /** Guarded by this, like the next four. */
  private final Set<WorkingFile> present = new LinkedHashSet<>();

  /** The loaded files that this process has not read. */
  private final Set<WorkingFile> unverified = new LinkedHashSet<>();

  private boolean isReleased;

  /** The snapshot for which {@link #unsharedBytes} is known, or null. */
  private SnapshotManifest measured;

  private long unsharedBytes;

  /** Confined to the group's context. */
  private Consumer<Throwable> corruptionHandler = cause -> {};

  GroupFiles(GroupSnapshots group, WorkingDirectory directory, Lane deletions) {
    this.group = group;
    this.files = group.files();
    this.directory = directory;
    this.deletions = deletions;
    this.verifications = group.thread().lane();
  }

  WorkingDirectory directory() {
    return directory;
  }

  /** Returns the lane that closing the group must cancel. */
  Lane lane() {
    return verifications;
  }

  @Override
  public StateFiles.Output create() throws IOException {
    assert !Context.isOnEventLoopThread() : "a working file is created on an event loop";
    requireOpen();
    try {
      Path path = directory.newPath(group.paths().groupId());
      return new WorkingOutput(this, group.room(), path, files.create(path));
    } catch (IOException e) {
      throw notWritten(e);
    }
  }

  /** Returns the error of a write, whose cause is a {@link StorageException} with its kind. */
  IOException notWritten(Exception cause) {
    StorageException known =
        SnapshotErrors.of("Writing a layer", group.paths().home(), group.room().noted(cause));
    return new IOException(known.getMessage(), known);
  }

  synchronized void requireOpen() throws IOException {
    if (isReleased) {
      throw new IOException(group.closedFailure().getMessage());
    }
  }

  /** Takes over a complete file, unless the group is closed. */
  synchronized WorkingFile add(Path path, long bytes, String sha256) throws IOException {
    requireOpen();
    WorkingFile file = new WorkingFile(this, path, bytes, sha256);
    present.add(file);
    return file;
  }

  synchronized List<WorkingFile> present() {
    return List.copyOf(present);
  }

  private synchronized void share(WorkingFile file) {
    file.share();
    measured = null;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Comparing the files would cost as much as measuring.
  public synchronized long unsharedBytes(SnapshotManifest snapshot) {
    if (measured != snapshot) {
      Set<String> shared =
          present.stream()
              .filter(WorkingFile::isShared)
              .map(WorkingFile::sha256)
              .collect(Collectors.toSet());
      unsharedBytes = WorkingFiles.bytesBeyond(shared, snapshot);
      measured = snapshot;
    }
    return unsharedBytes;
  }

  @Override
  public Set<String> checksums() {
    return present().stream().map(WorkingFile::sha256).collect(Collectors.toSet());
  }

  /** Has a file deleted on the snapshot thread. */
  synchronized void remove(WorkingFile file) {
    unverified.remove(file);
    if (present.remove(file)) {
      measured = null;
      boolean unused =
          deletions.add(
              cancelled -> {
                directory.delete(file.path());
                return true;
              });
    }
  }

  /** Deletes all files, and refuses new ones. */
  synchronized void release() {
    isReleased = true;
    present().forEach(WorkingFile::delete);
  }

  @Override
  public Future<Void> save(StateFile file, SnapshotDraft draft, String name) {
    DraftDirectory saved = (DraftDirectory) draft;
    return saved.write(name, new Saving((WorkingFile) file, saved.content(), name));
  }

  /** Syncs a file through a link to it. A failure makes it corrupt. */
  void sync(WorkingFile file, Path link) throws IOException {
    try (OpenFile open = files.append(link)) {
      try {
        open.sync();
      } catch (IOException e) {
        // A second fsync could succeed although the content is lost.
        throw SnapshotErrors.corrupt(file.path(), "its fsync has failed (" + e + ")");
      }
    }
  }

  /** Links a file into a draft. The first link also syncs and verifies it. */
  private final class Saving extends SteppedTask<Void> {
    private final WorkingFile file;
    private Path target;
    private FileLink link;

    Saving(WorkingFile file, DraftFiles content, String name) {
      this.file = file;
      then(
          () -> {
            target = content.prepare(name);
            link = new FileLink(group, file.path(), target, file.describe(name), file.isShared());
          });
      repeat(() -> link.step());
      then(() -> adopt(content, file.describe(name)));
    }

    private void adopt(DraftFiles content, SnapshotFile described) throws IOException {
      if (!link.isLinked()) {
        content.adoptComplete(described, link.quick(), false);
        return;
      }
      if (!link.isUnread()) {
        sync(file, target);
      }
      share(file);
      content.adoptComplete(described, null, true);
    }

    @Override
    public void failed(Throwable cause) throws IOException {
      report(file, cause);
      if (link != null) {
        link.close();
      }
    }
  }

  @Override
  public Future<StateFile> load(StoredSnapshot snapshot, SnapshotFile file) {
    OpenSnapshot open = (OpenSnapshot) snapshot;
    return group.submit(open.lane(), "Loading a snapshot", new Loading(open, file));
  }

  /** Links a file out of a snapshot. */
  private final class Loading extends SteppedTask<StateFile> {
    private Path path;
    private FileLink link;

    Loading(OpenSnapshot snapshot, SnapshotFile source) {
      then(
          () -> {
            path = directory.newPath(group.paths().groupId());
            link = new FileLink(group, snapshot.path(source), path, source, true);
          });
      repeat(() -> link.step());
      then(() -> result(adopt(source, snapshot.hasHashed(source))));
    }

    private WorkingFile adopt(SnapshotFile source, boolean isHashed) throws IOException {
      synchronized (GroupFiles.this) {
        WorkingFile file = add(path, source.bytes(), source.sha256());
        if (link.isLinked()) {
          share(file);
        }
        if (link.isUnread() && !isHashed) {
          unverified.add(file);
        }
        return file;
      }
    }

    @Override
    public void failed(Throwable cause) throws IOException {
      if (SnapshotErrors.isCorrupt(cause)) {
        group.onContext(group::distrust);
      }
      if (link != null) {
        try {
          link.close();
        } finally {
          directory.delete(path);
        }
      }
    }
  }

  @Override
  public Future<Boolean> verifyNext() {
    WorkingFile file = nextUnverified();
    if (file == null) {
      return Future.succeededFuture(false);
    }
    FileCheck check = new FileCheck(files, file.path(), file.describe(LAYER_PREFIX));
    SteppedTask<Boolean> work =
        new SteppedTask<>() {
          @Override
          public void failed(Throwable cause) throws IOException {
            report(file, cause);
            check.close();
          }
        };
    work.repeat(check::step);
    work.then(() -> verified(file));
    work.result(true);
    return group.submit(verifications, "Verifying a layer", work);
  }

  private synchronized WorkingFile nextUnverified() {
    return unverified.isEmpty() ? null : unverified.iterator().next();
  }

  private synchronized void verified(WorkingFile file) {
    unverified.remove(file);
  }

  /** Reports a failure if it shows that the state has a corrupt file. */
  void report(WorkingFile file, Throwable cause) {
    if (SnapshotErrors.isCorrupt(cause) && !file.isDeleted()) {
      verified(file);
      group.onContext(() -> foundCorrupt(cause));
    }
  }

  /** Call on the group's context. */
  void foundCorrupt(Throwable cause) {
    group.distrust();
    corruptionHandler.accept(cause);
  }

  @Override
  public void distrustSnapshots() {
    group.distrust();
  }

  @Override
  public void corruptionHandler(Consumer<Throwable> handler) {
    corruptionHandler = handler;
  }
}
