package io.vertxraft.leveldb.impl.snapshot;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Publishes a draft as a snapshot.
 *
 * <p>The content is synced, the directory is renamed durably, and then every new byte is verified.
 * A directory with a snapshot name is therefore always complete, and only a verified snapshot is
 * reported as published.
 */
final class PublishTask extends SteppedTask<SnapshotManifest> {
  private static final System.Logger LOG = Logs.of(PublishTask.class);

  private final GroupSnapshots group;
  private final FileCalls files;
  private final SnapshotPaths paths;
  private final Path draft;
  private final DraftFiles content;
  private final boolean received;
  private final Path target;
  private SnapshotManifest manifest;
  private Verification verification;
  private boolean reserved;
  private boolean renamed;
  private boolean held;

  /**
   * Plans the steps.
   *
   * @param manifest the draft's manifest; its file list counts only if it was {@code received}
   */
  PublishTask(
      GroupSnapshots group,
      Path draft,
      DraftFiles content,
      SnapshotManifest manifest,
      boolean received) {
    this.group = group;
    this.files = group.files();
    this.paths = group.paths();
    this.draft = draft;
    this.content = content;
    this.manifest = manifest;
    this.received = received;
    this.target = paths.snapshot(manifest.lastIndex());
    then(this::seal);
    repeat(content::syncNext);
    then(this::describe);
    then(() -> FileTrees.sync(files, content.directories()));
    repeat(this::claimName);
    then(this::rename);
    then(this::planVerification);
    repeat(() -> verification.step());
    then(() -> finish(this.manifest));
  }

  private void seal() throws IOException {
    manifest = manifest.withFiles(content.seal());
  }

  private void describe() throws IOException {
    if (!received) {
      // A received draft already has its manifest.
      ManifestFile.write(files, draft, manifest);
    }
  }

  /**
   * Frees the target name, or drops the draft if that snapshot is already published. Waits for
   * another publication of the index, whose directory is not registered until it is verified.
   */
  private boolean claimName() throws IOException {
    long index = manifest.lastIndex();
    PublishedSnapshots.Reservation reservation = group.registry().reserve(index);
    if (reservation == null) {
      return false;
    }
    reserved = true;
    SnapshotManifest published = reservation.pinned();
    if (published != null) {
      held = true;
      skipRest();
      then(
          () ->
              verification =
                  new Verification(files, target, published)
                      .skipping(file -> group.trusts(published, file)));
      repeat(() -> verification.step());
      // Delete the draft only now: it may have to replace a corrupt published snapshot.
      then(() -> FileTrees.delete(files, draft));
      then(this::release);
      then(() -> finish(published));
    } else if (files.kind(target) != Kind.NOTHING) {
      Path aside = paths.aside(index);
      FileTrees.delete(files, aside);
      files.move(target, aside);
      LOG.log(
          System.Logger.Level.WARNING,
          "an unusable snapshot with the same index as a new one was moved to ''{0}'':"
              + " delete it unless you need it for analysis",
          aside);
    }
    return true;
  }

  private void rename() throws IOException {
    files.move(draft, target);
    renamed = true;
    files.sync(paths.group());
  }

  private void planVerification() {
    Map<String, Long> written = content.quickChecksums();
    verification =
        new Verification(files, target, manifest)
            .knowing(written)
            .skipping(file -> !written.containsKey(file.name()));
  }

  private void finish(SnapshotManifest published) {
    if (renamed) {
      group.registry().put(published, verification.quickChecksums());
    }
    if (renamed && !received) {
      group.registry().saved(published.lastIndex(), group.unsharedBytes(published));
    }
    unreserve();
    content.published();
    result(published);
  }

  private void unreserve() {
    if (reserved) {
      reserved = false;
      group.registry().unreserve(manifest.lastIndex());
    }
  }

  private void release() {
    held = false;
    group.release(manifest.lastIndex());
  }

  @Override
  public void failed(Throwable cause) throws IOException {
    // No other task runs before this method returns.
    unreserve();
    if (verification != null) {
      verification.close();
    }
    if (held) {
      release();
    }
    boolean closing =
        cause instanceof StorageException e && e.kind() == StorageException.Kind.CLOSED;
    if (renamed && !closing) {
      // The publication failed, so the next start should not find the snapshot.
      group.remove(manifest.lastIndex());
    }
  }
}
