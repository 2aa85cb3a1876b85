package io.vertxraft.leveldb.impl.snapshot;

import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Prepares the draft of a snapshot from a peer. Resumes an interrupted download, and reuses files
 * of published snapshots.
 *
 * <p>Every kept file is read and hashed, except for a layer that can be linked again. An incomplete
 * file is kept only if the manifest of the earlier draft describes the same file, and it is no
 * layer: a layer may be a link, through which an append would change a snapshot and the state.
 */
final class ReceiveTask extends SteppedTask<SnapshotDraft> {
  private static final System.Logger LOG = Logs.of(ReceiveTask.class);

  private final GroupSnapshots group;
  private final FileCalls files;
  private final Path draft;
  private final SnapshotManifest manifest;
  private final List<SnapshotManifest> published;
  private final DraftFiles content;
  private final FileReuse reuse;
  private final DraftDirectory result;
  private final Map<String, SnapshotFile> wantedByName = new HashMap<>();
  private final Set<String> wantedHashes = new HashSet<>();
  private final Map<String, SnapshotFile> begunByName = new HashMap<>();
  private boolean described;
  private FileHash hash;
  private boolean released;

  /**
   * Plans the steps.
   *
   * @param published the snapshots that are pinned for this task
   */
  ReceiveTask(GroupSnapshots group, DraftDirectory result, List<SnapshotManifest> published) {
    this.group = group;
    this.files = group.files();
    this.draft = group.paths().receiving();
    this.manifest = result.manifest();
    this.published = published;
    this.content = result.content();
    this.reuse = new FileReuse(group, content);
    this.result = result;
    manifest.files().forEach(file -> wantedByName.put(file.name(), file));
    manifest.files().forEach(file -> wantedHashes.add(file.sha256()));
    then(() -> group.room().requireNotLow(manifest));
    then(() -> group.thread().opened(content));
    then(() -> reuse.look(published));
    then(this::look);
    then(this::describe);
    then(() -> next(reuse.plan(manifest)));
    then(this::finish);
  }

  /** Lists the files of an earlier draft and plans their verification. */
  private void look() throws IOException {
    Path root = SnapshotPaths.files(draft);
    FileTrees.createDirectories(files, root);
    for (Path child : files.list(draft)) {
      if (!child.equals(root) && !child.equals(SnapshotPaths.manifest(draft))) {
        FileTrees.delete(files, child);
      }
    }
    readEarlierManifest();
    Map<Path, Kind> found = new TreeMap<>();
    FileTrees.walk(files, root, found::put);
    List<Step> steps = new ArrayList<>();
    for (Map.Entry<Path, Kind> file : found.entrySet()) {
      SnapshotFile wanted = wantedByName.get(SnapshotPaths.name(root, file.getKey()));
      SnapshotFile begun = begunByName.get(SnapshotPaths.name(root, file.getKey()));
      if (file.getValue() == Kind.FILE && isRenamedLayer(begun)) {
        Path aside = renamed().resolve(begun.sha256());
        FileTrees.createDirectories(files, renamed());
        files.move(file.getKey(), aside);
        reuse.offer(begun, aside);
      } else if (wanted == null || file.getValue() != Kind.FILE || reuse.hasTrusted(wanted)) {
        files.delete(file.getKey());
      } else {
        steps.add(() -> resume(file.getKey(), wanted));
      }
    }
    next(steps);
    FileTrees.prune(files, root);
  }

  /** Returns whether a file of the earlier draft, if there is one, is needed under another name. */
  private boolean isRenamedLayer(SnapshotFile begun) {
    return begun != null
        && WorkingFiles.isLayer(begun)
        && !begun.equals(wantedByName.get(begun.name()))
        && wantedHashes.contains(begun.sha256())
        && !reuse.hasTrusted(begun);
  }

  /** Returns the directory that has those files until they are reused. */
  private Path renamed() {
    return draft.resolve("renamed");
  }

  private void readEarlierManifest() throws IOException {
    if (files.kind(SnapshotPaths.manifest(draft)) == Kind.NOTHING) {
      return;
    }
    try {
      SnapshotManifest before = ManifestFile.read(files, draft);
      before.files().forEach(file -> begunByName.put(file.name(), file));
      described = before.equals(manifest);
    } catch (StorageException e) {
      discardPartial(SnapshotPaths.manifest(draft), e);
    } catch (FileSystemException e) {
      discardPartial(SnapshotPaths.manifest(draft), SnapshotErrors.unreadable(draft, e));
    }
  }

  private void discardPartial(Path file, StorageException cause) throws IOException {
    LOG.log(
        System.Logger.Level.WARNING,
        "discarding part of an interrupted snapshot download: " + cause.getMessage());
    FileTrees.delete(files, file);
  }

  private boolean resume(Path path, SnapshotFile wanted) throws IOException {
    try {
      return adopt(path, wanted);
    } catch (FileSystemException e) {
      StorageException damage = SnapshotErrors.unreadable(draft, e);
      closeHash();
      discardPartial(path, damage);
      return true;
    }
  }

  private boolean adopt(Path path, SnapshotFile wanted) throws IOException {
    hash = hash == null ? new FileHash(files, path) : hash;
    boolean complete = hash.bytes() == wanted.bytes();
    boolean begun =
        hash.bytes() < wanted.bytes()
            && !WorkingFiles.isLayer(wanted)
            && wanted.equals(begunByName.get(wanted.name()));
    if ((complete || begun) && !hash.step()) {
      return false;
    }
    if (complete && hash.sha256Hex().equals(wanted.sha256())) {
      content.adoptComplete(wanted, hash.quick(), false);
    } else if (begun) {
      content.adoptBegun(wanted.name(), hash);
    } else {
      files.delete(path);
    }
    closeHash();
    return true;
  }

  private void describe() throws IOException {
    if (!described && !begunByName.isEmpty()) {
      // A deleted link must not return under the new manifest, where it could pass as incomplete.
      files.sync(SnapshotPaths.files(draft));
      FileTrees.sync(files, content.directories());
    }
    if (!described) {
      ManifestFile.write(files, draft, manifest);
      files.sync(draft);
    }
  }

  private void finish() throws IOException {
    release();
    FileTrees.delete(files, renamed());
    content.beginEmpty();
    group.room().require(content.missingBytes());
    result(result);
  }

  private void release() {
    if (!released) {
      released = true;
      for (SnapshotManifest snapshot : published) {
        group.release(snapshot.lastIndex());
      }
    }
  }

  private void closeHash() throws IOException {
    FileHash open = hash;
    hash = null;
    if (open != null) {
      open.close();
    }
  }

  @Override
  public void failed(Throwable cause) throws IOException {
    try (reuse) {
      closeHash();
      group.thread().close(content);
    } finally {
      release();
    }
  }
}
