package io.vertxraft.leveldb.impl.snapshot;

import io.vertx.core.Context;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;

/** Writes and hashes a new working file. It may take as much of the disk as a snapshot. */
final class WorkingOutput implements StateFiles.Output {
  private static final int BUFFER_BYTES = 128 * 1024;

  private final GroupFiles owner;
  private final SnapshotSpaceGuard room;
  private final Path path;
  private final OpenFile open;
  private final MessageDigest digest = Digests.sha256();
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private long bytes;
  private boolean isFinished;

  /** Takes over a file that has just been created. */
  WorkingOutput(GroupFiles owner, SnapshotSpaceGuard room, Path path, OpenFile open) {
    this.owner = owner;
    this.room = room;
    this.path = path;
    this.open = open;
  }

  @Override
  public void write(byte[] content, int from, int length) throws IOException {
    assert !Context.isOnEventLoopThread() : "a working file is written on an event loop";
    digest.update(content, from, length);
    bytes += length;
    for (int done = 0; done < length; ) {
      int part = Math.min(length - done, buffer.remaining());
      buffer.put(content, from + done, part);
      done += part;
      if (!buffer.hasRemaining()) {
        drain();
      }
    }
  }

  private void drain() throws IOException {
    owner.requireOpen();
    try {
      room.require(buffer.position());
      FileTrees.write(open, path, buffer.flip());
      buffer.clear();
    } catch (StorageException | IOException e) {
      throw owner.notWritten(e);
    }
  }

  @Override
  public StateFile finish() throws IOException {
    drain();
    open.close();
    WorkingFile file = owner.add(path, bytes, FileHash.hex(digest));
    isFinished = true;
    return file;
  }

  @Override
  public void close() {
    if (!isFinished) {
      WorkingDirectory.close(open);
      owner.directory().delete(path);
    }
  }
}
