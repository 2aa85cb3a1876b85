package io.vertxraft.leveldb.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.leveldb.impl.snapshot.SnapshotThread.Lane;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import java.io.IOException;
import java.nio.file.Path;

/** An unpublished snapshot, saved locally or received from a peer. Confined to the context. */
final class DraftDirectory implements SnapshotDraft {
  private final GroupSnapshots group;
  private final Lane lane;
  private final Path directory;
  private final DraftFiles content;
  private final SnapshotManifest manifest;
  private final boolean received;
  private final FileNames names = new FileNames();
  private Future<SnapshotManifest> publication;
  private Future<Void> end;

  /**
   * Creates the draft.
   *
   * @param manifest the expected manifest of a received snapshot; for a local one, the manifest
   *     without files
   */
  DraftDirectory(
      GroupSnapshots group,
      Lane lane,
      Path directory,
      DraftFiles content,
      SnapshotManifest manifest,
      boolean received) {
    this.group = group;
    this.lane = lane;
    this.directory = directory;
    this.content = content;
    this.manifest = manifest;
    this.received = received;
    manifest.files().forEach(file -> names.add(file.name()));
  }

  SnapshotManifest manifest() {
    return manifest;
  }

  DraftFiles content() {
    return content;
  }

  /** Returns whether another draft of this kind may be started. */
  boolean hasEnded() {
    return end != null || isPublished();
  }

  private boolean isPublished() {
    return publication != null && publication.succeeded();
  }

  @Override
  public long bytes(String file) {
    return content.bytes(file);
  }

  @Override
  public Future<Void> append(String file, SnapshotChunk chunk) {
    return write(file, SteppedTask.once(() -> content.append(file, chunk)));
  }

  /** Runs a task that adds to a file, after the earlier ones. */
  Future<Void> write(String file, SteppedTask<Void> work) {
    if (group.isClosed()) {
      return Future.failedFuture(group.closedFailure());
    }
    if (end != null || publication != null) {
      return Future.failedFuture(ended());
    }
    try {
      if (received && !names.has(file)) {
        throw new IllegalArgumentException(
            format(
                "the manifest of the snapshot at index %d does not list the file '%s'",
                manifest.lastIndex(), file));
      }
      names.add(file);
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(e);
    }
    return group.submit(lane, what(), work);
  }

  @Override
  public Future<SnapshotManifest> publish() {
    if (group.isClosed()) {
      return Future.failedFuture(group.closedFailure());
    }
    if (end != null || publication != null) {
      return Future.failedFuture(ended());
    }
    publication =
        group.submit(lane, what(), new PublishTask(group, directory, content, manifest, received));
    return received ? publication : publication.onSuccess(group::published);
  }

  private String what() {
    return received ? "Receiving a snapshot" : "Saving a snapshot";
  }

  private IllegalStateException ended() {
    return new IllegalStateException(
        format(
            "the draft of the snapshot at index %d has been published, closed or discarded",
            manifest.lastIndex()));
  }

  @Override
  public Future<Void> discard() {
    return end(true);
  }

  @Override
  public Future<Void> close() {
    return end(!received);
  }

  private Future<Void> end(boolean remove) {
    if (end != null) {
      return end;
    }
    if (isPublished() || group.isClosed()) {
      return Future.succeededFuture();
    }
    SteppedTask<Void> work = new SteppedTask<>();
    work.then(
        () -> {
          // Check only now, because a publication may have been in progress.
          if (!content.isPublished() && remove) {
            group.thread().close(content);
            FileTrees.delete(group.files(), directory);
          } else {
            release();
          }
        });
    end = group.submit(lane, what(), work);
    return end;
  }

  /** Syncs and closes the draft's files. Runs on the snapshot thread. */
  void release() throws IOException {
    try {
      content.settle();
    } finally {
      group.thread().close(content);
    }
  }
}
