package io.vertxraft.runtime.host.replica;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.backup.Upload;
import io.vertxraft.protocol.HardState;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Writes an {@link Upload} into the empty storage of a prepared replica, as its first snapshot.
 * Calls must not overlap. Confined to the host's context.
 */
public final class SnapshotFill {
  private final LocalReplicas replicas;
  private final Replica replica;
  private Buffer head = Buffer.buffer();
  private long received;
  private Future<Void> last = Future.succeededFuture();
  private GroupStorage storage;
  private SnapshotDraft draft;
  private Iterator<SnapshotFile> files;
  private SnapshotFile file;
  private long left;

  public SnapshotFill(LocalReplicas replicas, Replica replica) {
    this.replicas = replicas;
    this.replica = replica;
  }

  /** Takes the bytes at an offset, unless they are a repetition. No bytes end the upload. */
  public Future<Void> take(long offset, Buffer data) {
    if (offset > received) {
      throw new IllegalStateException("the node has restarted during the upload: retry");
    }
    if (offset == received && last.succeeded()) {
      // The end counts as a byte, so that its repetition is recognized too.
      received += Math.max(1, data.length());
      last = GuardedCalls.guarded(() -> data.length() == 0 ? finish() : write(data));
    }
    return last;
  }

  private Future<Void> write(Buffer data) {
    if (draft != null) {
      return append(data);
    }
    head.appendBuffer(data);
    int end = Integer.BYTES + Upload.manifestBytes(head);
    if (head.length() < end) {
      return Future.succeededFuture();
    }
    SnapshotManifest manifest = SnapshotManifest.decode(head.getBuffer(Integer.BYTES, end));
    Buffer rest = head.getBuffer(end, head.length());
    head = null;
    files = manifest.files().iterator();
    return replicas
        .openStorage(replica)
        .compose(
            opened -> {
              storage = opened;
              return opened.snapshots().receive(manifest);
            })
        .compose(
            begun -> {
              draft = begun;
              return append(rest);
            });
  }

  /** Every file gets at least one chunk, which creates it. */
  private Future<Void> append(Buffer data) {
    List<Future<Void>> writes = new ArrayList<>();
    int position = 0;
    while (left == 0 ? files.hasNext() : position < data.length()) {
      if (left == 0) {
        file = files.next();
        left = file.bytes();
      }
      int end = position + (int) Math.min(left, data.length() - position);
      writes.add(draft.append(file.name(), SnapshotChunk.of(data.getBuffer(position, end))));
      left -= end - position;
      position = end;
    }
    return position < data.length()
        ? Future.failedFuture(
            new IllegalArgumentException("the content is longer than its manifest states"))
        : Future.join(writes).mapEmpty();
  }

  /** Publishing verifies every byte. The log then starts after the snapshot. */
  private Future<Void> finish() {
    if (draft == null || left > 0) {
      throw new IllegalArgumentException("the content is shorter than its manifest states");
    }
    return draft
        .publish()
        .compose(
            manifest ->
                storage.write(
                    new StorageWrite(
                        new HardState(manifest.term(), null),
                        new StorageWrite.LogStart(manifest.lastIndex() + 1, manifest.lastTerm()),
                        0,
                        List.of())))
        .compose(written -> replicas.closeStorage(replica));
  }
}
