package io.vertxraft.leveldb.impl.archive;

import static io.vertxraft.leveldb.impl.directory.Threads.await;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.HardState;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.StorageWrite.LogStart;
import java.io.IOException;
import java.util.List;

/** Receives the content of an archive like a snapshot from a leader of the new group. */
public final class Unpacking implements SnapshotZip.Sink {
  /** Chooses the snapshot with which a new member starts. */
  public interface Successor {
    /** Returns the new manifest, or null to skip the snapshot. */
    SnapshotManifest of(SnapshotManifest exported) throws IOException;
  }

  private final RaftStorage storage;
  private final String nodeId;
  private final Successor successor;
  private GroupStorage group;
  private SnapshotDraft draft;

  public Unpacking(RaftStorage storage, String nodeId, Successor successor) {
    this.storage = storage;
    this.nodeId = nodeId;
    this.successor = successor;
  }

  @Override
  public void manifest(SnapshotManifest exported) throws IOException {
    SnapshotManifest manifest = successor.of(exported);
    if (manifest != null) {
      GroupIdentity owner = new GroupIdentity(manifest.clusterId(), manifest.groupId(), nodeId);
      group = await(storage.open(owner, Runnable::run));
      await(group.requireVoters(manifest.configuration().voters()));
      draft = await(group.snapshots().receive(manifest));
    }
  }

  @Override
  public void write(SnapshotFile file, Buffer piece) throws IOException {
    if (draft != null) {
      await(draft.append(file.name(), SnapshotChunk.of(piece)));
    }
  }

  /** Publishes the snapshot and starts the log after it. Returns null if it was skipped. */
  public SnapshotManifest finish() throws IOException {
    if (draft == null) {
      return null;
    }
    SnapshotManifest manifest = await(draft.publish());
    await(
        group.write(
            new StorageWrite(
                new HardState(manifest.term(), null),
                new LogStart(manifest.lastIndex() + 1, manifest.lastTerm()),
                0,
                List.of())));
    await(group.close());
    return manifest;
  }
}
