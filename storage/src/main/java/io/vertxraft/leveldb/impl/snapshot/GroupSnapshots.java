package io.vertxraft.leveldb.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.leveldb.impl.snapshot.SnapshotThread.Lane;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * Stores the snapshots of one group as directories. Methods are called on the group's context, and
 * all file I/O runs on the {@link SnapshotThread}.
 */
public final class GroupSnapshots implements SnapshotStorage, WorkingFiles.Source {
  private static final System.Logger LOG = Logs.of(GroupSnapshots.class);

  private final FileCalls files;
  private final SnapshotPaths paths;
  private final String clusterId;
  private final SnapshotThread thread;
  private final WorkingDirectory workingDirectory;
  private final SnapshotSpaceGuard room;
  private final Function<SnapshotManifest, Future<Void>> raiseFormat;
  private final Executor context;
  private final PublishedSnapshots registry;

  /** The lanes of local and of received drafts. */
  private final Lane saving;

  private final Lane receiving;

  /** The lane for deletions. */
  private final Lane housekeeping;

  /** Confined to the context. */
  private final Set<OpenSnapshot> opened = new HashSet<>();

  private DraftDirectory saved;
  private DraftDirectory received;
  private boolean closed;

  /** The last index of the download whose draft may be on disk, or 0. */
  private long downloadIndex;

  /** Null until it is asked for. */
  private volatile GroupFiles working;

  /** The last index of the snapshots that may share a corrupt layer. */
  private volatile long distrustedIndex;

  /**
   * Creates the storage. Call {@link #look} to load the existing snapshots.
   *
   * @param newestBytes takes the size of the newest snapshot without its shared files, whenever
   *     that changes; on any thread
   * @param raiseFormat completes on the context once the directory's format allows for a manifest
   */
  public GroupSnapshots(
      FileCalls files,
      SnapshotPaths paths,
      String clusterId,
      SnapshotThread thread,
      WorkingDirectory workingDirectory,
      SnapshotSpaceGuard room,
      LongConsumer newestBytes,
      Function<SnapshotManifest, Future<Void>> raiseFormat,
      Executor context) {
    this.registry = new PublishedSnapshots(newestBytes);
    this.raiseFormat = raiseFormat;
    this.files = files;
    this.paths = paths;
    this.clusterId = clusterId;
    this.thread = thread;
    this.workingDirectory = workingDirectory;
    this.room = room;
    this.context = context;
    this.saving = thread.lane();
    this.receiving = thread.lane();
    this.housekeeping = thread.lane();
  }

  /**
   * Lists the existing snapshots, and removes the leftovers of local drafts and of deletions. Call
   * once, before any other method.
   *
   * @throws IOException if the directory cannot be read, which must not be mistaken for having no
   *     snapshots
   */
  public void look() throws IOException {
    Path group = paths.group();
    if (files.kind(group) == Kind.NOTHING) {
      return;
    }
    for (Path child : files.list(group)) {
      long index = SnapshotPaths.index(child);
      distrustedIndex = Math.max(distrustedIndex, SnapshotPaths.distrustedIndex(child));
      if (SnapshotPaths.isLeftover(child)) {
        tidy(child);
      } else if (child.equals(paths.receiving())) {
        downloadIndex = indexOfDraft(child);
      } else if (index > 0) {
        try {
          registry.put(ManifestFile.read(files, child, clusterId, paths.groupId(), index));
        } catch (StorageException e) {
          notListed(e.getMessage());
        } catch (FileSystemException e) {
          notListed(SnapshotErrors.unreadable(child, e).getMessage());
          // Fails if the whole disk is unavailable, in which case the snapshot may be intact.
          files.sync(group);
        }
      }
    }
  }

  /** Returns the lowest index for a draft that cannot be resumed. */
  private long indexOfDraft(Path draft) {
    try {
      return ManifestFile.read(files, draft).lastIndex();
    } catch (IOException | StorageException e) {
      return 1;
    }
  }

  private void tidy(Path leftover) {
    try {
      FileTrees.delete(files, leftover);
    } catch (IOException e) {
      LOG.log(System.Logger.Level.WARNING, "could not remove " + leftover, e);
    }
  }

