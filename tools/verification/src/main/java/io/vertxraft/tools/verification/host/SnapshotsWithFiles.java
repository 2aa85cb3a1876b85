package io.vertxraft.tools.verification.host;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.layers.HeapFiles;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StoredSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Adds working files to simulated snapshots. They are on the heap, and are copied, not shared. */
record SnapshotsWithFiles(SnapshotStorage snapshots)
    implements SnapshotStorage, WorkingFiles.Source, WorkingFiles {

  @Override
  public List<SnapshotManifest> list() {
    return snapshots.list();
  }

  @Override
  public Future<SnapshotDraft> receive(SnapshotManifest manifest) {
    return snapshots.receive(manifest);
  }

  @Override
  public Future<StoredSnapshot> open(long lastIndex) {
    return snapshots.open(lastIndex);
  }

  @Override
  public Future<Void> delete(long lastIndex) {
    return snapshots.delete(lastIndex);
  }

  @Override
  public Future<SnapshotDraft> save(SnapshotManifest head) {
    return snapshots.save(head);
  }

  @Override
  public Future<Void> save(StateFile file, SnapshotDraft draft, String name) {
    byte[] content = new byte[(int) file.bytes()];
    try {
      file.read(0, content);
    } catch (IOException e) {
      return Future.failedFuture(e);
    }
    return draft.append(name, SnapshotChunk.of(Buffer.buffer(content)));
  }

  @Override
  public WorkingFiles workingFiles() {
    return this;
  }

  @Override
  public StateFiles.Output create() {
    return new HeapFiles().create();
  }

  @Override
  public Future<StateFile> load(StoredSnapshot snapshot, SnapshotFile file) {
    return snapshot
        .read(file.name(), 0, (int) file.bytes(), false)
        .map(chunk -> HeapFiles.fileOf(chunk.content().getBytes()));
  }

  @Override
  public long unsharedBytes(SnapshotManifest snapshot) {
    return snapshot.bytes();
  }

  @Override
  public Set<String> checksums() {
    return Set.of();
  }

  @Override
  public Future<Boolean> verifyNext() {
    return Future.succeededFuture(false);
  }

  @Override
  public void distrustSnapshots() {}

  @Override
  public void corruptionHandler(Consumer<Throwable> handler) {}
}
