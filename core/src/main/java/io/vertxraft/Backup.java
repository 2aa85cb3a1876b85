package io.vertxraft;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;

/**
 * A snapshot archive that a running member streams; see {@link RaftNode#backup()}. The bytes are a
 * zip file in the format of {@code raftctl snapshot export}, which {@code raftctl restore} and the
 * storage module's {@code SnapshotImport} turn into a member of a new group.
 *
 * <p>The stream reads one chunk at a time, on demand, and its handlers run on the caller's context.
 * Each file is verified against its SHA-256 as it is read. The stream ends normally only if the
 * archive is complete and intact. After a failure, the bytes delivered so far are not a valid
 * archive.
 *
 * <p>The member keeps the snapshot on disk until the stream ends, fails or is closed, even if newer
 * snapshots replace it. The stream fails if the node stops, or if it is not read for five minutes.
 */
public interface Backup extends ReadStream<Buffer> {
  /** Returns the index of the last log entry whose effect the backup contains. */
  long lastIndex();

  /** Returns the total size of the snapshot's files in bytes. The archive is slightly larger. */
  long bytes();

  /** Releases the snapshot, and fails the stream unless it has ended. Idempotent. */
  void close();
}