  private static void notListed(String why) {
    LOG.log(System.Logger.Level.ERROR, "ignoring an unusable snapshot: " + why);
  }

  @Override
  public List<SnapshotManifest> list() {
    return registry.list();
  }

  @Override
  public Future<SnapshotDraft> save(SnapshotManifest head) {
    if (closed) {
      return Future.failedFuture(closedFailure());
    }
    try {
      require(head, saved);
      if (!head.files().isEmpty()) {
        throw new IllegalArgumentException(
            "a new snapshot must have no files, but the manifest lists " + head.files());
      }
    } catch (IllegalArgumentException | IllegalStateException e) {
      return Future.failedFuture(e);
    }
    DraftFiles content = DraftFiles.any(files, paths.saving(), room);
    DraftDirectory draft = new DraftDirectory(this, saving, paths.saving(), content, head, false);
    SteppedTask<SnapshotDraft> work = new SteppedTask<>();
    work.then(() -> FileTrees.delete(files, paths.saving()));
    work.then(() -> FileTrees.createDirectories(files, SnapshotPaths.files(paths.saving())));
    work.then(() -> thread.opened(content));
    work.result(draft);
    saved = draft;
    return raiseFormat
        .apply(head)
        .compose(raised -> submit(saving, "Saving a snapshot", work))
        .onFailure(failure -> draft.close());
  }

  @Override
  public Future<SnapshotDraft> receive(SnapshotManifest manifest) {
    if (closed) {
      return Future.failedFuture(closedFailure());
    }
    DraftFiles content = DraftFiles.of(files, paths.receiving(), room, manifest);
    DraftDirectory draft;
    try {
      require(manifest, received);
      draft = new DraftDirectory(this, receiving, paths.receiving(), content, manifest, true);
    } catch (IllegalArgumentException | IllegalStateException e) {
      return Future.failedFuture(e);
    }
    received = draft;
    downloadIndex = manifest.lastIndex();
    return raiseFormat
        .apply(manifest)
        .compose(
            raised ->
                submit(receiving, "Receiving a snapshot", new ReceiveTask(this, draft, holdAll())))
        .onFailure(failure -> draft.close());
  }

  /** Pins the published snapshots, and returns them. */
  private List<SnapshotManifest> holdAll() {
    List<SnapshotManifest> held = new ArrayList<>();
    for (SnapshotManifest published : registry.list()) {
      if (registry.hold(published.lastIndex()) != null) {
        held.add(published);
      }
    }
    return held;
  }

  private void require(SnapshotManifest manifest, DraftDirectory before) {
    if (!manifest.clusterId().equals(clusterId) || !manifest.groupId().equals(paths.groupId())) {
      throw new IllegalArgumentException(
          format(
              "a snapshot of group '%s' of cluster '%s' does not belong to group '%s' of cluster '%s'",
              manifest.groupId(), manifest.clusterId(), paths.groupId(), clusterId));
    }
    if (before != null && !before.hasEnded()) {
      throw new IllegalStateException(
          format(
              "the draft of a snapshot at index %d is still open: close or discard it first",
              before.manifest().lastIndex()));
    }
  }

  @Override
  public Future<StoredSnapshot> open(long lastIndex) {
    if (closed) {
      return Future.failedFuture(closedFailure());
    }
    SnapshotManifest manifest = registry.hold(lastIndex);
    if (manifest == null) {
      return Future.failedFuture(
          new StorageException(
              StorageException.Kind.IO_ERROR,
              format(
                  "there is no snapshot at index %d in '%s': use one that is listed",
                  lastIndex, paths.group())));
    }
    OpenSnapshot snapshot = new OpenSnapshot(this, thread.lane(), manifest);
    opened.add(snapshot);
    return snapshot.verify().onFailure(failure -> opened.remove(snapshot));
  }

  @Override
  public Future<Void> delete(long lastIndex) {
    if (closed) {
      return Future.failedFuture(closedFailure());
    }
    return registry.unlist(lastIndex)
        ? submit(housekeeping, "Deleting a snapshot", removal(lastIndex))
        : Future.succeededFuture();
  }

  /**
   * Deletes the abandoned drafts and the unlisted snapshots that may precede an index.
   *
   * @return false, without a change, while such a snapshot or draft is in use
   */
  public Future<Boolean> purge(long index) {
    if (registry.hasBefore(index) || isOpenBefore(saved, index) || isOpenBefore(received, index)) {
      return Future.succeededFuture(false);
    }
    SteppedTask<Void> unlisted = new SteppedTask<>();
    unlisted.then(() -> deleteUnlisted(index));
    return Future.all(
            deleteAbandoned(saved, saving, paths.saving()),
            deleteAbandoned(received, receiving, paths.receiving()))
        .compose(drafts -> submit(housekeeping, "Purging snapshots", unlisted))
        .map(true);
  }

  /** Deletes an abandoned download that a published snapshot supersedes. */
  void published(SnapshotManifest snapshot) {
    if (downloadIndex > 0
        && downloadIndex <= snapshot.lastIndex()
        && !closed
        && (received == null || received.hasEnded())) {
      downloadIndex = 0;
      deleteAbandoned(received, receiving, paths.receiving())
          .onFailure(cause -> LOG.log(System.Logger.Level.WARNING, cause.getMessage()));
    }
  }

  private static boolean isOpenBefore(DraftDirectory draft, long index) {
    return draft != null && !draft.hasEnded() && lastIndex(draft) < index;
  }

  /** Uses the draft's lane, so that the next draft begins afterwards. */
  private Future<Void> deleteAbandoned(DraftDirectory latest, Lane lane, Path directory) {
    SteppedTask<Void> work = new SteppedTask<>();
    if (latest == null || latest.hasEnded()) {
      work.then(() -> FileTrees.delete(files, directory));
      return submit(lane, "Deleting an abandoned draft", work);
    }
    return Future.succeededFuture();
  }

  private void deleteUnlisted(long index) throws IOException {
    if (files.kind(paths.group()) == Kind.NOTHING) {
      return;
    }
    for (Path child : files.list(paths.group())) {
      long named = SnapshotPaths.index(child);
      if (SnapshotPaths.isDiscarded(child) || (named > 0 && named < index)) {
        FileTrees.delete(files, child);
      }
    }
    files.sync(paths.group());
  }

  private SteppedTask<Void> removal(long lastIndex) {
    return new SteppedTask<>() {
      {
        then(() -> remove(lastIndex));
      }

      @Override
      public void failed(Throwable cause) {
        registry.gone(lastIndex);
      }
    };
  }

  /**
   * Deletes a snapshot. It is first renamed durably, so that a directory with a snapshot name is
   * always complete. Runs on the snapshot thread.
   */
  void remove(long lastIndex) throws IOException {
    Path snapshot = paths.snapshot(lastIndex);
    Path trash = paths.trash(lastIndex);
    if (files.kind(snapshot) != Kind.NOTHING) {
      FileTrees.delete(files, trash);
      files.move(snapshot, trash);
      files.sync(paths.group());
    }
    registry.gone(lastIndex);
    FileTrees.delete(files, trash);
  }

  /**
   * Unpins a snapshot, and deletes it if its deletion was deferred. Runs on the snapshot thread.
   */
  void release(long lastIndex) {
    if (!registry.release(lastIndex)) {
      return;
    }
    SteppedTask<Void> removal = removal(lastIndex);
    boolean unused =
        housekeeping.add(
            cancelled -> {
              try {
                return removal.step();
              } catch (IOException | RuntimeException e) {
                registry.gone(lastIndex);
                LOG.log(
                    System.Logger.Level.WARNING,
                    SnapshotErrors.of("Deleting a snapshot", paths.group(), e).getMessage());
                return true;
              }
            });
  }

  @Override
  public WorkingFiles workingFiles() {
    if (working == null) {
      working = new GroupFiles(this, workingDirectory, housekeeping);
    }
    return working;
  }

  /** Returns the files that the state has now. Thread-safe. */
  List<WorkingFile> presentWorkingFiles() {
    return working == null ? List.of() : working.present();
  }

  /** Returns the size of a snapshot's files that the state does not share. Thread-safe. */
  long unsharedBytes(SnapshotManifest snapshot) {
    return working == null ? snapshot.bytes() : working.unsharedBytes(snapshot);
  }

  /** Returns whether a file of a snapshot may be linked without being read. Thread-safe. */
  boolean trusts(SnapshotManifest snapshot, SnapshotFile file) {
    return WorkingFiles.isLayer(file) && snapshot.lastIndex() > distrustedIndex;
  }

  /** Implements {@link WorkingFiles#distrustSnapshots}. */
  void distrust() {
    long newest = Math.max(registry.newestIndex(), Math.max(lastIndex(saved), lastIndex(received)));
    if (newest > distrustedIndex) {
      distrustedIndex = newest;
      SteppedTask<Void> mark = new SteppedTask<>();
      mark.then(() -> FileTrees.createDirectories(files, paths.distrust(newest)));
      // Without the mark, the next process finds the corruption again.
      submit(housekeeping, "Recording a corrupt layer", mark)
          .onFailure(cause -> LOG.log(System.Logger.Level.WARNING, cause.getMessage()));
    }
  }

  private static long lastIndex(DraftDirectory draft) {
    return draft == null ? 0 : draft.manifest().lastIndex();
  }

  /** Handles a corrupt layer of a snapshot. Runs on the snapshot thread. */
  void foundCorrupt(SnapshotFile layer, Throwable cause) {
    boolean isInUse =
        presentWorkingFiles().stream()
            .anyMatch(file -> file.isShared() && file.sha256().equals(layer.sha256()));
    onContext(isInUse ? () -> working.foundCorrupt(cause) : this::distrust);
  }

  /** Runs a task on the group's context. Thread-safe. */
  void onContext(Runnable task) {
    Threads.post(context, task);
  }

  /** Runs a task on a lane and completes on the group's context. */
  <T> Future<T> submit(Lane lane, String what, SteppedTask<T> work) {
    if (closed) {
      return Future.failedFuture(closedFailure());
    }
    return lane.submit(
        work,
        context,
        cause -> SnapshotErrors.of(what, paths.group(), room.noted(cause)),
        this::closedFailure);
  }

  /** Returns whether this storage is closed. Call on the context. */
  boolean isClosed() {
    return closed;
  }

  StorageException closedFailure() {
    return StorageErrors.closed(paths.home());
  }

  /** Forgets a snapshot that has been closed. Call on the context. */
  void forget(OpenSnapshot snapshot) {
    opened.remove(snapshot);
  }

  /**
   * Cancels long-running tasks, finishes the others and closes all files. Call on the context.
   *
   * @param done called afterwards on the snapshot thread, or immediately if the storage is closed
   */
  public void close(Runnable done) {
    closed = true;
    List<Lane> lanes = new ArrayList<>(List.of(saving, receiving));
    List<SteppedTask.Action> cleanups = new ArrayList<>();
    cleanups.add(saved == null ? () -> {} : saved::release);
    cleanups.add(received == null ? () -> {} : received::release);
    for (OpenSnapshot snapshot : opened) {
      lanes.add(snapshot.lane());
      cleanups.add(snapshot::release);
    }
    if (working != null) {
      lanes.add(working.lane());
      cleanups.add(working::release);
    }
    AtomicInteger left = new AtomicInteger(lanes.size());
    Runnable last = () -> lastTurn(housekeeping, () -> {}, done);
    for (int i = 0; i < lanes.size(); i++) {
      lanes.get(i).cancel();
      lastTurn(
          lanes.get(i),
          cleanups.get(i),
          () -> {
            if (left.decrementAndGet() == 0) {
              last.run();
            }
          });
    }
  }

  private static void lastTurn(Lane lane, SteppedTask.Action action, Runnable done) {
    boolean accepted =
        lane.add(
            cancelled -> {
              try {
                action.run();
              } catch (IOException | RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "could not close a file of a snapshot", e);
              }
              done.run();
              return true;
            });
    if (!accepted) {
      done.run();
    }
  }

  FileCalls files() {
    return files;
  }

  SnapshotPaths paths() {
    return paths;
  }

  SnapshotThread thread() {
    return thread;
  }

  SnapshotSpaceGuard room() {
    return room;
  }

  PublishedSnapshots registry() {
    return registry;
  }
}
